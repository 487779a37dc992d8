package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.LinkEstimate;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRequestSizer;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Sinks;

/**
 * Limits the bytes of a snapshot that are requested and not yet passed on: to what the {@link LinkEstimate} allows. So
 * a long link is kept full, and commands never wait long behind the chunks. On the loop only.
 */
final class FetchWindow {

    /** So many chunks may always be under way. */
    static final int MIN_COUNT = 2;

    static final int MAX_COUNT = 64;

    private final GroupContext group;
    private final LinkEstimate link;

    // The size and the number of the chunks that are requested and not yet released.
    private long byteCount;
    private int count;

    /** The subscriber of {@link #room} that waits for a release; null if there is none. */
    private @Nullable MonoSink<Void> waiting;

    /** Completes when the latest chunk has arrived. */
    private Mono<Void> latest = Mono.empty();

    FetchWindow(GroupContext group) {
        this.group = group;
        this.link = LinkEstimate.of(group, 0);
    }

    /** Completes when the next chunk may be requested; for one subscriber at a time. */
    Mono<Void> room() {
        return hasRoom() ? Mono.empty() : Mono.create(sink -> waiting = sink);
    }

    private boolean hasRoom() {
        return count < MIN_COUNT || byteCount < link.bytes();
    }

    /**
     * Requests a chunk, and counts it as under way until its {@link #release}. The time that its answer takes adjusts
     * the limit. The result fails with a timeout if the chunk does not arrive soon after the chunk before it.
     *
     * @param request sends the request; its argument is a timeout that is long enough for all chunks under way
     */
    <T> Mono<T> track(int chunkBytes, Function<Duration, Mono<T>> request) {
        count++;
        byteCount += chunkBytes;
        long bytesOnLink = byteCount;
        long askedAt = group.time().nanos();
        Mono<Long> overdue = latest.then(
                Mono.delay(PeerRequestSizer.timeout(group.timing(), (long) MIN_COUNT * chunkBytes), group.loop()));
        Sinks.Empty<Void> arrival = Sinks.empty();
        latest = arrival.asMono();
        return request.apply(PeerRequestSizer.timeout(group.timing(), MIN_COUNT * bytesOnLink))
                .timeout(overdue)
                .doOnNext(arrived -> {
                    link.onAnswer(bytesOnLink, askedAt, group.time().nanos());
                    arrival.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
                });
    }

    void release(int chunkBytes) {
        count--;
        byteCount -= chunkBytes;
        MonoSink<Void> next = waiting;
        if (next != null && hasRoom()) {
            waiting = null;
            next.success();
        }
    }
}
