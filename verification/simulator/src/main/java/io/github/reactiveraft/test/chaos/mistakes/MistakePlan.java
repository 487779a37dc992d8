package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.NetworkModel.Carriage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * What a seed draws for a run with operators' mistakes. What each mistake hits is drawn during the run.
 *
 * @param seed what decides the run
 * @param voterCount how many initial members there are
 * @param isStrict whether nodes bootstrap only if all initial members answer
 * @param isReadmitting whether the leader re-adds empty members by itself
 * @param hasFaults whether nodes also crash, lose power and are cut off
 * @param roundTrip the lasting latency of slow links; zero if there are none
 * @param hasOneFarNode whether only the links of one node are slow
 * @param network how messages travel
 * @param snapshots when nodes take snapshots
 * @param rounds the mistakes of each round; the first round begins with the bootstrap
 */
public record MistakePlan(
        long seed,
        int voterCount,
        boolean isStrict,
        boolean isReadmitting,
        boolean hasFaults,
        Duration roundTrip,
        boolean hasOneFarNode,
        NetworkModel network,
        SnapshotPolicy snapshots,
        List<List<Mistake>> rounds) {

    private static final int SPARE_COUNT = 2;
    private static final int LONGEST_ROUND_TRIP_MILLIS = 300;

    /** Changes come twice, because they have the most variants. */
    private static final List<Mistake> AFTER_BOOTSTRAP = List.of(
            Mistake.WIPE_MEMBER,
            Mistake.WIPE_MAJORITY,
            Mistake.UNMOUNTED_DISK,
            Mistake.WRONG_SETTINGS,
            Mistake.BOOTSTRAP_ALONE,
            Mistake.SECOND_CLUSTER,
            Mistake.ADD_STRANGER,
            Mistake.RESTORE_ONE,
            Mistake.RESTORE_ALL,
            Mistake.FORCED_RECOVERY,
            Mistake.FAULT_IN_CHANGE,
            Mistake.FAULT_IN_CHANGE,
            Mistake.VERSION_SWITCH);

    /** Copies the lists. */
    public MistakePlan {
        rounds = rounds.stream().map(List::copyOf).toList();
    }

    /** Draws the plan of a seed. */
    public static MistakePlan of(long seed) {
        RandomGenerator random = new SplittableRandom(seed).split();
        NetworkModel.Silence[] silences = NetworkModel.Silence.values();
        return new MistakePlan(
                seed,
                random.nextInt(5) == 0 ? 5 : 3,
                random.nextBoolean(),
                random.nextBoolean(),
                random.nextInt(3) > 0,
                Duration.ofMillis(
                        random.nextBoolean() ? 0 : Math.min(random.nextInt(20, 400), LONGEST_ROUND_TRIP_MILLIS)),
                random.nextBoolean(),
                NetworkModel.reliable()
                        .withCarriage(random.nextInt(4) == 0 ? Carriage.PACKETS : Carriage.CONNECTIONS)
                        .withSilence(silences[random.nextInt(silences.length)]),
                random.nextBoolean()
                        ? SnapshotPolicy.defaults()
                        : new SnapshotPolicy(random.nextInt(10, 60), Long.MAX_VALUE, random.nextInt(10)),
                rounds(random));
    }

    private static List<List<Mistake>> rounds(RandomGenerator random) {
        List<List<Mistake>> rounds = new ArrayList<>();
        rounds.add(
                switch (random.nextInt(5)) {
                    case 0 -> List.of(Mistake.WIPE_IN_BOOTSTRAP);
                    case 1 -> List.of(Mistake.FEATURE_SWITCH);
                    default -> List.of();
                });
        for (int round = 0; round < 2; round++) {
            rounds.add(Stream.generate(() -> AFTER_BOOTSTRAP.get(random.nextInt(AFTER_BOOTSTRAP.size())))
                    .limit(random.nextInt(1, 4))
                    .toList());
        }
        return rounds;
    }

    /** How many nodes there are, including those that wait to be added. */
    public int nodeCount() {
        return voterCount + SPARE_COUNT;
    }

    /** Whether a round has this mistake. */
    public boolean has(Mistake mistake) {
        return rounds.stream().anyMatch(round -> round.contains(mistake));
    }
}
