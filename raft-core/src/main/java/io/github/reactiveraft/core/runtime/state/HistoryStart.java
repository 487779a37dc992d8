package io.github.reactiveraft.core.runtime.state;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.core.replicated.HistoryMark;
import java.nio.ByteBuffer;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The index at which this cluster was restored from a backup, if it was. Every snapshot hands it on, so that members
 * that restart or join later know it too.
 */
public final class HistoryStart {

    private volatile long index;

    /** The chunks of a snapshot that is taken now. */
    Flux<ByteBuffer> marked(Flux<ByteBuffer> chunks) {
        return index == 0 ? chunks : chunks.startWith(HistoryMark.encode(index));
    }

    /** The chunks of a snapshot that is restored. A second subscription goes on where the first has ended. */
    Flux<ByteBuffer> unmarked(Flux<ByteBuffer> chunks) {
        HistoryMark mark = new HistoryMark();
        return chunks.map(mark::read)
                .doOnNext(chunk -> index = Math.max(index, mark.index()))
                .concatWith(Mono.fromSupplier(mark::rest))
                .filter(ByteBuffer::hasRemaining);
    }

    /**
     * Refuses a read whose token is from before the restore: its owner may have seen a later state than the backup's.
     * Checks after the read, because only then the state is certainly there.
     */
    public <R> Mono<R> checked(ReadMode mode, Function<ReadMode, Mono<R>> read) {
        if (!(mode instanceof ReadMode.Local local)) {
            return read.apply(mode);
        }
        return Mono.defer(() -> {
            long seen = local.token().index();
            ReadToken copy = ReadToken.at(seen);
            return read.apply(ReadMode.local(copy)).doOnNext(answer -> {
                if (seen > 0 && seen < index) {
                    throw new RaftException.Compacted(
                            "Index " + seen
                                    + " is from before this cluster was restored from a backup: forget what you have read, and read with a new token",
                            index + 1);
                }
                local.token().advance(copy.index());
            });
        });
    }
}
