package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.DeliveryKey;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.ServiceClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A consumer is dropped, and comes back with another type of event, which is numbered from 1 again. */
class ReusedConsumerTest {

    record Refund(double amount) {}

    record RefundDue(long cents) {}

    record GiveBack() implements Command<Void> {}

    record Credit() implements Command<Void> {}

    private static ServiceBuilder former() {
        return Service.named("shop")
                .idempotencyKeyRetention(Duration.ofSeconds(10))
                .voidCommand(Credit.class, (credit, tx) -> {});
    }

    private final RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster = RaftCluster.simulated(
            former().build()::machine, spec -> spec.seed(1).nodes(1));
    private final ServiceClient shop = ServiceClusters.backgroundClient(cluster, "c1");

    @AfterEach
    void close() {
        cluster.close();
    }

    private void deploy(ServiceBuilder release) {
        ServiceClusters.deploy(cluster.node(1), release.build());
        cluster.advance(Duration.ofSeconds(30));
    }

    /** Returns the ids of the deliveries whose commands have succeeded. */
    private <E> List<String> refundTwice(Class<E> type, E event) {
        DurableConsumer<E> refunds = DurableConsumer.of("refunds", type);
        deploy(former().consumer(refunds).voidCommand(GiveBack.class, (give, tx) -> tx.emit(event)));
        List<String> ids = new ArrayList<>();
        shop.consume(
                        refunds,
                        delivery ->
                                shop.submit(new Credit(), delivery.id()).doOnSuccess(none -> ids.add(delivery.id())))
                .subscribe();
        cluster.drive(shop.submit(new GiveBack()).then(shop.submit(new GiveBack())))
                .block();
        cluster.advance(Duration.ofSeconds(5));
        cluster.drive(shop.stopWorkers(Duration.ZERO)).block();
        return ids;
    }

    @Test
    void idsHaveAnotherSourceSoThatNoGroupTakesThemForOldOnes() {
        cluster.drive(shop.submit(new Credit())).block();
        List<String> before = refundTwice(Refund.class, new Refund(1));
        deploy(former());
        for (String element : List.of("consumer refunds", "event Refund", "command GiveBack")) {
            cluster.drive(shop.submit(new BuiltIn.Drop(element))).block();
        }
        cluster.advance(Duration.ofMinutes(1));

        List<String> after = refundTwice(RefundDue.class, new RefundDue(1));

        assertThat(after).hasSize(2);
        assertThat(Stream.concat(before.stream(), after.stream())
                        .map(id -> Objects.requireNonNull(DeliveryKey.parse(id)).source())
                        .distinct())
                .hasSize(2);
    }
}
