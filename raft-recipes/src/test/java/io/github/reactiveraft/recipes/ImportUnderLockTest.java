package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.sim.NetworkModel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A process fills a map under its lock, faster than the links carry that. */
@ExtendWith(RaftClusterExtension.class)
@Tag("slow")
class ImportUnderLockTest {
    enum Place {
        FOLLOWER,
        LEADER,
        REMOTE
    }

    @ParameterizedTest(name = "{0}: {1} values of {2} bytes at {3} bytes a second, with a timeout of {4} s")
    @CsvSource(textBlock = """
            FOLLOWER,  500,  10000, 250000, 10
            LEADER,    500,  10000, 250000, 10
            REMOTE,    500,  10000, 250000, 10
            FOLLOWER,   40, 100000, 250000, 10
            LEADER,     40, 100000, 250000,  5
            LEADER,    600,   1000,  30000, 10
            REMOTE,    400,   5000, 100000,  3
            """)
    void keepsItsLock(Place place, int count, int bytes, int perSecond, int timeout, RaftClusters clusters) {
        var cluster = start(clusters);
        narrow(cluster, perSecond);
        RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client = switch (place) {
            case FOLLOWER -> cluster.followers().get(0).raft().orElseThrow();
            case LEADER -> cluster.leader().raft().orElseThrow();
            case REMOTE -> cluster.backgroundClient("importer");
        };
        Recipes recipes = Recipes.over(client, Duration.ofSeconds(timeout), cluster.scheduler());
        Duration begin = cluster.elapsed();

        StepVerifier.create(cluster.drive(
                        recipes.lock("import").guard(fill(recipes, count, bytes).count())))
                .expectNext((long) count)
                .verifyComplete();

        assertThat(cluster.elapsed().minus(begin)).isLessThan(Duration.ofSeconds(3L * count * bytes / perSecond / 2));
    }

    @ParameterizedTest
    @CsvSource({"4, 10, 250000", "4, 30, 60000"})
    void importersThatShareALinkKeepTheirLocks(int count, int timeout, int perSecond, RaftClusters clusters) {
        var cluster = start(clusters);
        narrow(cluster, perSecond);
        var leader = cluster.leader().raft().orElseThrow();

        StepVerifier.create(cluster.drive(Flux.range(0, count)
                        .flatMap(job -> {
                            Recipes own = Recipes.over(leader, Duration.ofSeconds(timeout), cluster.scheduler());
                            return own.lock("import " + job).guard(fill(own, 60, 10_000));
                        })
                        .count()))
                .expectNext(60L * count)
                .verifyComplete();
    }

    @ParameterizedTest
    @CsvSource({"10000, 25, 250000, 500", "50000, 80, 500000, 500", "1000, 25, 30000, 1000"})
    void callersThatGiveUpDoNotCostTheLock(int bytes, int interval, int perSecond, int timeout, RaftClusters clusters) {
        var cluster = start(clusters);
        narrow(cluster, perSecond);
        Recipes recipes =
                Recipes.over(cluster.leader().raft().orElseThrow(), Duration.ofSeconds(10), cluster.scheduler());
        Mono<Boolean> isAnswered = fill(recipes, 1, bytes)
                .hasElements()
                .timeout(Duration.ofMillis(timeout), cluster.scheduler())
                .retry(2)
                .onErrorReturn(false);
        Flux<Boolean> load = Flux.interval(Duration.ofMillis(interval), cluster.scheduler())
                .take(12_000 / interval)
                .flatMap(tick -> isAnswered, 500);

        StepVerifier.create(cluster.drive(recipes.lock("import").guard(load.collectList())))
                .assertNext(answers -> assertThat(answers).contains(true, false))
                .verifyComplete();
    }

    /** The command comes after the abandoned one was cancelled, or is already waiting behind it then. */
    @ParameterizedTest
    @CsvSource({"600, 11", "100, 21"})
    void commandBehindAnAbandonedOneLearnsOfAnOutage(int delay, int seconds, RaftClusters clusters) {
        var cluster = start(clusters);
        var follower = cluster.followers().get(0);
        Recipes recipes = Recipes.over(follower.raft().orElseThrow(), Duration.ofMinutes(10), cluster.scheduler());
        recipes.lock("import").guard(Mono.never()).subscribe();
        cluster.advance(Duration.ofSeconds(1));
        cluster.isolate(follower);
        fill(recipes, 1, 100_000)
                .take(Duration.ofMillis(500), cluster.scheduler())
                .subscribe();
        cluster.advance(Duration.ofMillis(delay));
        Duration begin = cluster.elapsed();

        StepVerifier.create(cluster.drive(fill(recipes, 1, 1))).verifyError(RaftException.class);

        assertThat(cluster.elapsed().minus(begin)).isLessThan(Duration.ofSeconds(seconds));
    }

    @Test
    void importKeepsItsLockJustAfterTheLinksHaveNarrowed(RaftClusters clusters) {
        var cluster = start(clusters);
        Recipes recipes =
                Recipes.over(cluster.leader().raft().orElseThrow(), Duration.ofSeconds(10), cluster.scheduler());
        Mono<Long> work = fill(recipes, 1, 120_000)
                .then(Mono.fromRunnable(() -> narrow(cluster, 150_000)))
                .then(fill(recipes, 300, 10_000).count());

        StepVerifier.create(cluster.drive(recipes.lock("import").guard(work)))
                .expectNext(300L)
                .verifyComplete();
    }

    @Test
    void renewalPassesWhatAFollowerHasAdmittedAlready(RaftClusters clusters) {
        var cluster = start(clusters);
        narrow(cluster, 250_000);
        var follower = cluster.followers().get(0).raft().orElseThrow();
        Recipes locks = Recipes.over(follower, Duration.ofSeconds(10), cluster.scheduler());
        // These have no session, so they send all their requests at once.
        Recipes maps = Recipes.over(follower, Duration.ofSeconds(10), cluster.scheduler());

        StepVerifier.create(cluster.drive(
                        locks.lock("import").guard(fill(maps, 500, 10_000).count())))
                .expectNext(500L)
                .verifyComplete();
    }

    @Test
    void readDoesNotWaitForTheImport(RaftClusters clusters) {
        var cluster = start(clusters);
        narrow(cluster, 250_000);
        Recipes recipes =
                Recipes.over(cluster.leader().raft().orElseThrow(), Duration.ofSeconds(10), cluster.scheduler());
        recipes.lock("import").guard(fill(recipes, 2_000, 10_000).count()).subscribe();
        cluster.advance(Duration.ofSeconds(3));
        Duration begin = cluster.elapsed();

        StepVerifier.create(cluster.drive(recipes.map("other", Codec.utf8()).get("key")))
                .verifyComplete();

        // The 256 waiting values take 10 s. The leader's heartbeat waits only for those that are on the links.
        assertThat(cluster.elapsed().minus(begin)).isLessThan(Duration.ofSeconds(4));
    }

    @Test
    void longerWayDoesNotThrottleTheImport(RaftClusters clusters) {
        var cluster = start(clusters);
        var follower = cluster.followers().get(0);
        Recipes recipes = Recipes.over(follower.raft().orElseThrow(), Duration.ofSeconds(3), cluster.scheduler());
        Mono<Void> slowDown =
                Mono.fromRunnable(() -> cluster.slowLink(follower, cluster.leader(), Duration.ofMillis(400)));
        Duration begin = cluster.elapsed();

        StepVerifier.create(cluster.drive(recipes.lock("import")
                        .guard(fill(recipes, 1, 1)
                                .then(slowDown)
                                .then(fill(recipes, 500, 4_000).count()))))
                .expectNext(500L)
                .verifyComplete();

        // With 32 KiB for each round trip, it would take 25 s.
        assertThat(cluster.elapsed().minus(begin)).isLessThan(Duration.ofSeconds(12));
    }

    @ParameterizedTest
    @ValueSource(ints = {54, 60})
    void queueOfAnotherClientDoesNotThrottleTheHolder(int inFlight, RaftClusters clusters) {
        var cluster = start(clusters);
        narrow(cluster, 250_000);
        var leader = cluster.leader().raft().orElseThrow();
        Recipes holder = Recipes.over(leader, Duration.ofSeconds(10), cluster.scheduler());
        var bulk = Recipes.over(leader, Duration.ofSeconds(10), cluster.scheduler())
                .map("bulk", Codec.utf8());
        Flux<?> neighbour = Flux.range(0, 100_000).flatMap(n -> bulk.put("key", "y".repeat(10_000)), inFlight);
        Flux<Integer> steady = Flux.interval(Duration.ofMillis(125), cluster.scheduler())
                .take(360)
                .flatMap(tick -> fill(holder, 1, 5_000), 360);
        Duration begin = cluster.elapsed();

        StepVerifier.create(cluster.drive(holder.lock("import")
                        .guard(steady.takeUntilOther(neighbour.then()).count())))
                .expectNext(360L)
                .verifyComplete();

        // The last value comes after 45 s. With 32 KiB for each round trip, it would be written after two minutes.
        assertThat(cluster.elapsed().minus(begin)).isLessThan(Duration.ofSeconds(55));
    }

    @Test
    void takingALockDoesNotDisturbASteadyLoad(RaftClusters clusters) {
        var cluster = start(clusters);
        var follower = cluster.followers().get(0);
        cluster.slowLink(follower, cluster.leader(), Duration.ofMillis(250));
        Recipes recipes = Recipes.over(follower.raft().orElseThrow(), Duration.ofSeconds(10), cluster.scheduler());
        Flux<Long> millis = Flux.interval(Duration.ofMillis(10), cluster.scheduler())
                .take(800)
                .flatMapSequential(tick -> fill(recipes, 1, 10_000).elapsed(cluster.scheduler()), 800)
                .map(answer -> answer.getT1());
        Mono<Void> lock = Mono.delay(Duration.ofSeconds(5), cluster.scheduler())
                .then(recipes.lock("import").guard(Mono.never()));

        // The first commands wait for the client's session and the follower's window.
        StepVerifier.create(cluster.drive(millis.takeUntilOther(lock).skip(400).collectList()))
                .assertNext(all -> assertThat(all).hasSize(400).allMatch(each -> each < 400))
                .verifyComplete();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 30})
    void loadThatBeginsUnderALockIsServedInTime(int timeout, RaftClusters clusters) {
        var cluster = start(clusters);
        var follower = cluster.followers().get(0);
        cluster.slowLink(follower, cluster.leader(), Duration.ofMillis(280));
        Recipes recipes = Recipes.over(follower.raft().orElseThrow(), Duration.ofSeconds(timeout), cluster.scheduler());
        Flux<Boolean> areAnswered = Flux.interval(Duration.ofMillis(25), cluster.scheduler())
                .take(200)
                .flatMapSequential(tick -> fill(recipes, 1, 15_000)
                        .hasElements()
                        .timeout(Duration.ofMillis(500), Mono.just(false), cluster.scheduler()));

        // In the first 2 s, the follower's own window opens.
        StepVerifier.create(cluster.drive(
                        recipes.lock("import").guard(areAnswered.skip(80).collectList())))
                .assertNext(answers -> assertThat(answers).containsOnly(true))
                .verifyComplete();
    }

    @Test
    void retriesOfLargeValuesUnderALockComeToAnEnd(RaftClusters clusters) {
        var cluster = start(clusters);
        var follower = cluster.followers().get(0);
        cluster.slowLink(follower, cluster.leader(), Duration.ofMillis(280));
        Recipes recipes = Recipes.over(follower.raft().orElseThrow(), Duration.ofSeconds(10), cluster.scheduler());
        Mono<Integer> put = fill(recipes, 1, 50_000)
                .single()
                .timeout(Duration.ofMillis(500), cluster.scheduler())
                .retry(10);
        Flux<Integer> load = Flux.interval(Duration.ofMillis(25), cluster.scheduler())
                .take(200)
                .flatMap(tick -> put, 200);

        StepVerifier.create(cluster.drive(recipes.lock("import").guard(load.count())))
                .expectNext(200L)
                .verifyComplete();
    }

    @Test
    void callersThatGiveUpAreServedAgainAfterAFailover(RaftClusters clusters) {
        var cluster = start(clusters);
        var near = cluster.followers().get(0);
        var far = cluster.followers().get(1);
        for (var other : List.of(near, cluster.leader())) {
            cluster.slowLink(other, far, Duration.ofMillis(70));
            cluster.slowLink(far, other, Duration.ofMillis(70));
        }
        Recipes recipes = Recipes.over(near.raft().orElseThrow(), Duration.ofSeconds(10), cluster.scheduler());
        Flux<Boolean> areAnswered = Flux.interval(Duration.ofMillis(20), cluster.scheduler())
                .take(1_000)
                .flatMapSequential(tick -> fill(recipes, 1, 10_000)
                        .hasElements()
                        .timeout(Duration.ofMillis(500), Mono.just(false), cluster.scheduler()));
        var answers = recipes.lock("import").guard(areAnswered).collectList().toFuture();
        cluster.advance(Duration.ofSeconds(3));

        cluster.crash(cluster.leader());
        cluster.advance(Duration.ofSeconds(20));

        assertThat(answers).isCompleted();
        assertThat(answers.join().subList(750, 1_000)).containsOnly(true);
    }

    private static RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> start(RaftClusters clusters) {
        var cluster = clusters.simulated(
                RecipeMachine::new,
                spec -> spec.seed(1).network(NetworkModel.reliable().withCarriage(NetworkModel.Carriage.CONNECTIONS)));
        cluster.advance(Duration.ofSeconds(10));
        return cluster;
    }

    private static <C, Q, R> void narrow(RaftCluster<C, Q, R> cluster, int perSecond) {
        for (var from : cluster.nodes()) {
            cluster.nodes().stream()
                    .filter(to -> !to.equals(from))
                    .forEach(to -> cluster.narrowLink(from, to, perSecond));
        }
    }

    private static Flux<Integer> fill(Recipes recipes, int count, int bytes) {
        var map = recipes.map("prices", Codec.utf8());
        String value = "x".repeat(bytes);
        return Flux.range(0, count).flatMap(n -> map.put("key" + n % 10, value).thenReturn(n));
    }
}
