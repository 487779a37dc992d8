package io.github.reactiveraft.benchmarks.probe;

import io.github.reactiveraft.benchmarks.system.Allocation;
import io.github.reactiveraft.benchmarks.system.Caller;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Runs a load on a system and measures it after a warm-up. */
final class LoadRun {

    private static final Duration STEP = Duration.ofMillis(100);

    private final Caller caller;
    private final LongSupplier nanos;
    private final LongSupplier cpuNanos;
    private final ScheduledExecutorService pauses;
    private final Duration timeout;

    /**
     * @param nanos a monotonic clock
     * @param cpuNanos the processor time of this process
     * @param pauses delays the next call after a failure
     * @param timeout the load has stalled if no call ends for this long
     */
    LoadRun(
            Caller caller,
            LongSupplier nanos,
            LongSupplier cpuNanos,
            ScheduledExecutorService pauses,
            Duration timeout) {
        this.caller = caller;
        this.nanos = nanos;
        this.cpuNanos = cpuNanos;
        this.pauses = pauses;
        this.timeout = timeout;
    }

    /** Called as the load proceeds, so that other processes can be measured at the same time. */
    interface Phases {

        /** The measurement begins. */
        void begun();

        /** The measurement has ended. */
        void ended();

        /** Reports the first failure, if there was one. */
        void failure(Throwable cause);
    }

    /** Blocks for the warm-up, the measured time, and the end of the last calls. */
    LoadResult run(LoadSpec spec, Phases phases) throws InterruptedException {
        Meter meter = new Meter();
        Loop loop = loop(spec, meter);
        loop.start();
        boolean isStalled = !progresses(loop, meter, spec.warmUp());
        phases.begun();
        long cpuBefore = cpuNanos.getAsLong();
        long allocatedBefore = Allocation.bytes();
        long begunAt = nanos.getAsLong();
        meter.measure(true);
        isStalled = isStalled || !progresses(loop, meter, spec.time());
        meter.measure(false);
        long took = nanos.getAsLong() - begunAt;
        long cpu = cpuNanos.getAsLong() - cpuBefore;
        long allocated = Allocation.bytes() - allocatedBefore;
        phases.ended();
        loop.stop();
        boolean isEnded = loop.awaitEnd(isStalled ? STEP : timeout);
        @Nullable Throwable failure = meter.firstFailure();
        if (failure != null) {
            phases.failure(failure);
        }
        Histogram latencies = meter.latencies();
        return new LoadResult(
                latencies.getTotalCount(),
                meter.failedCount(),
                isEnded ? 0 : loop.inFlightCount(),
                isStalled,
                took,
                latencies.getValueAtPercentile(50),
                latencies.getValueAtPercentile(99),
                latencies.getValueAtPercentile(99.9),
                latencies.getMaxValue(),
                cpu,
                allocated,
                failure == null ? "" : failure.toString().replaceAll("[\\s=]+", "_"));
    }

    /** A loop for this load, not started yet. */
    Loop loop(LoadSpec spec, Meter meter) {
        return spec.rate() == 0
                ? new ClosedLoop(spec, caller, meter, nanos, pauses)
                : new OpenLoop(spec, caller, meter, nanos);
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
