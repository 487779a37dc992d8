package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.transport.rsocket.internal.client.GroupBatchers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.test.StepVerifier;

/**
 * What busy groups may cost on three hosts, as {@link CostBudgetTest} says it for one group. Raise a budget only after
 * {@code benchmarks busy-groups} has shown how much slower that makes them. The syncs include those of growing log
 * files, and the requests include heartbeats.
 */
@Tag("slow")
class BusyGroupsBudgetTest {

    private static final int ROUNDS = 50;
    private static final int COMMANDS = 64;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** As in production. A smaller ring is full sooner, and each checkpoint syncs the logs of all groups. */
    private static final int JOURNAL_BYTES = 8 << 20;

    private final HostCluster hosts = HostCluster.simulated(
            Map.of("sum", group -> new Sum()), spec -> spec.seed(1).network(NetworkModel.reliable()));
    private final SimHosts cluster = hosts.simulator();
    private long batchCount;
    private long wakeUpCount;
    private @Nullable Scheduler runningThread;

    @ParameterizedTest(name = "{0} groups")
    @CsvSource(textBlock = """
        # groups that share 64 commands in flight; batches for 64 commands; for a batch: syncs, requests, tasks, wake-ups
        1,   2.2, 3.2, 2.8, 23, 10.5
        16, 28.0, 0.5, 2.7, 17,  6.7
        """)
    void roundOfCommandsStaysWithinItsBudget(
            int groupCount, double batches, double syncs, double requests, double tasks, double wakeUps) {
        for (SimHost host : cluster.hosts()) {
            host.directory().journalBytes = JOURNAL_BYTES;
            host.configure(server -> {
                SimProcess process = host.process().orElseThrow();
                return server.schedulers(new CountedThread(process.loop()), new CountedThread(process.io()));
            });
            host.start();
        }
        List<GroupSpec> specs = IntStream.range(0, groupCount)
                .mapToObj(number -> GroupSpec.of("g" + number, "sum"))
                .toList();
        specs.forEach(spec -> StepVerifier.create(hosts.createGroup(spec)).verifyComplete());
        StepVerifier.create(hosts.awaitBalance()).expectNextCount(1).verifyComplete();
        hosts.advance(Duration.ofSeconds(2));
        GroupBatchers client = new GroupBatchers(
                specs.stream().map(spec -> sender(leaderOf(spec.name()))).toList(),
                cluster.simulation().scheduler());
        // The first rounds open the sessions and the journal.
        run(client);
        long[] before = counts();

        run(client);

        long[] after = counts();
        List<String> names = List.of("batches", "syncs", "requests", "tasks", "wake-ups");
        double[] budgets = {batches, syncs, requests, tasks, wakeUps};
        SoftAssertions.assertSoftly(softly -> IntStream.range(0, budgets.length)
                .forEach(i -> softly.assertThat(
                                (double) (after[i] - before[i]) / (i == 0 ? ROUNDS : after[0] - before[0]))
                        .as(names.get(i))
                        .isPositive()
                        .isLessThanOrEqualTo(budgets[i])));
    }

    /** The leader's own node, so that only the costs between the hosts count. All groups run a {@link Sum}. */
    @SuppressWarnings("unchecked")
    private RaftClient<Long, String, Long> leaderOf(String group) {
        return (RaftClient<Long, String, Long>) cluster.hosts().stream()
                .flatMap(host -> host.running().orElseThrow().replica(group).stream())
                .map(LocalReplica::node)
                .filter(node -> node.status().role() == Role.LEADER)
                .findFirst()
                .orElseThrow();
    }

    private IntFunction<Mono<Void>> sender(RaftClient<Long, String, Long> leader) {
        return count -> {
            batchCount++;
            return Mono.when(Collections.nCopies(count, leader.submit(1L)))
                    .publishOn(cluster.simulation().scheduler());
        };
    }

    private void run(GroupBatchers client) {
        CompletableFuture<Long> done = Flux.range(0, ROUNDS * COMMANDS)
                .flatMap(client::submit, COMMANDS)
                .count()
                .toFuture();
        cluster.simulation().runUntil(done::isDone, TIMEOUT);
        assertThat(done).isCompletedWithValue((long) ROUNDS * COMMANDS);
    }

    private long[] counts() {
        return new long[] {
            batchCount,
            cluster.hosts().stream()
                    .flatMap(host -> host.directory().disks().stream())
                    .mapToLong(disk -> disk.disk().forceCount())
                    .sum(),
            cluster.network().traffic().requestCount(),
            cluster.simulation().taskCount(),
            wakeUpCount
        };
    }

    /** Counts the tasks that another thread, or the network, hands to this one. */
    private final class CountedThread implements Scheduler {

        private final Scheduler thread;

        CountedThread(Scheduler thread) {
            this.thread = thread;
        }

        @Override
        public Disposable schedule(Runnable task) {
            wakeUpCount += equals(runningThread) ? 0 : 1;
            return thread.schedule(() -> run(task));
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            return thread.schedule(() -> run(task), delay, unit);
        }

        private void run(Runnable task) {
            runningThread = this;
            task.run();
            runningThread = null;
        }

        @Override
        public long now(TimeUnit unit) {
            return thread.now(unit);
        }

        @Override
        public Worker createWorker() {
            return thread.createWorker();
        }
    }
}
