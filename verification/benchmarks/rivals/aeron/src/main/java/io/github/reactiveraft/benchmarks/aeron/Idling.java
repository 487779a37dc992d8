package io.github.reactiveraft.benchmarks.aeron;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * What the threads of a process do without work: they yield, but sleep after a second without calls. Systems are
 * measured in turns, and a cluster that kept yielding would take the processors from the measured one. For any thread.
 */
final class Idling implements IdleStrategy {

    /** The time between calls of {@link #onTick}. */
    static final Duration TICK = Duration.ofMillis(250);

    private static final int QUIET_TICKS = 4;

    /** With 10 ms, two idle clusters use so much processor time that samples count as disturbed. */
    private static final long SLEEP_MILLIS = 100;

    private final IdleStrategy sleeping = new SleepingMillisIdleStrategy(SLEEP_MILLIS);
    private final AtomicInteger quietTicks = new AtomicInteger();

    /** Notes a call or an election. */
    void onUse() {
        // Reading first keeps a write, which other processors would have to see, out of each call.
        if (quietTicks.get() != 0) {
            quietTicks.set(0);
        }
    }

    void onTick() {
        quietTicks.updateAndGet(ticks -> Math.min(ticks, QUIET_TICKS) + 1);
    }

    boolean isAsleep() {
        return quietTicks.get() > QUIET_TICKS;
    }

    @Override
    public void idle(int workCount) {
        if (workCount <= 0) {
            idle();
        }
    }

    @Override
    public void idle() {
        if (isAsleep()) {
            sleeping.idle();
        } else {
            YieldingIdleStrategy.INSTANCE.idle();
        }
    }

    @Override
    public void reset() {}
}
