package io.github.reactiveraft.core.runtime.internal.state;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Looks for damage in snapshots that peers fetch. A peer notices it and begins again, but the node that has the
 * snapshot never reads it as a whole. So if the first chunk is requested more often than there are peers, the snapshot
 * is read once, from start to end. As a stream, on the io thread.
 */
public final class SnapshotVerifier {

    private final int peerCount;
    private final Function<EntryId, Mono<EntryId>> read;
    /** Has every snapshot at most once, so there are never many. */
    private final Sinks.Many<EntryId> suspects = Sinks.many().unicast().onBackpressureBuffer();

    private EntryId latest = EntryId.NONE;
    private int beginningCount;

    /** @param read reads a snapshot on the io thread, and answers there; empty if that is not possible now */
    SnapshotVerifier(int peerCount, Function<EntryId, Mono<EntryId>> read) {
        this.peerCount = peerCount;
        this.read = read;
    }

    /** A peer begins to fetch a snapshot; on the io thread only. */
    void fetchBegun(EntryId lastIncluded) {
        beginningCount = lastIncluded.equals(latest) ? beginningCount + 1 : 1;
        latest = lastIncluded;
        if (beginningCount == peerCount + 1) {
            suspects.emitNext(lastIncluded, FAIL_FAST);
        }
    }

    /** Emits snapshots that are sound. Puts a damaged one aside, and fails with a {@link StorageException}. */
    public Flux<EntryId> sound() {
        // A snapshot that cannot be read now can be suspected again.
        Mono<EntryId> reset = Mono.fromRunnable(() -> beginningCount = 0);
        return suspects.asFlux()
                .concatMap(lastIncluded -> read.apply(lastIncluded).switchIfEmpty(reset), 1);
    }
}
