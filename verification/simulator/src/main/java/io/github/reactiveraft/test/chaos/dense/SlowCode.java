package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.test.sim.CallTime;
import io.github.reactiveraft.test.sim.CodeTimes;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Draws how long the users' code of a seed takes. */
public final class SlowCode {
    private SlowCode() {}

    /**
     * Most calls leave time for the load. In half of the seeds, a few of them take longer than two elections.
     *
     * @param perSecond about how many operations there are
     */
    public static CodeTimes draw(RandomGenerator random, int perSecond, RaftTiming timing) {
        Duration gap = Duration.ofSeconds(1).dividedBy(perSecond);
        Duration longest = timing.electionTimeoutMax().multipliedBy(5).dividedBy(2);
        boolean hasLongCalls = random.nextBoolean();
        Duration outlier = hasLongCalls ? longest : timing.heartbeat().dividedBy(2);
        int rarely = hasLongCalls ? 10 * perSecond : perSecond;
        return CodeTimes.none()
                .withHandlers(upTo(gap, random).withOutliers(rarely, outlier))
                .withApply(upTo(gap.dividedBy(4), random).withOutliers(4 * rarely, outlier))
                .withQueries(upTo(gap, random).withOutliers(rarely, outlier))
                .withSnapshots(upTo(timing.heartbeat(), random).withOutliers(20, outlier));
    }

    private static CallTime upTo(Duration longest, RandomGenerator random) {
        return CallTime.between(Duration.ZERO, longest.dividedBy(DensePlan.any(random, 1, 1, 4, 100)));
    }
}
