package io.github.reactiveraft.test.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.records.Ledger.First;
import io.github.reactiveraft.test.records.Ledger.Second;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.test.StepVerifier;

/** What happens at the first start of a new release. */
class RedeployTest {

    record Order(long pieces) implements Command<Long> {}

    private RecordMachine release = First.RELEASE;

    private static RecordMachine shop(long limit) {
        return RecordMachine.of(Long.class, 0L)
                .command(Order.class, (order, context) -> {
                    context.update(context.state() + Math.min(order.pieces(), limit));
                    return context.state();
                })
                .build();
    }

    @Seeds(3)
    void onlyMemberSwitchesBeforeItsFirstCommand(RaftClusters clusters) {
        var cluster = clusters.simulated(() -> release.machine(), spec -> spec.nodes(1));
        cluster.submit(new First.Add("ann", 1)).block();

        release = Second.RELEASE;
        cluster.restart(cluster.node(1));

        StepVerifier.create(cluster.node(1).submit(new Second.Close("ann")))
                .expectNextCount(1)
                .verifyComplete();
    }

    @Seeds(3)
    void firstCommandOfTheOnlyMemberHasTheNewFeatures(RaftClusters clusters) {
        var cluster = clusters.simulated(() -> release.machine(), spec -> spec.nodes(1));
        cluster.submit(new First.Add("ann", 1)).block();

        release = Second.RELEASE;
        cluster.restart(cluster.node(1));
        cluster.node(1).submit(new First.Add("ann", -50)).block();

        assertThat(RecordClient.of(cluster.client("c1"))
                        .read(new Second.Total())
                        .block())
                .isEqualTo(-49);
    }

    @Seeds(1)
    void onlyMemberThatHoldsTheUpgradeCanBeRolledBack(RaftClusters clusters) {
        var cluster = clusters.simulated(() -> release.machine(), spec -> spec.nodes(1));
        RecordClient ledger = RecordClient.of(cluster.client("c1"));
        ledger.submit(new First.Add("ann", 1)).block();

        release = Second.builder().holdUpgrade(true).build();
        cluster.restart(cluster.node(1));
        StepVerifier.create(ledger.submit(new Second.Close("ann"))).verifyError(RaftException.NewerVersion.class);

        release = First.RELEASE;
        cluster.restart(cluster.node(1));
        assertThat(ledger.read(new First.Total()).block()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyMemberSwitchesToTheSchemaOfItsServiceUnlessItIsHeld(boolean isHeld) {
        AtomicReference<Service> service =
                new AtomicReference<>(Service.named("shop").build());
        try (var cluster = RaftCluster.simulated(
                () -> Objects.requireNonNull(service.get()).machine(), spec -> spec.nodes(1))) {
            cluster.advance(Duration.ofSeconds(5));
            service.set(Service.named("shop")
                    .command(Order.class, (order, tx) -> order.pieces())
                    .holdUpgrade(isHeld)
                    .build());
            cluster.restart(cluster.node(1));
            cluster.awaitLeader().block();

            var first =
                    StepVerifier.create(ServiceClient.of(cluster.node(1).raft().orElseThrow(), cluster.scheduler())
                            .submit(new Order(3)));

            if (isHeld) {
                first.verifyError(RaftException.NewerVersion.class);
            } else {
                first.expectNext(3L).verifyComplete();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void testKitNamesAChangedHandler(int size) {
        release = shop(100);

        assertThatThrownBy(() -> {
                    try (var cluster = RaftCluster.simulated(() -> release.machine(), spec -> spec.nodes(size))) {
                        cluster.submit(new Order(50)).block();
                        release = shop(10);
                        cluster.restart(cluster.node(1));
                        cluster.advance(Duration.ofSeconds(5));
                    }
                })
                .hasMessageContaining("Likely mistake: a changed handler")
                .hasMessageNotContaining("a clock");
    }
}
