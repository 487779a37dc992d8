package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Upgrades the state machine while clients already send its new command. First, all members but the last go up and back
 * at random. Then all are upgraded, one after the other.
 */
final class RollingUpgrade {

    private static final int NEW_WRITE_EVERY = 3;
    private static final int TRIAL_COUNT = 6;

    private final SimCluster<RegisterWrite, Integer, RegisterAnswer> cluster;
    private final Machines machines;

    RollingUpgrade(SimCluster<RegisterWrite, Integer, RegisterAnswer> cluster, Machines machines) {
        this.cluster = cluster;
        this.machines = machines;
    }

    static RegisterMachine release(int version) {
        return new RegisterMachine(version, RollingUpgrade::versionOf);
    }

    private static int versionOf(RegisterWrite write) {
        return write.sequence() % NEW_WRITE_EVERY == 0 ? 2 : 1;
    }

    /** Call before the members start. The upgrade takes half of this time. */
    void start(Duration duration) {
        RandomGenerator random = cluster.simulation().random("releases");
        int size = cluster.size();
        long pause = duration.toMillis() / 2 / (TRIAL_COUNT + size);
        for (int trial = 1; trial <= TRIAL_COUNT && size > 1; trial++) {
            installAt(trial * pause, random.nextInt(size - 1), 1 + random.nextInt(2));
        }
        for (int node = 0; node < size; node++) {
            cluster.install(node, () -> release(1));
            installAt((TRIAL_COUNT + 1L + node) * pause, node, 2);
        }
    }

    private void installAt(long millis, int node, int version) {
        machines.world()
                .schedule(
                        () -> {
                            cluster.install(node, () -> release(version));
                            machines.crash(node, false);
                        },
                        millis,
                        TimeUnit.MILLISECONDS);
    }

    /** A member that is lost for good may hold the switch up; nothing else may. */
    void check() {
        if (cluster.applied(machines.members().get(0)).stream().noneMatch(write -> versionOf(write) == 2)) {
            machines.onSwitchHeldUp("All members are upgraded, and the new command is still refused");
        }
    }
}
