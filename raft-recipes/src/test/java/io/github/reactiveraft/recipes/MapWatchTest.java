package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.test.ClusterNode;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@ExtendWith(RaftClusterExtension.class)
class MapWatchTest {

    private final List<String> seen = new ArrayList<>();
    private RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster;
    private Recipes recipes;
    private ReplicatedMap<byte[]> map;

    @BeforeEach
    void start(RaftClusters clusters) {
        cluster = clusters.simulated(
                RecipeMachine::new,
                spec -> spec.settings(node -> node.limits(RaftLimits.defaults().withWatchBytes(4_096))));
        recipes = Recipes.over(cluster.backgroundClient("c"), Duration.ofSeconds(10), cluster.scheduler());
        map = recipes.map("quiet", Codec.bytes());
        run(Flux.just("a", "b").concatMap(key -> map.put(key, new byte[1])));
    }

    @Test
    void aBusyNeighbourDoesNotEndTheWatchOfASlowSubscriber() {
        Mono<?> noise = recipes.map("busy", Codec.bytes())
                .put("k", new byte[1_000])
                .repeat(30)
                .then();

        run(map.watch()
                .doOnNext(change -> seen.add(change.key()))
                .concatMap(
                        change -> (change.key().equals("a") ? noise.then(map.put("later", new byte[1])) : Mono.empty())
                                .thenReturn(change))
                .take(3));

        assertThat(seen).containsExactly("a", "b", "later");
    }

    @Test
    void norDoOtherKeysOfItsMapEndTheWatchOfOneKey() {
        Mono<?> noise = map.put("b", new byte[1_000]).repeat(300).then();

        run(map.only("a")
                .watch()
                .doOnNext(change -> seen.add(change.key()))
                .concatMap(change ->
                        (change.value().isPresent() ? noise.then(map.remove("a")) : Mono.empty()).thenReturn(change))
                .take(2));

        assertThat(seen).containsExactly("a", "a");
    }

    @Test
    void thePresentEntriesMayBeLeftOut() {
        map.watch(present -> Flux.empty()).subscribe(change -> seen.add(change.key()));
        cluster.advance(Duration.ofSeconds(1));

        run(map.put("new", new byte[1]).then(map.remove("a")));
        cluster.advance(Duration.ofSeconds(1));

        assertThat(seen).containsExactly("new", "a");
    }

    private void run(Publisher<?> call) {
        cluster.drive(Flux.from(call)).blockLast();
    }

    @Test
    void aWatchInTheProcessOfAMemberOutlastsAnElectionButEndsWhenTheMemberIsCutOff() {
        ClusterNode<RecipeMessage, RecipeMessage, RecipeMessage> member =
                cluster.followers().get(0);
        ClusterNode<RecipeMessage, RecipeMessage, RecipeMessage> leader = cluster.leader();
        List<Throwable> ends = new ArrayList<>();
        Recipes.over(member.raft().orElseThrow(), Duration.ofSeconds(10), cluster.scheduler())
                .map("quiet", Codec.bytes())
                .watch()
                .subscribe(change -> seen.add(change.key()), ends::add);
        cluster.advance(Duration.ofSeconds(1));

        cluster.crash(leader);
        run(map.put("new", new byte[1]));
        cluster.advance(Duration.ofSeconds(10));
        assertThat(ends).isEmpty();
        cluster.isolate(member);
        cluster.advance(RaftTiming.defaults().electionTimeoutMax().multipliedBy(2));

        assertThat(seen).containsExactly("a", "b", "new");
        assertThat(ends).singleElement().isInstanceOf(RaftException.Unavailable.class);
    }
}
