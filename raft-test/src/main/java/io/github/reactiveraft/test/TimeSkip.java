package io.github.reactiveraft.test;

import io.github.reactiveraft.test.sim.IdleTime;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** One long wait in one cluster: what it may skip, and whether it will end in a bearable real time. */
final class TimeSkip {

    /** The most virtual time of a cluster. The log time is kept in nanoseconds, which end in the year 2262. */
    private static final Duration LATEST_END = Duration.ofDays(200 * 365);

    /** A wait up to this long is never refused, however much it has to simulate. */
    private static final Duration ALWAYS_SERVED = Duration.ofDays(1);

    /** The pace of a wait is measured over this many tasks, which take a few seconds. */
    private static final long SAMPLE_TASK_COUNT = 500_000;

    /** The most tasks that a long wait may need; about as many as the heartbeats of two days. */
    private static final long MAX_TASK_COUNT = 20_000_000;

    private final ClusterRun run;
    private final IdleTime idle;
    private long sampledTaskCount;
    private Duration sampledAt;

    TimeSkip(ClusterRun run, IdleTime idle) {
        this.run = run;
        this.idle = idle;
        this.sampledTaskCount = run.simulation().taskCount();
        this.sampledAt = run.elapsed();
    }

    /**
     * How much of the rest of the wait can be skipped now. If it is zero, simulate a little and ask again.
     *
     * @throws AssertionError if the rest would take too long
     */
    Duration ahead(Duration left) {
        if (left.compareTo(LATEST_END.minus(run.elapsed())) > 0) {
            throw run.failure("cannot skip " + left + ": a cluster runs for at most 200 years of virtual time");
        }
        requirePace(left);
        Duration ahead = idle.ahead();
        return ahead.isZero() || run.hasRecentCall() ? Duration.ZERO : Collections.min(List.of(ahead, left));
    }

    void skip(Duration duration) {
        idle.skip(duration);
    }

    private void requirePace(Duration left) {
        long taskCount = run.simulation().taskCount() - sampledTaskCount;
        if (taskCount < SAMPLE_TASK_COUNT) {
            return;
        }
        Duration passed = run.elapsed().minus(sampledAt);
        if (left.compareTo(ALWAYS_SERVED) > 0
                && left.compareTo(passed.multipliedBy(MAX_TASK_COUNT).dividedBy(taskCount)) > 0) {
            throw run.failure("cannot skip the remaining " + left + " of virtual time, because the cluster is hardly"
                    + " ever idle: a timer of the state machine, a task on scheduler() or the session of a recipe runs"
                    + " every few seconds. End that first, or call skip(..) for at most a day at a time");
        }
        sampledTaskCount += taskCount;
        sampledAt = run.elapsed();
    }
}
