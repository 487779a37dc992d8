package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.GroupSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

/** A StepVerifier moves virtual time whenever it waits, and runs its steps where they stand in its script. */
@ExtendWith(RaftClusterExtension.class)
class PlainStepVerifierTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTES = Duration.ofMinutes(2);

    private RaftCluster<Long, String, Long> cluster;

    enum Client {
        DRIVING,
        BACKGROUND;

        RaftClient<Long, String, Long> of(RaftCluster<Long, String, Long> cluster) {
            return this == DRIVING ? cluster.client("c1") : cluster.backgroundClient("c1");
        }
    }

    @BeforeEach
    void start(RaftClusters clusters) {
        cluster = clusters.simulated(Sum::new);
        cluster.awaitConverged().block();
    }

    @Test
    void subscriptionOnAnotherThreadFailsAndNamesIt() {
        Mono<Long> foreign = Mono.defer(() -> cluster.backgroundClient("c1").submit(1L))
                .onErrorResume(refused -> Mono.never())
                .subscribeOn(Schedulers.boundedElastic());

        assertThatThrownBy(() -> StepVerifier.create(foreign).expectNext(1L).verifyComplete())
                .hasMessageContaining("boundedElastic");
    }

    @Test
    void clocksKeepPaceAlsoBeforeTheFirstCall() {
        Duration before = cluster.elapsed();

        StepVerifier.withVirtualTime(() -> Mono.delay(Duration.ofSeconds(30)).then(cluster.submit(1L)))
                .thenAwait(Duration.ofSeconds(30))
                .expectNext(1L)
                .verifyComplete();

        assertThat(cluster.elapsed().minus(before)).isGreaterThanOrEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void timeoutFiresInVirtualTimeWithoutAStep() {
        RaftClient<Long, String, Long> client = cluster.client("c1");
        cluster.nodes().forEach(cluster::isolate);

        StepVerifier.withVirtualTime(() -> client.submit(1L).timeout(SECOND)).verifyError(TimeoutException.class);
    }

    @Test
    void endlessRetryFailsTheTest() {
        RaftCluster<Long, String, Long> refusing = RaftCluster.simulated(() -> new Sum() {
            @Override
            public void validate(Long delta) {
                throw new IllegalArgumentException("never valid");
            }
        });

        assertThatThrownBy(() -> StepVerifier.create(
                                refusing.client("c1").submit(1L).retry())
                        .expectNext(1L)
                        .verifyComplete())
                .hasMessageContaining("give the retry a limit");
        refusing.close();
    }

    @Test
    void operatorsDelayOfADayIsNotSimulatedWhole() {
        Duration day = Duration.ofDays(1);

        StepVerifier.withVirtualTime(() -> cluster.submit(1L).delayElement(day))
                .thenAwait(day.plus(SECOND))
                .expectNext(1L)
                .verifyComplete();

        assertThat(cluster.run.simulation().taskCount()).isLessThan(30_000);
    }

    @ParameterizedTest
    @EnumSource
    void resultArrives(Client kind) {
        RaftClient<Long, String, Long> client = kind.of(cluster);

        StepVerifier.create(client.submit(2L)).expectNext(2L).verifyComplete();
        assertThat(client.submit(3L).block()).isEqualTo(5);
    }

    @ParameterizedTest
    @EnumSource
    void leaderStopsBetweenTwoResults(Client kind) {
        List<String> order = new ArrayList<>();

        StepVerifier.create(Flux.just(1L, 2L, 3L)
                        .concatMap(kind.of(cluster)::submit)
                        .doOnNext(n -> order.add("" + n)))
                .expectNext(1L)
                .then(() -> order.add("crash"))
                .then(() -> cluster.crash(cluster.leader()))
                .expectNext(3L, 6L)
                .verifyComplete();

        assertThat(order).containsExactly("1", "crash", "3", "6");
    }

    @ParameterizedTest
    @EnumSource
    void watchSeesWhatTheStepsSubmit(Client kind) {
        Flux<Long> sums = kind.of(cluster).watch(1).concatMap(change -> Mono.just(change.value()));

        StepVerifier.create(sums)
                .then(() -> {
                    cluster.submit(1L).block();
                    cluster.advance(SECOND);
                    cluster.submit(1L).subscribe();
                })
                .expectNext(1L, 2L)
                .then(() -> cluster.stop(cluster.leader()).block())
                .expectNoEvent(MINUTES)
                .then(() -> cluster.submit(2L).subscribe())
                .expectNext(4L)
                .thenCancel()
                .verify();

        assertThat(cluster.elapsed()).isBetween(MINUTES, MINUTES.plusSeconds(20));
    }

    @ParameterizedTest
    @EnumSource
    void demandIsMetStepByStep(Client kind) {
        StepVerifier.create(Flux.just(1L, 2L).concatMap(kind.of(cluster)::submit), 0)
                .thenAwait(SECOND)
                .thenRequest(1)
                .expectNext(1L)
                .expectNoEvent(SECOND)
                .thenRequest(1)
                .expectNext(3L)
                .verifyComplete();
    }

    @ParameterizedTest
    @EnumSource
    void commandWaitsForAMajority(Client kind) {
        cluster.nodes().forEach(cluster::isolate);

        StepVerifier.create(kind.of(cluster).submit(1L))
                .expectSubscription()
                .expectNoEvent(SECOND.multipliedBy(3))
                .then(cluster::heal)
                .expectNext(1L)
                .verifyComplete();
    }

    @ParameterizedTest
    @EnumSource
    void unexpectedEventIsNoticed(Client kind) {
        RaftClient<Long, String, Long> client = kind.of(cluster);
        cluster.submit(1L).block();

        for (StepVerifier.FirstStep<Change<Long>> verifier :
                List.of(StepVerifier.create(client.watch(1)), StepVerifier.withVirtualTime(() -> client.watch(1)))) {
            assertThatThrownBy(
                            verifier.expectSubscription().expectNoEvent(MINUTES).thenCancel()::verify)
                    .hasMessageContaining("expected no event");
        }
    }

    @ParameterizedTest
    @EnumSource
    void withVirtualTimeTheOperatorsOfReactorKeepPace(Client kind) {
        RaftClient<Long, String, Long> client = kind.of(cluster);

        StepVerifier.withVirtualTime(() -> client.submit(1L).timeout(SECOND).delayElement(SECOND.multipliedBy(10)))
                .expectSubscription()
                .expectNoEvent(SECOND.multipliedBy(10))
                .expectNext(1L)
                .verifyComplete();
        StepVerifier.withVirtualTime(() -> Mono.delay(MINUTES).then(client.submit(1L)))
                .thenAwait(MINUTES)
                .expectNext(2L)
                .verifyComplete();
        cluster.nodes().forEach(cluster::isolate);
        StepVerifier.withVirtualTime(() -> client.submit(1L).timeout(SECOND))
                .thenAwait(SECOND)
                .verifyError(TimeoutException.class);
    }

    @ParameterizedTest
    @EnumSource
    void signalThatNeverComesFailsAtTheLimit(Client kind) {
        StepVerifier verifier = StepVerifier.create(kind.of(cluster).watch())
                .thenAwait(SECOND)
                .expectNextCount(1)
                .thenCancel();

        assertThatThrownBy(verifier::verify).hasStackTraceContaining("PT1M of virtual time, the limit");
    }

    @Test
    void resultMayArriveOnAnotherThread() {
        StepVerifier.create(cluster.backgroundClient("c1").submit(1L).publishOn(Schedulers.boundedElastic()))
                .expectNext(1L)
                .verifyComplete();
    }

    @Test
    void verifyLaterMovesNoTimeBeforeVerify() {
        Duration before = cluster.elapsed();

        StepVerifier later = StepVerifier.create(cluster.backgroundClient("c1").submit(1L))
                .expectNext(1L)
                .expectComplete()
                .verifyLater();

        assertThat(cluster.elapsed()).isEqualTo(before);
        later.verify();
    }

    @Test
    void driveRunsToTheEndBeforeAnyStep() {
        List<Long> sums = new ArrayList<>();

        StepVerifier.create(cluster.drive(cluster.submit(1L)).doOnNext(sums::add))
                .then(() -> assertThat(sums).containsExactly(1L))
                .expectNext(1L)
                .verifyComplete();
    }

    @Test
    void verifierOfSomethingElseMovesNoTime() {
        Duration before = cluster.elapsed();

        StepVerifier.create(Mono.delay(Duration.ofMillis(2)).map(tick -> tick + 1))
                .thenAwait(Duration.ofMillis(1))
                .expectNext(1L)
                .verifyComplete();
        assertThatThrownBy(() -> Mono.never().block(Duration.ofMillis(1))).hasMessageContaining("Timeout");

        assertThat(cluster.elapsed()).isEqualTo(before);
    }

    @Test
    void hotSignalOfTheClusterArrives() {
        Sinks.Empty<Void> hot = Sinks.empty();
        cluster.scheduler().schedule(hot::tryEmitEmpty, 5, TimeUnit.SECONDS);

        StepVerifier.create(hot.asMono()).verifyComplete();
    }

    @Test
    void hotSignalOfTheClusterEndsABlock() {
        Sinks.One<String> hot = Sinks.one();
        cluster.scheduler().schedule(() -> hot.tryEmitValue("lost"), 5, TimeUnit.SECONDS);

        assertThat(hot.asMono().block()).isEqualTo("lost");
    }

    @Test
    void clustersThatNobodyClosesDoNotPileUp() {
        List<RaftCluster<Long, String, Long>> unclosed = Stream.generate(
                        () -> RaftCluster.simulated(Sum::new, spec -> spec.nodes(1)))
                .limit(200)
                .toList();
        Mono<Integer> depth = Mono.fromCallable(() -> Thread.currentThread().getStackTrace().length);

        StepVerifier.create(
                        depth.delayUntil(any -> cluster.backgroundClient("c1").submit(1L)))
                .assertNext(frames -> assertThat(frames).isLessThan(500))
                .verifyComplete();

        unclosed.forEach(RaftCluster::close);
    }

    @Test
    void clustersWithoutTheExtensionMoveTogether() {
        HostCluster hosts = HostCluster.simulated(Map.of("sum", group -> new Sum()), spec -> {});
        RaftClient<Long, String, Long> other = RaftCluster.simulated(Sum::new).backgroundClient("c1");
        StepVerifier.create(hosts.backgroundClient().admin().createGroup(GroupSpec.of("a", "sum")))
                .verifyComplete();
        RaftClient<Long, String, Long> group = hosts.backgroundClient().group("a", new Sum());

        StepVerifier.create(group.submit(1L).zipWith(other.submit(2L), Long::sum))
                .expectNext(3L)
                .verifyComplete();
        assertThat(group.submit(1L).then(other.submit(2L)).block()).isEqualTo(4);
    }
}
