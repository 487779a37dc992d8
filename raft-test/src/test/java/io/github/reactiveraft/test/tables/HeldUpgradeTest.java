package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** A held upgrade keeps a cluster from switching to writes only if its log has commands already. */
class HeldUpgradeTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Service HELD = Shop.first(1).holdUpgrade(true).build();

    @Test
    void newClusterLogsWrites() {
        try (var cluster = SimCluster.of(HELD::machine, spec -> {})) {
            cluster.startAll();

            assertThat(versionInForce(cluster)).isCompletedWithValue(4);
        }
    }

    @Test
    void memberThatHoldsTheUpgradeCanBeAdded() {
        try (var cluster = SimCluster.of(Shop.FIRST::machine, spec -> spec.newcomers(1))) {
            cluster.install(3, HELD::machine);
            cluster.startAll();

            Members wanted = Members.of("n1", "n2", "n3", "n4");

            assertThat(ask(cluster, admin -> admin.changeMembers(wanted).then()))
                    .isCompleted();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void anyMemberKeepsAClusterThatLogsCommandsAbleToRollBack(int holder) {
        try (var cluster = SimCluster.of(Shop.FIRST::machine, spec -> spec.maxFeatureLevel(1))) {
            cluster.startAll();
            cluster.advance(LIMIT);

            cluster.maxFeatureLevel(2);
            cluster.install(holder, HELD::machine);
            for (int node = 0; node < cluster.size(); node++) {
                cluster.crash(node);
            }
            cluster.startAll();
            assertThat(versionInForce(cluster)).isCompletedWithValue(1);

            cluster.install(holder, Shop.FIRST::machine);
            cluster.crash(holder);
            cluster.startAll();
            assertThat(versionInForce(cluster)).isCompletedWithValue(2);
        }
    }

    private static CompletableFuture<Integer> versionInForce(SimCluster<?, ?, ?> cluster) {
        return ask(cluster, admin -> admin.commandVersions().map(CommandVersions::inForce));
    }

    private static <T> CompletableFuture<T> ask(SimCluster<?, ?, ?> cluster, Function<RaftAdmin, Mono<T>> call) {
        cluster.advance(LIMIT);
        CompletableFuture<T> answer =
                call.apply(cluster.node(0).orElseThrow().admin()).toFuture();
        cluster.advance(LIMIT);
        return answer;
    }
}
