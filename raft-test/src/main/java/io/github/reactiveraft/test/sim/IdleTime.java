package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.RaftTiming;
import java.time.Duration;

/**
 * Finds and skips the time in which a cluster would only send heartbeats. Skipped time passes for the log time, the
 * wall clocks and the {@link Simulation#testScheduler test's schedulers}, but for no other timer of a node or a client.
 * See docs/internals/adr/0063-tests-skip-idle-time.md.
 *
 * <p>Use one instance for one wait. Ask it for the time {@link #ahead}, and either {@link #skip} up to that much, or
 * simulate a few milliseconds; then ask again.
 */
public final class IdleTime {

    /** A leader compares its next wake-up with the log time once a second, so a skip must end a second before it. */
    private static final long LEAD_NANOS = Duration.ofMillis(1_010).toNanos();

    private final SimMachines cluster;
    private final Simulation simulation;

    /** How long the cluster must be quiet before a skip, so that followers and watchers know of the last change. */
    private final long quietNanos;

    /** How long a missing leader, a due wake-up or a lagging replica prevents a skip, if the fault lasts. */
    private final long timeoutNanos;

    /** Nothing is skipped before this time, so that the nodes can notice a fault that the test has just caused. */
    private final long settledAt;

    private long seenCount;
    private long changedAt;

    /**
     * Begins a wait in this cluster.
     *
     * @param simulatedFirst nothing is skipped before this time, nor before three election timeouts
     */
    public IdleTime(SimMachines cluster, Duration simulatedFirst) {
        RaftTiming timing = cluster.settings().get(0).timing();
        this.cluster = cluster;
        this.simulation = cluster.simulation();
        this.quietNanos = timing.heartbeat().multipliedBy(2).toNanos();
        this.timeoutNanos = timing.electionTimeoutMax().multipliedBy(15).toNanos();
        this.changedAt = simulation.nanos();
        this.settledAt = changedAt
                + Math.max(
                        simulatedFirst.toNanos(),
                        timing.electionTimeoutMax().multipliedBy(3).toNanos());
    }

    /** How much time can be skipped now; zero while something goes on or is about to. */
    public Duration ahead() {
        long changeCount = simulation.testTaskCount();
        long untilWakeup = Long.MAX_VALUE;
        boolean isAnyWaiting = false;
        for (SimGroup group : cluster.applicationGroups()) {
            GroupTimer timer = group.timer();
            changeCount += timer.changeCount();
            if (group.hasReplicas()) {
                long until = timer.nanosUntilWakeup();
                isAnyWaiting |= until <= LEAD_NANOS || !timer.isSettled();
                untilWakeup = until <= LEAD_NANOS ? untilWakeup : Math.min(untilWakeup, until - LEAD_NANOS);
            }
        }
        long now = simulation.nanos();
        if (changeCount != seenCount) {
            seenCount = changeCount;
            changedAt = now;
        }
        return now < settledAt || now - changedAt < (isAnyWaiting ? timeoutNanos : quietNanos)
                ? Duration.ZERO
                : Duration.ofNanos(Math.min(untilWakeup, simulation.nanosUntilTestTask()));
    }

    /** Skips this much time, which must not be more than is {@link #ahead}. No task runs. */
    public void skip(Duration duration) {
        simulation.requireOwner();
        simulation.skip(duration.toNanos());
        // A skip counts as a change, so that a wake-up which is near now is simulated before the next skip.
        changedAt = simulation.nanos();
    }
}
