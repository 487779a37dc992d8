package io.github.reactiveraft.api.session;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import reactor.core.publisher.Flux;

/**
 * Fetches the changes of a watch before its subscriber requests them, so that not each of them costs a round trip.
 * Demand counts changes, whose sizes nobody knows in advance. So when too many bytes wait, the watch is cancelled, and
 * continued with a smaller demand once the subscriber has taken them. After many small changes, it is continued with a
 * greater demand in the same way.
 */
public final class ReadAhead<T> {

    /** What may wait for one subscriber, beside the change that exceeds it. */
    static final int MOST_BYTES = 8 << 20;

    /** The demand with which a watch begins. */
    static final int FIRST_COUNT = 256;

    /** For a long run of small changes, so that their rate does not depend on the round trip. */
    static final int MOST_COUNT = 4_096;

    private final ToIntFunction<T> size;
    private final AtomicLong waitingBytes = new AtomicLong();

    // For the thread that delivers a change, and for the one that continues afterwards.
    private volatile int demand = FIRST_COUNT;
    private volatile boolean isInterrupted;
    private int smallInARow;

    private ReadAhead(ToIntFunction<T> size) {
        this.size = size;
    }

    /**
     * To be subscribed to once. An error comes after the changes that wait.
     *
     * @param remaining at each subscription, emits the changes after the last one that it has emitted
     * @param size in bytes
     */
    public static <T> Flux<T> of(Flux<T> remaining, ToIntFunction<T> size) {
        ReadAhead<T> ahead = new ReadAhead<>(size);
        return Flux.defer(() -> ahead.untilInterrupted(remaining)).repeat(() -> ahead.isInterrupted);
    }

    private Flux<T> untilInterrupted(Flux<T> remaining) {
        isInterrupted = false;
        return remaining
                .doOnNext(this::onArrival)
                .takeUntil(change -> isInterrupted)
                .limitRate(demand)
                .doOnNext(change -> waitingBytes.addAndGet(-size.applyAsInt(change)));
    }

    private void onArrival(T change) {
        int bytes = size.applyAsInt(change);
        int greater = demand < FIRST_COUNT ? FIRST_COUNT : MOST_COUNT;
        smallInARow = demand < greater && bytes <= MOST_BYTES / greater ? smallInARow + 1 : 0;
        if (waitingBytes.addAndGet(bytes) > MOST_BYTES && demand > 1) {
            continueWith(Math.max(1, Math.min(demand / 2, MOST_BYTES / Math.max(1, bytes))));
        } else if (smallInARow == Math.max(FIRST_COUNT, 2 * demand)) {
            continueWith(greater);
        }
    }

    private void continueWith(int newDemand) {
        demand = newDemand;
        smallInARow = 0;
        isInterrupted = true;
    }
}
