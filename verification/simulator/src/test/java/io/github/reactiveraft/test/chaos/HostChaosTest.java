package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftClusterSpec;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.FaultCounts;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.test.StepVerifier;

/**
 * {@code -Dhosts.seeds=7} or {@code -Dhosts.seeds=1-500} chooses the seeds, and {@code -Dhosts.trace=true} prints all
 * events.
 */
@ExtendWith(Quiet.class)
@Tag("slow")
class HostChaosTest {
    private static final int SWEEP_SEED_COUNT = 100;

    static LongStream seeds() {
        return Stream.of(System.getProperty("hosts.seeds", "12,30,42,46,90002,27010800073,27010930807,27011800037")
                        .split(",", -1))
                .map(range -> range.split("-", 2))
                .flatMapToLong(
                        ends -> LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Timeout(value = 10, unit = TimeUnit.MINUTES) // A seed with many groups takes a minute of processor time.
    void groupsStaySafeAndConverge(long seed) {
        HostChaosRun run = runOf(seed);
        if (Boolean.getBoolean("hosts.trace")) {
            run.cluster().simulation().listen(System.out::println);
        }

        requireSound(run.run());
    }

    static HostChaosRun runOf(long seed) {
        return new HostChaosRun(seed, "HostChaosTest with -Dhosts.seeds=" + seed);
    }

    static void requireSound(ChaosReport report) {
        assertThat(report.violation()).isEmpty();
        assertThat(report.doubt()).isEmpty();
        assertThat(report.operationCount()).isPositive();
    }

    @Test
    void sameSeedGivesTheSameRun() {
        assertThat(traceOf(4)).isEqualTo(traceOf(4));
    }

    private static long traceOf(long seed) {
        return runOf(seed).run().traceHash();
    }

    /** In the seeds, a leader soon admits an empty replica, which hides what that would do alone. */
    @Test
    void groupThatHasLostItsOnlyReplicaDoesNotBeginAgain() {
        HostCluster hosts =
                HostCluster.simulated(Map.of("plain", group -> new RegisterMachine()), RaftClusterSpec::wrongClocks);
        StepVerifier.create(hosts.createGroup(GroupSpec.of("a", "plain").withHosts("h1")))
                .verifyComplete();

        hosts.wipe("h1");
        hosts.restart("h1");

        StepVerifier.create(hosts.group("a", new RegisterMachine()).read(0))
                .verifyError(RaftException.Unavailable.class);
        assertThat(hosts.host("h1")
                        .flatMap(host -> host.replica("a"))
                        .map(replica -> replica.node().status().term()))
                .contains(0L);
    }

    @Test
    @Tag("sweep")
    void sweepHasEveryFaultActionAndMistake() {
        Set<Enum<?>> happened = new LinkedHashSet<>();
        FaultCounts faults = new FaultCounts();

        long offset = Long.getLong("raft.seed-offset", 0);
        for (long seed = offset + 1; seed <= offset + SWEEP_SEED_COUNT; seed++) {
            HostChaosRun run = runOf(seed);
            requireSound(run.run());
            happened.addAll(run.machines.happened);
            faults.addAll(run.machines.cluster.faults().counts());
        }

        assertThat(happened)
                .contains(HostOperator.Action.values())
                .contains(HostMistakes.Kind.values())
                .contains(HostBackups.Event.values());
        assertThat(EnumSet.range(Fault.LOSS, Fault.MISDIRECTED_READ)).allMatch(fault -> faults.count(fault) > 0);
    }
}
