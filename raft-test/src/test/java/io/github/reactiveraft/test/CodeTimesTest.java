package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.sim.CallTime;
import io.github.reactiveraft.test.sim.CodeTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

@ExtendWith(Quiet.class)
class CodeTimesTest {
    private static final Duration TWO_ELECTIONS = Duration.ofSeconds(3);
    private static final Table<Integer, Long> COUNTS = Table.of("counts", Integer.class, Long.class);
    private static final DurableConsumer<Counted> MAILER =
            DurableConsumer.of("mailer", Counted.class).orderedBy("key");

    record Count(int key) implements Command<Long> {}

    record GetCount(int key) implements Query<Long> {}

    record Counted(int key) {}

    private static RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> service(
            Duration handlerTimeout, CodeTimes times) {
        Service service = Service.named("counts")
                .table(COUNTS)
                .consumer(MAILER)
                .handlerTimeout(handlerTimeout)
                .command(Count.class, (count, tx) -> {
                    tx.emit(new Counted(count.key()));
                    return tx.put(
                            COUNTS, count.key(), tx.get(COUNTS, count.key()).orElse(0L) + 1);
                })
                .query(
                        GetCount.class,
                        (query, view) -> view.get(COUNTS, query.key()).orElse(0L))
                .build();
        var cluster = RaftCluster.simulated(service::machine, spec -> spec.codeTimes(times));
        cluster.advance(Duration.ofSeconds(3));
        return cluster;
    }

    private static Duration timeOf(SimulatedCluster cluster, Mono<?> call) {
        Duration start = cluster.elapsed();
        StepVerifier.create(call.then()).verifyComplete();
        return cluster.elapsed().minus(start);
    }

    private static long term(RaftCluster<?, ?, ?> cluster) {
        return cluster.leader().status().orElseThrow().term();
    }

    @Test
    void slowHandlerDelaysItsCommandButNeitherHeartbeatsNorReads() {
        var cluster =
                service(Duration.ofMinutes(1), CodeTimes.none().withHandlers(CallTime.of(Duration.ofMillis(900))));
        ServiceClient client = ServiceClusters.backgroundClient(cluster, "c1");
        long term = term(cluster);
        List<Long> results = new ArrayList<>();
        Flux.range(0, 4).flatMap(key -> client.submit(new Count(1))).subscribe(results::add);
        cluster.advance(Duration.ofMillis(500));

        assertThat(timeOf(cluster, client.read(new GetCount(0)))).isLessThan(Duration.ofMillis(100));
        cluster.advance(Duration.ofMillis(2_900));
        assertThat(results).containsExactlyInAnyOrder(1L, 2L, 3L);
        cluster.advance(Duration.ofMillis(400));
        assertThat(results).containsExactlyInAnyOrder(1L, 2L, 3L, 4L);
        assertThat(term(cluster)).isEqualTo(term);
    }

    @Test
    void overdueHandlerIsAbandonedAndChangesNothing() {
        try (var cluster =
                service(Duration.ofMillis(500), CodeTimes.none().withHandlers(CallTime.of(Duration.ofHours(1))))) {
            ServiceClient client = ServiceClusters.client(cluster, "c1");

            StepVerifier.create(client.submit(new Count(1)))
                    .verifyErrorSatisfies(failure -> assertThat(failure)
                            .isInstanceOf(HandlerException.class)
                            .hasMessageContaining("handlerTimeout"));
            StepVerifier.create(client.read(new GetCount(1))).expectNext(0L).verifyComplete();
        }
    }

    @Test
    void slowApplyHoldsUpTheHeartbeatsOfItsNode() {
        var cluster = RaftCluster.simulated(Sum::new);
        String slow = cluster.leader().id().value();
        cluster.codeTimes(slow, CodeTimes.none().withApply(CallTime.of(TWO_ELECTIONS)));

        StepVerifier.create(cluster.client("c1").submit(5L)).expectNext(5L).verifyComplete();

        assertThat(cluster.leader().id().value()).isNotEqualTo(slow);
    }

    @Test
    void queriesAndSnapshotsTakeTheirTimes() {
        CodeTimes times = CodeTimes.none()
                .withQueries(CallTime.of(Duration.ofMillis(50)))
                .withSnapshots(CallTime.of(Duration.ofMillis(100)));
        var cluster = RaftCluster.simulated(Sum::new, spec -> spec.codeTimes(times));
        var client = cluster.client("c1");
        StepVerifier.create(client.submit(5L)).expectNext(5L).verifyComplete();

        assertThat(timeOf(cluster, client.read(""))).isBetween(Duration.ofMillis(50), Duration.ofMillis(70));
        assertThat(timeOf(cluster, client.admin().takeSnapshot()))
                .isBetween(Duration.ofMillis(200), Duration.ofMillis(400));
    }

    @Test
    void eachBlockingEffectHasAThread() {
        try (var cluster = service(Duration.ofSeconds(1), CodeTimes.none())) {
            ServiceClient client = ServiceClusters.backgroundClient(cluster, "c1");
            AtomicInteger begun = new AtomicInteger();
            AtomicInteger ended = new AtomicInteger();
            timeOf(
                    cluster,
                    Flux.range(0, 30)
                            .flatMap(key -> client.submit(new Count(key)))
                            .then());

            Disposable worker = client.consume(
                            MAILER,
                            64,
                            delivery -> DurableConsumer.blocking(() -> {
                                begun.incrementAndGet();
                                cluster.spend(Duration.ofSeconds(4));
                                return ended.incrementAndGet();
                            }))
                    .subscribe();

            cluster.advance(Duration.ofSeconds(3));
            assertThat(List.of(begun.get(), ended.get())).containsExactly(30, 0);
            cluster.advance(Duration.ofSeconds(3));
            assertThat(List.of(begun.get(), ended.get())).containsExactly(30, 30);
            worker.dispose();
        }
    }

    @Test
    void poolRunsAsManyCallsAtOnceAsItHasThreads() {
        var cluster = RaftCluster.simulated(Sum::new);
        Mono<Void> call = Mono.<Void>fromRunnable(() -> cluster.spend(Duration.ofSeconds(1)))
                .subscribeOn(cluster.pool(2));

        assertThat(timeOf(
                        cluster,
                        cluster.drive(Flux.range(0, 5).flatMap(each -> call).then())))
                .isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void skipCountsForTheCallsInAPool() {
        var cluster = RaftCluster.simulated(Sum::new);
        List<Duration> ends = new ArrayList<>();
        cluster.pool(1).schedule(() -> {
            cluster.spend(Duration.ofHours(1));
            ends.add(cluster.elapsed());
        });

        cluster.skip(Duration.ofHours(2));

        assertThat(ends).containsExactly(Duration.ofHours(1));
    }

    @Test
    @Tag("slow")
    void callThatReallyBlocksFailsTheRunAndShowsWhere() {
        var cluster = RaftCluster.simulated(Sum::new);
        cluster.pool(1).schedule(() -> Mono.never().block());

        assertThatThrownBy(() -> cluster.advance(Duration.ofSeconds(1)))
                .hasMessageContaining("cannot block() on the cluster")
                .rootCause()
                .hasStackTraceContaining("callThatReallyBlocks");
    }

    @Test
    void ownChecksOfTheTestKitSpendNoTime() {
        AtomicReference<SimulatedCluster> made = new AtomicReference<>();
        Service service = Service.named("slow")
                .table(COUNTS)
                .command(Count.class, (count, tx) -> {
                    Objects.requireNonNull(made.get()).spend(Duration.ofMillis(200));
                    return tx.put(COUNTS, count.key(), 1L);
                })
                .build();
        var cluster = RaftCluster.simulated(service::machine, spec -> spec.codeTimes(CodeTimes.none()));
        made.set(cluster);
        cluster.advance(Duration.ofSeconds(3));

        assertThat(timeOf(cluster, ServiceClusters.client(cluster, "c1").submit(new Count(1))))
                .isBetween(Duration.ofMillis(200), Duration.ofMillis(250));
    }

    @Test
    void stateMachineMaySpendTimeAlthoughItsCommandsAreReplayed() {
        AtomicReference<SimulatedCluster> made = new AtomicReference<>();
        var cluster = RaftCluster.simulated(() -> new Sum() {
            @Override
            public Long apply(Long amount, ApplyContext<Long> context) {
                Objects.requireNonNull(made.get()).spend(Duration.ofMillis(100));
                return super.apply(amount, context);
            }
        });
        made.set(cluster);
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();

        assertThat(timeOf(cluster, cluster.submit(5L))).isBetween(Duration.ofMillis(100), Duration.ofMillis(150));
        cluster.check();
    }

    @Test
    void closeUnwindsACallThatNeverReturns() {
        var cluster = RaftCluster.simulated(Sum::new);
        AtomicBoolean hasEnded = new AtomicBoolean();
        cluster.pool(1).schedule(() -> {
            try {
                while (!hasEnded.get()) {
                    cluster.spend(Duration.ofSeconds(1));
                }
            } finally {
                hasEnded.set(true);
            }
        });
        cluster.advance(Duration.ofSeconds(5));
        assertThat(hasEnded).isFalse();

        cluster.close();

        assertThat(hasEnded).isTrue();
    }

    @Test
    void delaysOfALinkVary() {
        var cluster = RaftCluster.simulated(Sum::new, spec -> spec.nodes(1));
        var client = cluster.client("c1");
        StepVerifier.create(client.submit(5L)).expectNext(5L).verifyComplete();
        cluster.varyDelay("c1", "n1", Duration.ofMillis(100), Duration.ofMillis(300));

        List<Long> millis = Stream.generate(
                        () -> timeOf(cluster, client.read("")).toMillis())
                .limit(30)
                .sorted()
                .toList();

        assertThat(millis.get(0)).isBetween(100L, 140L);
        assertThat(millis.get(29)).isBetween(260L, 310L);
    }

    @Test
    void refusesWhatMakesNoSense() {
        var cluster = RaftCluster.simulated(Sum::new);
        Duration second = Duration.ofSeconds(1);

        assertThatThrownBy(() -> cluster.spend(second)).hasMessageContaining("a test calls advance");
        assertThatThrownBy(() -> cluster.pool(0)).hasMessageContaining("1 or more threads");
        assertThatThrownBy(() -> cluster.codeTimes("n9", CodeTimes.none())).hasMessageContaining("There is no node n9");
        assertThatThrownBy(() -> cluster.varyDelay("n1", "n2", second, Duration.ZERO))
                .hasMessageContaining("the shortest comes first");
        assertThatThrownBy(() -> CallTime.of(second.negated())).hasMessageContaining("zero to 1 day");
        assertThatThrownBy(() -> CallTime.between(second, Duration.ZERO)).hasMessageContaining("exceeds the longest");
        assertThatThrownBy(() -> CallTime.of(second).withOutliers(0, second)).hasMessageContaining("one of 1 or more");
    }
}
