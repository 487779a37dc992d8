package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.Sum;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What commands may cost on three members. In the simulator, these counts depend only on the code. A change that
 * exceeds a budget makes every user's commands slower: raise it only after {@code benchmarks compare} has shown by how
 * much. Allocations and tasks include those of the simulator and its checks.
 */
class CostBudgetTest {

    private static final int ROUNDS = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final SimCluster<Long, String, Long> cluster =
            SimCluster.of(Sum::new, spec -> spec.disks(new StorageSettings(16 << 20)));
    private int doneCount;

    @ParameterizedTest(name = "{0} at a time")
    @CsvSource(textBlock = """
        # commands in a round, and for a round: syncs, requests, network bytes, tasks, allocated bytes
        1,   3.0, 2.1,   380, 24,   68000
        256, 3.4, 2.1, 30500, 24, 5600000
        """)
    void roundOfCommandsStaysWithinItsBudget(
            int commands, double syncs, double requests, double networkBytes, double tasks, double allocatedBytes)
            throws JMException {
        cluster.startAll();
        cluster.advance(Duration.ofSeconds(3));
        RaftNode<Long, String, Long> leader = cluster.node(IntStream.range(0, 3)
                        .filter(cluster::isLeader)
                        .findFirst()
                        .orElseThrow())
                .orElseThrow();
        // The first rounds and the first count open a session, load classes and grow buffers.
        run(leader, commands);
        counts();
        long[] before = counts();

        run(leader, commands);

        long[] after = counts();
        List<String> names = List.of("syncs", "requests", "network bytes", "tasks", "allocated bytes");
        double[] budgets = {syncs, requests, networkBytes, tasks, allocatedBytes};
        SoftAssertions.assertSoftly(softly -> IntStream.range(0, budgets.length)
                .forEach(i -> softly.assertThat((double) (after[i] - before[i]) / ROUNDS)
                        .as(names.get(i))
                        .isPositive()
                        .isLessThanOrEqualTo(budgets[i])));
    }

    private void run(RaftNode<Long, String, Long> leader, int commands) {
        for (int round = 0; round < ROUNDS; round++) {
            doneCount = 0;
            for (int i = 0; i < commands; i++) {
                leader.submit(1L).subscribe(sum -> doneCount++, cluster.simulation()::fail);
            }
            assertThat(cluster.runUntil(() -> doneCount == commands, TIMEOUT)).isTrue();
        }
        // The last sync of the slowest member belongs to these rounds.
        cluster.advance(Duration.ofMillis(5));
    }

    private long[] counts() throws JMException {
        return new long[] {
            IntStream.range(0, 3)
                    .mapToLong(node -> cluster.disk(node).disk().forceCount())
                    .sum(),
            cluster.network().traffic().requestCount(),
            cluster.network().traffic().byteCount(),
            cluster.simulation().taskCount(),
            (Long) ManagementFactory.getPlatformMBeanServer()
                    .getAttribute(new ObjectName(ManagementFactory.THREAD_MXBEAN_NAME), "CurrentThreadAllocatedBytes")
        };
    }
}
