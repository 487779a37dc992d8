package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimHost;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Destroys the ends of logs and journals more often than a seed does. The checks of each start judge the result. */
@ExtendWith(Quiet.class)
@Tag("slow")
class TailDamageTest {

    private final long offset = Long.getLong("raft.seed-offset", 0);

    @Test
    void memberNoticesEachLoss() {
        ChaosBench bench = ChaosBench.of(ChaosBench.plan(offset + 2, Fault.ROT_ENTRY));
        bench.start();
        bench.write(150);

        for (int round = 0; round < 30; round++) {
            bench.advance(3_000);
            IntStream.range(0, bench.machines.size())
                    .filter(bench.machines::isVictim)
                    .forEach(bench.machines.disks()::damageTail);
        }

        assertThat(bench.cluster.faults().counts().count(Fault.ROT_ENTRY)).isGreaterThan(5);
    }

    /** The other faults of a seed may leave its victim no moment at which a loss would have to be noticed. */
    @Test
    void hostNoticesEachLoss() {
        assertThat(IntStream.range(0, 5).anyMatch(at -> damagesHost(2 * (offset + at) + 27_013_400_004L)))
                .isTrue();
    }

    private static boolean damagesHost(long seed) {
        HostChaosRun run = HostChaosTest.runOf(seed);
        HostMachines machines = run.machines;
        HostTailDamage tails = new HostTailDamage(machines);
        SimHost victim = machines.victim.orElseThrow();
        List<String> events = new ArrayList<>();
        machines.cluster.simulation().listen(event -> {
            if (event.contains(TailDamage.class.getSimpleName())) {
                events.add(event);
            }
        });
        machines.repeat(3_000, () -> tails.strike(victim));

        HostChaosTest.requireSound(run.run());

        return !events.isEmpty();
    }
}
