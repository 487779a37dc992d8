package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.sim.SimCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/**
 * Members and clients of release 0.2 beside today's. The simulation compares the results and digests of all members.
 */
@SuppressWarnings("NullAway.Init") // Each test sets the fields first.
@Tag("slow")
class UpgradeTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static ReleasedRecipes released;

    private RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster;
    private Supplier<StateMachine<RecipeMessage, RecipeMessage, RecipeMessage>> release;
    private Recipes recipes;
    private Object oldRecipes;
    private int roundCount;

    @BeforeAll
    static void build(@TempDir Path directory) throws Exception {
        released = ReleasedRecipes.build(directory);
    }

    @AfterAll
    static void close() throws IOException {
        if (released != null) {
            released.close();
        }
    }

    @Seeds(2)
    void aClusterGoesForwardAndBackUntilTheSwitch(RaftClusters clusters) throws Exception {
        release = released::machine;
        cluster = clusters.simulated(
                () -> release.get(), spec -> spec.snapshots(new SnapshotPolicy(10, Long.MAX_VALUE, 2)));
        recipes = Recipes.over(cluster.backgroundClient("new"), TIMEOUT, cluster.scheduler());
        oldRecipes = released.recipes(cluster.backgroundClient("old"), TIMEOUT, cluster.scheduler());
        Lease held = await(recipes.lock("new").acquire());
        Object oldHeld = await(old("lock", "acquire", "old"));

        restart(today(2), 1, 2);
        StepVerifier.create(cluster.drive(recipes.queue("q", Codec.utf8()).clear()))
                .verifyError(RaftException.NewerVersion.class);
        StepVerifier.create(cluster.drive(recipes.map("m", Codec.utf8()).putEphemeral("k", "")))
                .verifyError(RaftException.NewerVersion.class);
        restart(today(1), 3);
        restart(released::machine, 1, 2, 3);
        restart(today(2), 1, 2, 3);

        assertThat(await(recipes.queue("q", Codec.utf8()).clear())).isEqualTo(roundCount);
        assertThat(await(recipes.rateLimiter("r", 100, Limits.LONGEST_TIME).remaining()))
                .isEqualTo(100 - 2L * roundCount);
        assertThat(held.isHeld()).isTrue();
        assertThat(ReleasedRecipes.call(oldHeld, "isHeld")).isEqualTo(true);
        await(recipes.admin().revoke(RecipeName.of("lock", "old")));
        await(recipes.lock("old").acquire());
        assertThat(ReleasedRecipes.call(oldHeld, "isHeld")).isEqualTo(false);
        assertThat(await(old("lock", "acquire", "again"))).isNotNull();
    }

    @Seeds(1)
    void releasedMembersServePartsAndPagesOfAMap(RaftClusters clusters) {
        cluster = clusters.simulated(released::machine);
        recipes = Recipes.over(cluster.backgroundClient("new"), TIMEOUT, cluster.scheduler());
        ReplicatedMap<String> map = recipes.map("m", Codec.utf8());
        await(Flux.just("a", "b1", "b2", "c").flatMap(key -> map.put(key, "")).count());

        assertThat(await(map.withPrefix("b").entries().count())).isEqualTo(2);
        assertThat(await(map.withPrefix("b").page(1)).cursor()).contains("b1");
        assertThat(await(map.only("c").cache()).entries()).containsOnlyKeys("c");
        StepVerifier.create(cluster.drive(map.size())).verifyError(RaftException.Rejected.class);
    }

    @Seeds(1)
    void aReleasedClientWatchesTransactionsAndEphemeralKeys(RaftClusters clusters) throws Exception {
        cluster = clusters.simulated(RecipeMachine::new);
        recipes = Recipes.over(cluster.backgroundClient("new"), TIMEOUT, cluster.scheduler());
        oldRecipes = released.recipes(cluster.backgroundClient("old"), TIMEOUT, cluster.scheduler());
        ReplicatedMap<String> map = recipes.map("m", Codec.utf8());
        Object oldMap = ReleasedRecipes.call(oldRecipes, "map", "m", Codec.utf8());
        await(map.putEphemeral("a", "1"));
        List<String> seen = new ArrayList<>();
        List<String> seenByOld = new ArrayList<>();
        map.watch().map(Object::toString).subscribe(seen::add);
        ((Flux<?>) ReleasedRecipes.call(oldMap, "watch")).map(Object::toString).subscribe(seenByOld::add);
        cluster.advance(Duration.ofSeconds(1));

        await(recipes.transaction()
                .remove(map, "a")
                .putEphemeral(map, "b", "2")
                .putEphemeral(map, "c", "3")
                .commit());
        await((Mono<?>) ReleasedRecipes.call(oldMap, "put", "c", "4"));
        cluster.drive(recipes.close()).block();
        cluster.advance(Duration.ofSeconds(1));

        assertThat(seenByOld).hasSize(6).isEqualTo(seen);
        assertThat(await(map.page(10)).entries()).containsOnlyKeys("c");
    }

    @Test
    void featureLevelZeroKeepsTheWayBackOpen() {
        SimCluster<RecipeMessage, RecipeMessage, RecipeMessage> held =
                SimCluster.of(RecipeMachine::new, spec -> spec.maxFeatureLevel(0));
        held.startAll();
        held.advance(TIMEOUT);

        CompletableFuture<RecipeMessage> cleared = held.client("c", TIMEOUT)
                .submit(new QueueSizeAndRemovalRules.Clear("q"))
                .toFuture();
        held.advance(TIMEOUT);

        assertThat(cleared)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(RaftException.NewerVersion.class);
    }

    private static Supplier<StateMachine<RecipeMessage, RecipeMessage, RecipeMessage>> today(int commandVersion) {
        return () -> AuditedMachine.withoutClusterId(new RecipeMachine(commandVersion));
    }

    private void restart(Supplier<StateMachine<RecipeMessage, RecipeMessage, RecipeMessage>> next, int... members)
            throws Exception {
        release = next;
        for (int member : members) {
            cluster.crash(cluster.node(member));
            cluster.restart(cluster.node(member));
            cluster.awaitConverged().block();
            useAllRecipes();
        }
    }

    private void useAllRecipes() throws Exception {
        roundCount++;
        Object oldLimiter = ReleasedRecipes.call(oldRecipes, "rateLimiter", "r", 100L, Limits.LONGEST_TIME);
        assertThat(await((Mono<?>) ReleasedRecipes.call(oldLimiter, "tryAcquire", 1L)))
                .isEqualTo(true);
        assertThat(await(recipes.rateLimiter("r", 100, Limits.LONGEST_TIME).tryAcquire(1)))
                .isTrue();
        assertThat(await(recipes.counter("c").add(1))).isEqualTo(await(old("counter", "get", "c")));
        await(recipes.queue("q", Codec.utf8()).offer("", Duration.ofDays(1)));
        await(recipes.map("m", Codec.utf8()).put("k" + roundCount, "v", Duration.ofSeconds(1)));
        await(recipes.locks("a", "b")
                .guard(recipes.service("s", Codec.utf8()).register("host").next()));
        await(recipes.queue("jobs", Codec.utf8()).offer(""));
        await(recipes.queue("jobs", Codec.utf8())
                .consume(TIMEOUT, item -> Mono.empty())
                .next());
        cluster.advance(Duration.ofSeconds(2));
    }

    private Mono<?> old(String kind, String call, String name) throws ReflectiveOperationException {
        return (Mono<?>) ReleasedRecipes.call(ReleasedRecipes.call(oldRecipes, kind, name), call);
    }

    private <T> T await(Mono<T> call) {
        return cluster.drive(call).blockOptional().orElseThrow();
    }
}
