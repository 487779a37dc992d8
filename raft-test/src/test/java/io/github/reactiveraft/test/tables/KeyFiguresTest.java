package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.RaftCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Sinks;

/** The figures from which an erasure tells what a service keeps beside its visible rows. */
class KeyFiguresTest {

    private static final Duration RETENTION = Duration.ofMinutes(1);
    private static final String PINNED = "copies pinned-key-bytes";
    private static final String EXPIRED = "copies expired-rows";
    private static final String RETAINED = "copies key-bytes";
    private static final DurableConsumer<Ordered> MAILER = DurableConsumer.of("mailer", Ordered.class);

    private static final Table<Integer, String> OFFERS = Table.of("offers", Integer.class, String.class);

    record Order() implements Command<Void> {}

    record Ordered() {}

    record Confirm() implements Command<String> {}

    record Fill() implements Command<Void> {}

    private final Service service = Service.named("shop")
            .idempotencyKeyRetention(RETENTION)
            .consumer(MAILER)
            .table(OFFERS)
            .voidCommand(
                    Fill.class,
                    (fill, tx) -> IntStream.range(0, 5_000).forEach(key -> tx.put(OFFERS, key, "", RETENTION)))
            .voidCommand(Order.class, (order, tx) -> tx.emit(new Ordered()))
            .command(Confirm.class, (confirm, tx) -> "an address")
            .build();
    private final List<StateMachine<?, ?, ?>> machines = new ArrayList<>();
    private final RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster = RaftCluster.simulated(() -> {
        var machine = service.machine();
        machines.add(machine);
        return machine;
    });

    @Test
    void keyOfAnEventIsToldApartForAsLongAsItOutlastsTheRetention() {
        ServiceClient client = ServiceClient.of(cluster.backgroundClient("worker"), cluster.scheduler());
        Sinks.Empty<Void> effectEnds = Sinks.empty();
        Disposable worker = client.consume(
                        MAILER,
                        delivery -> client.submit(new Confirm(), delivery.id()).then(effectEnds.asMono()))
                .subscribe();
        cluster.advance(Duration.ofSeconds(5));
        cluster.drive(client.submit(new Order())).block();

        cluster.advance(RETENTION.multipliedBy(2));
        assertThat(most(PINNED)).isPositive();
        assertThat(most(RETAINED)).isZero();

        effectEnds.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        cluster.advance(RETENTION.dividedBy(2));
        assertThat(most(PINNED)).isZero();
        assertThat(most(RETAINED)).isPositive();

        cluster.advance(RETENTION);
        assertThat(most(PINNED) + most(RETAINED)).isZero();
        worker.dispose();
    }

    @Test
    void expiredRowsAreToldUntilTheLastPortionIsDeleted() {
        ServiceClient client = ServiceClient.of(cluster.backgroundClient("seller"), cluster.scheduler());
        cluster.drive(client.submit(new Fill())).block();
        assertThat(most(EXPIRED)).isZero();

        cluster.advance(RETENTION.minusSeconds(1));
        for (int millis = 0; millis < 3_000 && most(EXPIRED) == 0; millis++) {
            cluster.advance(Duration.ofMillis(1));
        }
        assertThat(most(EXPIRED)).isPositive();
        assertThat(most("bytes table offers")).isPositive();

        cluster.advance(RETENTION);
        assertThat(most(EXPIRED) + most("bytes table offers")).isZero();
    }

    /** A key's row has the start of its retention where other rows have their expiry. */
    @Test
    void retainedKeyIsNoExpiredRow() {
        ServiceClient client = ServiceClient.of(cluster.backgroundClient("buyer"), cluster.scheduler());
        cluster.drive(client.submit(new Confirm(), "key")).block();
        cluster.advance(Duration.ofSeconds(1));
        cluster.drive(client.submit(new Fill())).block();

        assertThat(most(RETAINED)).isPositive();
        assertThat(most(EXPIRED)).isZero();
    }

    private long most(String figure) {
        return machines.stream()
                .mapToLong(machine -> machine.figures().getOrDefault(figure, 0L))
                .max()
                .orElseThrow();
    }
}
