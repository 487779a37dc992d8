package io.github.reactiveraft.test.load;

import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.sim.ClusterSpec;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.Simulation;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * What a seed chooses for all checks.
 *
 * @param hitsLeader whether a fault of one member hits the leader, and not a follower; on hosts, of the first group
 * @param severity how hard a fault or a burst is, from 0 to 1
 * @param choices what an operator has set
 */
record LoadPlan(
        long seed,
        int memberCount,
        NetworkModel.Carriage carriage,
        int payloadBytes,
        boolean hitsLeader,
        double severity,
        Consumer<ClusterSpec> choices) {

    private static final int SEGMENT_BYTES = 256 * 1024;

    /** Large payloads are rare, because they take the most real time. */
    private static final List<Integer> PAYLOAD_KIB = List.of(1, 1, 1, 2, 2, 2, 4, 4, 8, 16);

    static LoadPlan of(long seed) {
        RandomGenerator random = Simulation.ofSeed(seed).random("load plan");
        return new LoadPlan(
                seed,
                random.nextInt(3) == 0 ? 5 : 3,
                random.nextBoolean() ? NetworkModel.Carriage.PACKETS : NetworkModel.Carriage.CONNECTIONS,
                PAYLOAD_KIB.get(random.nextInt(PAYLOAD_KIB.size())) * 1024,
                random.nextInt(3) > 0,
                random.nextDouble(),
                spec -> {});
    }

    LoadPlan with(Consumer<ClusterSpec> other) {
        return new LoadPlan(seed, memberCount, carriage, payloadBytes, hitsLeader, severity, other);
    }

    /** Consecutive seeds take the options in turn, so that a few of them cover all. */
    <T> T inTurn(List<T> options) {
        return options.get(Math.floorMod(seed, options.size()));
    }

    /** A value between the mildest and the hardest, as the severity says. */
    long between(long mildest, long hardest) {
        return mildest + Math.round(severity * (hardest - mildest));
    }

    void describe(ClusterSpec spec) {
        spec.seed(seed)
                .reproduction("-Dload.seeds=" + seed)
                .nodes(memberCount)
                .exactClocks()
                .disks(StorageSettings.defaults().withSegmentBytes(SEGMENT_BYTES))
                .network(NetworkModel.reliable().withCarriage(carriage).withSilence(NetworkModel.Silence.REFUSED));
        choices.accept(spec);
    }

    @Override
    public String toString() {
        return "seed " + seed + ", " + memberCount + " members, "
                + carriage.name().toLowerCase(Locale.ROOT) + ", " + payloadBytes / 1024 + " KiB";
    }
}
