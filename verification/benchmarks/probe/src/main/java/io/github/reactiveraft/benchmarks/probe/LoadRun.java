package io.github.reactiveraft.benchmarks.probe;

import io.github.reactiveraft.benchmarks.system.Allocation;
import io.github.reactiveraft.benchmarks.system.Caller;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Runs a load on a system and measures it after a warm-up.
 *
 * @param nanos a monotonic clock
 * @param pauses delays the next call after a failure
 * @param timeout the load has stalled if no call ends for this long
 */
record LoadRun(Caller caller, LongSupplier nanos, ScheduledExecutorService pauses, Duration timeout) {

    private static final Duration STEP = Duration.ofMillis(100);

    /**
     * Blocks for the warm-up, the measured time, and the end of the last calls.
     *
     * @param phases gets "begun" and "ended", so that other processes can be measured for the same time
     */
    Words run(LoadSpec spec, Consumer<String> phases) throws InterruptedException {
        Meter meter = new Meter();
        Loop loop = start(spec, meter);
        boolean isStalled = !progresses(loop, meter, spec.warmUp());

        phases.accept("begun");
        long allocatedBefore = Allocation.bytes();
        long begunAt = nanos.getAsLong();
        meter.measure(true);
        isStalled = isStalled || !progresses(loop, meter, spec.time());
        meter.measure(false);
        long took = nanos.getAsLong() - begunAt;
        long allocated = Allocation.bytes() - allocatedBefore;
        phases.accept("ended");

        int lostCount = loop.end(isStalled ? STEP : timeout);
        return meter.result(took)
                .with("lost", lostCount)
                .with("stalled", isStalled)
                .with("allocated", allocated);
    }

    /** Starts the calls of a load, which go on until the loop is stopped. */
    Loop start(LoadSpec spec, Meter meter) {
        Loop loop = spec.rate() == 0
                ? new ClosedLoop(spec, caller, meter, nanos, pauses)
                : new OpenLoop(spec, caller, meter, nanos);
        loop.start();
        return loop;
    }

    /** Waits for a time; returns false earlier if no call ends for too long. */
    private boolean progresses(Loop loop, Meter meter, Duration time) throws InterruptedException {
        long begunAt = nanos.getAsLong();
        long lastSeenAt = begunAt;
        long lastCount = meter.endedCount();
        for (long now = begunAt; now - begunAt < time.toNanos(); now = nanos.getAsLong()) {
            long left = time.toNanos() - (now - begunAt);
            loop.awaitEnd(Duration.ofNanos(Math.min(left, STEP.toNanos())));
            if (meter.endedCount() != lastCount) {
                lastCount = meter.endedCount();
                lastSeenAt = now;
            } else if (now - lastSeenAt > timeout.toNanos()) {
                return false;
            }
        }
        return true;
    }
}
