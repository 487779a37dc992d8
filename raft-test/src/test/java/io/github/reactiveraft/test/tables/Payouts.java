package io.github.reactiveraft.test.tables;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.ServiceClusters;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** A service whose consumer pays customers, for the tests of workers. */
final class Payouts {

    record Charge(Optional<String> customer, int number) {}

    /** Its handler takes the given time. */
    record Order(Optional<String> customer, int number, int millis, String note) implements Command<Void> {}

    record Book(int number) implements Command<Void> {}

    static final DurableConsumer<Charge> PAYMENTS =
            DurableConsumer.of("payments", Charge.class).orderedBy("customer").emptyKeyIsOrdinary();

    final RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster;
    final ServiceClient shop;
    private int orderCount;

    /** @param start starts the cluster of the given service, with time for its handlers */
    Payouts(Function<Service, RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage>> start) {
        cluster = start.apply(Service.named("shop")
                .consumer(PAYMENTS)
                .handlerTimeout(Duration.ofMinutes(1))
                .voidCommand(Order.class, this::place)
                .voidCommand(Book.class, (book, tx) -> {})
                .build());
        shop = client("shop");
        cluster.drive(shop.submit(new Book(0))).block();
    }

    private void place(Order order, Transaction tx) {
        if (order.millis() > 0) {
            cluster.spend(Duration.ofMillis(order.millis()));
        }
        tx.emit(new Charge(order.customer(), order.number()));
    }

    ServiceClient client(String name) {
        return ServiceClusters.backgroundClient(cluster, name);
    }

    int orderCount() {
        return orderCount;
    }

    /** An empty name is that of a guest. */
    Mono<Void> order(String customer, int millis) {
        return shop.submit(new Order(Optional.of(customer).filter(name -> !name.isEmpty()), ++orderCount, millis, ""));
    }

    void orderFor(String... customers) {
        for (String customer : customers) {
            cluster.drive(order(customer, 0)).block();
        }
    }

    Mono<Long> after(long millis) {
        return Mono.delay(Duration.ofMillis(millis), cluster.scheduler());
    }

    long millis() {
        return cluster.scheduler().now(TimeUnit.MILLISECONDS);
    }

    void advance(long millis) {
        cluster.advance(Duration.ofMillis(millis));
    }

    /** Does what {@code raft failed --discard --prefix event/} does. */
    void discardAllFailed() {
        for (BuiltIn.Failed work : failed()) {
            cluster.drive(shop.submit(new BuiltIn.DiscardFailed(work.id())).onErrorComplete(Refusal.class))
                    .block();
        }
    }

    List<BuiltIn.Failed> failed() {
        return cluster.drive(shop.read(new BuiltIn.GetFailed("")))
                .blockOptional()
                .orElseThrow();
    }
}
