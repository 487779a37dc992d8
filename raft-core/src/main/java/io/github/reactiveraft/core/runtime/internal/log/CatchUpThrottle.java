package io.github.reactiveraft.core.runtime.internal.log;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.Throttle;
import java.time.Duration;
import java.util.function.LongSupplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * A {@link Throttle} for the committed entries that one peer lacks. It counts entries as well as bytes, because each
 * one is checked and applied by itself. On the loop only.
 */
public final class CatchUpThrottle {

    /** Each entry counts as so many bytes more. At the default rate, that allows 10,000 small ones a second. */
    private static final int ENTRY_COST = 3 * 1024;

    /** Smaller requests would cost more, for their syncs, than they save. */
    private static final int MIN_COUNT = 128;

    private final Throttle throttle;
    private final Scheduler loop;
    private Duration pause = Duration.ZERO;

    CatchUpThrottle(GroupContext group, GroupStorage storage, LongSupplier appliedCount, LongSupplier appliedBytes) {
        this.loop = group.loop();
        this.throttle = new Throttle(group, storage, () -> cost(appliedCount.getAsLong(), appliedBytes.getAsLong()));
    }

    private static long cost(long count, long bytes) {
        return count * ENTRY_COST + bytes;
    }

    /** Counts entries that were sent. A pause may be due after them. */
    public void spend(EntryBatch entries) {
        pause = throttle.spend(cost(entries.count(), entries.byteCount()));
    }

    public boolean isPauseDue() {
        return !pause.isZero();
    }

    /** Emits at the end of the pause that is due. */
    public Mono<Long> pause() {
        return Mono.delay(pause, loop).doOnNext(waited -> pause = Duration.ZERO);
    }

    /** The most entries for the next request: few, as long as few keep up with the rate. */
    public int maxCount() {
        return isLimiting()
                ? (int) Math.min(Integer.MAX_VALUE, Math.max(MIN_COUNT, credit() / ENTRY_COST))
                : Integer.MAX_VALUE;
    }

    /** Whether the peer has had to wait lately. If so, it is gaining on the commands. */
    public boolean isLimiting() {
        return throttle.isLimiting();
    }

    /** The most bytes that may be sent now without a pause. */
    public long credit() {
        return throttle.credit();
    }
}
