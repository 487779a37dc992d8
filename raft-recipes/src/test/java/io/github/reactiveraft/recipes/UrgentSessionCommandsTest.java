package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.sim.NetworkModel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** What keeps a session passes a member that refuses other commands because of its {@code max-queue-time}. */
@ExtendWith(RaftClusterExtension.class)
class UrgentSessionCommandsTest {

    @Test
    void sessionIsOpenedKeptAndClosedWhileWritesAreRefused(RaftClusters clusters) {
        var cluster = clusters.simulated(
                RecipeMachine::new,
                spec -> spec.maxQueueTime(Duration.ofMillis(200))
                        .network(NetworkModel.reliable().withCarriage(NetworkModel.Carriage.CONNECTIONS)));
        cluster.advance(Duration.ofSeconds(5));
        RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> leader =
                cluster.leader().raft().orElseThrow();
        StepVerifier.create(cluster.drive(
                        leader.submit(new SessionRules.Open(10_000)).then()))
                .verifyComplete();
        cluster.followers().forEach(follower -> cluster.narrowLink(cluster.leader(), follower, 50_000));
        Recipes recipes = Recipes.over(leader, Duration.ofSeconds(10), cluster.scheduler());
        var map = recipes.map("prices", Codec.utf8());
        Flux.range(0, 50).flatMap(n -> map.put("key" + n, "x".repeat(2_000))).subscribe();
        cluster.advance(Duration.ofMillis(500));
        SessionRules.Id id = new SessionRules.Id(1, 1);
        List<RecipeMessage> urgent = List.of(
                new SessionRules.Open(10_000),
                new SessionRules.OpenAs(new SessionRules.Open(10_000), "a client"),
                new SessionRules.Renew(id),
                new ClaimRules.Release(id, 1),
                new SessionRules.Close(id));

        StepVerifier.create(cluster.drive(map.put("key", "late"))).verifyError(RaftException.Overloaded.class);
        StepVerifier.create(cluster.drive(Flux.fromIterable(urgent).flatMap(leader::submit)))
                .expectNextCount(urgent.size())
                .verifyComplete();
    }
}
