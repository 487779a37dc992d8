package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

@ExtendWith(RaftClusterExtension.class)
class MapCacheTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** What a subscriber of the updates has seen. */
    private final List<String> seen = new ArrayList<>();

    private RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster;
    private Application reader;
    private Recipes writer;
    private ReplicatedMap<Long> map;

    @BeforeEach
    void start(RaftClusters clusters) {
        cluster = clusters.simulated(
                RecipeMachine::new,
                spec -> spec.settings(node -> node.limits(RaftLimits.defaults().withWatchBytes(16_384))));
        reader = new Application(cluster, "reader", Duration.ofSeconds(10));
        writer = Recipes.over(cluster.backgroundClient("writer"), Duration.ofSeconds(10), cluster.scheduler());
        map = writer.map("m", Codec.int64());
        run(map.put("a", 1L).then(map.put("b", 2L)).then(map.put("z", 0L)));
    }

    @Test
    void itIsCompleteAtOnceAndFollowsItsPartUntilItIsClosed() {
        MapCache<Long> cache = open(reader.recipes);
        Map<String, Versioned<Long>> before = cache.entries();

        run(map.remove("a").then(map.put("z", 1L)));
        cache.close();
        run(map.put("b", 3L));

        assertThat(seen).containsExactly("current {a=1, b=2}", "current {b=2}", "stale {b=2}", "closed");
        // As a NavigableMap, the library's map would break its contract: firstEntry throws if it is empty.
        assertThat(before).containsOnlyKeys("a", "b").isNotInstanceOf(NavigableMap.class);
        assertThat(cache.get("b").orElseThrow().value()).isEqualTo(2);
        assertThatIllegalArgumentException().isThrownBy(() -> cache.get("z"));
    }

    @Test
    void afterAGapItHasNeitherRemovedKeysNorOldValuesAndWasNeverEmpty() {
        MapCache<Long> cache = open(reader.recipes);
        reader.watches.pause();
        run(Flux.range(0, 1_000).flatMap(n -> map.put("z", 0L)));
        run(map.remove("a").then(map.remove("b")).then(map.put("b", 3L)));

        reader.watches.resume();
        cluster.advance(SECOND);

        assertThat(seen).containsExactly("current {a=1, b=2}", "stale {a=1, b=2}", "current {b=3}");
        assertThat(cache.get("b")).isEqualTo(cluster.drive(map.get("b")).blockOptional());
    }

    @Test
    void itIsStaleWhileItsMemberIsCutOffAndEndsWithThatMember() {
        var member = cluster.followers().get(0);
        open(Recipes.over(member.raft().orElseThrow(), Duration.ofSeconds(10), cluster.scheduler()));

        cluster.isolate(member);
        run(map.remove("a"));
        cluster.advance(Duration.ofSeconds(30));
        assertThat(seen).last().isEqualTo("stale {a=1, b=2}");
        cluster.heal();
        cluster.advance(Duration.ofSeconds(5));
        run(cluster.stop(member));

        assertThat(seen).endsWith("current {b=2}", "stale {b=2}", "Closed");
    }

    @Test
    void itFollowsThroughTheCrashOfEachMember() {
        MapCache<Long> cache = open(reader.recipes);

        for (int member = 1; member <= 3; member++) {
            cluster.crash(cluster.node(member));
            run(map.put("a", 10L + member));
            cluster.advance(Duration.ofSeconds(3));

            assertThat(describe(cache)).isEqualTo("current {a=1" + member + ", b=2}");
            cluster.restart(cluster.node(member));
            run(cluster.awaitConverged());
        }
    }

    @Test
    void itReadsAgainWhenTheClusterIdChangesThoughItsWatchIsQuiet() {
        open(reader.recipes);
        reader.watches.pause();
        run(map.remove("a"));

        reader.laterIds.tryEmitNext(ClusterId.of(1, 2)).orThrow();
        cluster.advance(SECOND);

        assertThat(seen).containsExactly("current {a=1, b=2}", "stale {a=1, b=2}", "current {b=2}");
    }

    @Test
    void itWaitsThroughAnOutageOfManyTimeoutsBeforeAndAfterItHasLoaded() {
        cluster.nodes().forEach(cluster::crash);
        List<MapCache<Long>> opened = new ArrayList<>();
        reader.recipes.map("m", Codec.int64()).cache().subscribe(opened::add);
        restartAllAfterAWhile();
        assertThat(opened).map(MapCacheTest::describe).containsExactly("current {a=1, b=2, z=0}");

        cluster.nodes().forEach(cluster::crash);
        restartAllAfterAWhile();
        run(map.remove("a"));

        assertThat(opened).map(MapCacheTest::describe).containsExactly("current {b=2, z=0}");
    }

    @Test
    void whileOnlyItsWatchIsRefusedItReadsAboutOnceASecondUntilItIsClosed() {
        List<Long> decoded = new ArrayList<>();
        MapCache<Long> cache = cluster.drive(
                        reader.recipes.map("m", noting(decoded)).only("a").cache())
                .blockOptional()
                .orElseThrow();
        reader.mayRead = false;
        reader.laterIds.tryEmitNext(ClusterId.of(1, 2)).orThrow();

        cluster.advance(Duration.ofSeconds(10));
        assertThat(decoded).hasSizeBetween(10, 20);
        assertThat(cache.isCurrent()).isFalse();

        cache.close();
        decoded.clear();
        cluster.advance(Duration.ofSeconds(10));
        assertThat(decoded).isEmpty();
    }

    @Test
    void aValueThatCannotBeDecodedFailsANewCacheButOnlyInterruptsAnOpenOne() {
        open(reader.recipes);

        run(writer.map("m", Codec.utf8()).put("a", "no number"));
        StepVerifier.create(cluster.drive(map.cache())).verifyError(IllegalArgumentException.class);
        run(map.put("a", 5L).then(Mono.delay(SECOND, cluster.scheduler())));

        assertThat(seen).containsExactly("current {a=1, b=2}", "stale {a=1, b=2}", "current {a=5, b=2}");
    }

    @Test
    void neitherAThrowingNorAStalledSubscriberStopsIt() {
        MapCache<Long> cache = open(reader.recipes);
        List<Throwable> errors = new ArrayList<>();
        cache.updates()
                .doOnNext(update -> {
                    throw new NoClassDefFoundError("As planned");
                })
                .subscribe(update -> {}, errors::add);
        cache.updates().concatMap(update -> Mono.never()).subscribe();

        run(Flux.range(0, 300).concatMap(n -> map.put("a", (long) n)));

        assertThat(errors).singleElement().isInstanceOf(NoClassDefFoundError.class);
        assertThat(describe(cache)).isEqualTo("current {a=299, b=2}");
    }

    @Test
    void oneThatNobodyWaitsForAnyMoreReadsNothing() {
        List<Long> decoded = new ArrayList<>();

        reader.recipes.map("m", noting(decoded)).cache().subscribe().dispose();
        run(map.put("a", 5L));

        assertThat(decoded).isEmpty();
    }

    private static Codec<Long> noting(List<Long> decoded) {
        return Codec.of(Codec.int64()::encode, bytes -> {
            decoded.add(Codec.int64().decode(bytes));
            return 0L;
        });
    }

    private void restartAllAfterAWhile() {
        cluster.advance(Duration.ofMinutes(2));
        cluster.nodes().forEach(cluster::restart);
        cluster.advance(Duration.ofSeconds(10));
    }

    private MapCache<Long> open(Recipes recipes) {
        MapCache<Long> cache = cluster.drive(
                        recipes.map("m", Codec.int64()).before("z").cache())
                .blockOptional()
                .orElseThrow();
        cache.updates()
                .subscribe(
                        update -> seen.add(describe(update)),
                        failure -> seen.add(failure.getClass().getSimpleName()),
                        () -> seen.add("closed"));
        cluster.advance(SECOND);
        return cache;
    }

    private static String describe(MapCache<Long> cache) {
        Map<String, Long> values = new TreeMap<>();
        cache.entries().forEach((key, entry) -> values.put(key, entry.value()));
        return (cache.isCurrent() ? "current " : "stale ") + values;
    }

    private void run(Publisher<?> call) {
        cluster.drive(Flux.from(call)).blockLast();
        cluster.advance(SECOND);
    }
}
