package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.sim.Simulation;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A long sweep runs out of memory if anything static keeps its finished runs. */
@ExtendWith(Quiet.class)
class FinishedRunTest {
    @Test
    void runWithRemoteClientsCanBeCollected() {
        List<WeakReference<Simulation>> simulations = new ArrayList<>();
        ChaosPlan plan = ChaosPlan.of(2, Duration.ofSeconds(2), new TreeSet<>());
        ChaosReport report =
                ChaosRun.prepared(plan, "", cluster -> simulations.add(new WeakReference<>(cluster.simulation())));

        System.gc();

        assertThat(report.operationCount()).isPositive();
        assertThat(simulations).singleElement().matches(simulation -> simulation.refersTo(null), "is collected");
    }
}
