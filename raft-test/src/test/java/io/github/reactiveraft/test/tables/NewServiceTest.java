package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The handlers of a new cluster need not be deterministic, so not even its first command may be logged as such. */
class NewServiceTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    record Draw() implements Command<Long> {}

    @Test
    void writesAreLoggedFromTheStartIfAMemberIsAddedWhileTheVersionsAreAsked() {
        Service service =
                Service.named("draws").command(Draw.class, (draw, tx) -> 1L).build();
        try (var cluster =
                SimCluster.of(service::machine, spec -> spec.electionsInOrder().newcomers(1))) {
            cluster.startAll();
            cluster.advance(Duration.ofMillis(100));
            // The leader will wait an election timeout for the version of this member.
            cluster.network().link(cluster.id(0), cluster.id(2)).clog();
            cluster.runUntil(() -> cluster.isLeader(0), LIMIT);
            var leader = cluster.node(0).orElseThrow();
            CompletableFuture<Void> added = leader.admin()
                    .changeMembers(Members.of("n1", "n2", "n3").withLearner("n4"))
                    .then()
                    .toFuture();
            CompletableFuture<Long> drawn = ServiceClient.of(
                            leader, cluster.simulation().scheduler())
                    .submit(new Draw())
                    .toFuture();

            cluster.advance(LIMIT);

            assertThat(added).isCompleted();
            assertThat(drawn).isCompletedWithValue(1L);
            // Without the answer of n3, the version cannot have been switched later.
            var versions = leader.admin()
                    .commandVersions()
                    .map(CommandVersions::inForce)
                    .toFuture();
            cluster.advance(LIMIT);
            assertThat(versions).isCompletedWithValue(4);
        }
    }
}
