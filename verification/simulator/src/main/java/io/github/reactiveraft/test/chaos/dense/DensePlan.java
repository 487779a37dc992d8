package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.sim.ClusterSpec;
import io.github.reactiveraft.test.sim.CodeTimes;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What a dense seed draws.
 *
 * @param roundTrip between any two processes, apart from the delays that come and go
 * @param perSecond how many operations all callers begin together
 * @param maxQueueTime zero for no limit
 * @param isExtreme whether the internal limits may have values at which only safety is promised
 */
public record DensePlan(
        long seed,
        int memberCount,
        NetworkModel.Carriage carriage,
        Duration roundTrip,
        int perSecond,
        RaftLimits limits,
        RaftTiming timing,
        SessionPolicy sessions,
        SnapshotPolicy snapshots,
        CodeTimes codeTimes,
        Duration maxQueueTime,
        boolean isExtreme) {
    /** The load runs without a disturbance for so long. */
    static final Duration CALM = Duration.ofSeconds(2);

    /** Then it runs for so long with them. */
    static final Duration DISTURBED = Duration.ofSeconds(13);

    private static final int KIB = 1_024;

    /** Draws the plan of a seed. */
    public static DensePlan of(long seed) {
        RandomGenerator random = Simulation.ofSeed(seed).random("dense plan");
        int perSecond = any(random, 300, 600, 1_200);
        Duration heartbeat = Duration.ofMillis(any(random, 40, 100, 100, 100, 250));
        RaftTiming timing = new RaftTiming(heartbeat, heartbeat.multipliedBy(5), heartbeat.multipliedBy(10));
        // A session must outlast the round trips from its opening to its first command.
        Duration shortSession = Collections.max(List.of(Duration.ofSeconds(1), timing.electionTimeoutMax()));
        return new DensePlan(
                seed,
                any(random, 3, 3, 3, 5),
                any(
                        random,
                        NetworkModel.Carriage.CONNECTIONS,
                        NetworkModel.Carriage.CONNECTIONS,
                        NetworkModel.Carriage.PACKETS),
                heartbeat.multipliedBy(any(random, 1, 20, 60, 150)).dividedBy(100),
                perSecond,
                limits(random),
                timing,
                SessionPolicy.defaults()
                        .withRequestTimeout(Duration.ofMillis(any(random, 200, 2_000, 10_000)))
                        .withTimeout(any(
                                random,
                                shortSession,
                                SessionPolicy.defaults().timeout(),
                                SessionPolicy.defaults().timeout())),
                new SnapshotPolicy(any(random, 300, 2_000, 100_000), Long.MAX_VALUE, any(random, 0, 50, 5_000)),
                SlowCode.draw(random, perSecond, timing),
                heartbeat.multipliedBy(any(Simulation.ofSeed(seed).random("dense queue time"), 0, 0, 0, 2, 5, 10)),
                random.nextInt(4) == 0);
    }

    private static RaftLimits limits(RandomGenerator random) {
        int batchBytes = any(random, KIB, 16 * KIB, 256 * KIB, 256 * KIB);
        return RaftLimits.defaults()
                .withEntryBytes(any(random, 4 * KIB, 64 * KIB))
                .withBatch(any(random, 3, 64, 4_096, 4_096), batchBytes)
                .withWindow(any(random, 2, 32, 32, 64), batchBytes * any(random, 1, 16, 16))
                .withPending(any(random, 60, 1_000, 16_384, 16_384), any(random, 64 * KIB, 32 * KIB * KIB))
                .withTailBytes(any(random, 64 * KIB, 16 * KIB * KIB))
                .withWatchBytes(any(random, 8 * KIB, 16 * KIB * KIB));
    }

    @SafeVarargs
    static <T> T any(RandomGenerator random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Whether a session can expire during the run. */
    boolean hasExpiringSessions() {
        return sessions.timeout().compareTo(CALM.plus(DISTURBED)) < 0;
    }

    /**
     * Whether so many entries in this time are all that a network which reorders is sure to carry. A follower then
     * rejects most requests of a window, so a batch may take two round trips: one for the probe, and one for the
     * window.
     */
    boolean isSaturatedBy(long entryCount, Duration time) {
        Duration needed = roundTrip.multipliedBy(2 * entryCount / limits.batchEntryCount());
        return carriage == NetworkModel.Carriage.PACKETS && needed.compareTo(time) >= 0;
    }

    void describe(ClusterSpec spec) {
        spec.nodes(memberCount)
                .seed(seed)
                .exactClocks()
                .network(NetworkModel.reliable().withCarriage(carriage).withSilence(NetworkModel.Silence.REFUSED))
                .disks(StorageSettings.defaults().withSegmentBytes(128 * KIB))
                .snapshots(snapshots)
                .maxQueueTime(maxQueueTime)
                .settings(settings -> settings.limits(limits)
                        .timing(timing.heartbeat(), timing.electionTimeoutMin(), timing.electionTimeoutMax())
                        .sessions(sessions)
                        .digests(500));
    }
}
