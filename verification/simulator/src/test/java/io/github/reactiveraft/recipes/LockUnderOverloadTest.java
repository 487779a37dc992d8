package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.test.remote.RemoteClients;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** The holder of a lock writes two to five times what the links carry, and its callers give up and retry. */
@Tag("sweep")
class LockUnderOverloadTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int LOAD_SECONDS = 20;

    enum Place {
        FOLLOWER,
        LEADER,
        REMOTE
    }

    record Overload(long seed, Place place, int bytesPerSecond, int bytes, int factor, Duration timeout, int retries) {
        static Overload of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Place> places = List.of(Place.values());
            int bytesPerSecond = 30_000 << random.nextInt(5);
            return new Overload(
                    seed,
                    places.get(random.nextInt(places.size())),
                    bytesPerSecond,
                    bytesPerSecond / random.nextInt(5, 40),
                    random.nextInt(2, 6),
                    Duration.ofMillis(random.nextInt(300, 2_000)),
                    random.nextInt(4));
        }
    }

    static Stream<Overload> overloads() {
        long offset = Long.getLong("raft.seed-offset", 0);
        return LongStream.rangeClosed(offset + 1, offset + 40).mapToObj(Overload::of);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("overloads")
    void lockIsKept(Overload overload) {
        NetworkModel network = NetworkModel.reliable().withCarriage(NetworkModel.Carriage.CONNECTIONS);
        try (var cluster = SimCluster.of(
                RecipeMachine::new, spec -> spec.seed(overload.seed()).network(network))) {
            cluster.startAll();
            cluster.advance(TIMEOUT);
            narrowLinks(cluster, overload.bytesPerSecond());
            Scheduler timers = cluster.simulation().scheduler();
            Recipes recipes = Recipes.over(clientAt(overload.place(), cluster), TIMEOUT, timers);

            CompletableFuture<List<Boolean>> areAnswered = recipes.lock("import")
                    .guard(load(overload, recipes, timers))
                    .collectList()
                    .toFuture();
            cluster.runUntil(areAnswered::isDone, Duration.ofSeconds(3L * LOAD_SECONDS));

            assertThat(areAnswered).isCompleted();
            assertThat(areAnswered.join()).contains(false);
        }
    }

    private static Flux<Boolean> load(Overload overload, Recipes recipes, Scheduler timers) {
        Mono<Boolean> isAnswered = recipes.map("prices", Codec.utf8())
                .put("key", "x".repeat(overload.bytes()))
                .thenReturn(true)
                .timeout(overload.timeout(), timers)
                .retry(overload.retries())
                .onErrorReturn(TimeoutException.class, false);
        int callsPerSecond = overload.factor() * overload.bytesPerSecond() / overload.bytes();
        return Flux.interval(Duration.ofSeconds(1).dividedBy(callsPerSecond), timers)
                .take((long) LOAD_SECONDS * callsPerSecond)
                .flatMap(tick -> isAnswered, Integer.MAX_VALUE);
    }

    private static <C, Q, R> RaftClient<C, Q, R> clientAt(Place place, SimCluster<C, Q, R> cluster) {
        if (place == Place.REMOTE) {
            return RemoteClients.ofNodes(cluster, "importer", TIMEOUT);
        }
        int member = IntStream.range(0, cluster.size())
                .filter(node -> cluster.isLeader(node) == (place == Place.LEADER))
                .findFirst()
                .orElseThrow();
        return cluster.node(member).orElseThrow();
    }

    private static void narrowLinks(SimCluster<?, ?, ?> cluster, int bytesPerSecond) {
        for (int from = 0; from < cluster.size(); from++) {
            for (int to = 0; to < cluster.size(); to++) {
                if (from != to) {
                    cluster.network().link(cluster.id(from), cluster.id(to)).narrow(bytesPerSecond);
                }
            }
        }
    }
}
