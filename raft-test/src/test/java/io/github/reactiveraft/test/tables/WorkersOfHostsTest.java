package io.github.reactiveraft.test.tables;

import static io.github.reactiveraft.test.tables.Payouts.PAYMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.tables.Payouts.Book;
import io.github.reactiveraft.test.tables.Payouts.Charge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** The close of a host waits for the handovers of the workers that use its groups. */
class WorkersOfHostsTest {

    private final Service service = Service.named("shop")
            .consumer(PAYMENTS)
            .voidCommand(Book.class, (book, tx) -> tx.emit(new Charge(Optional.of("ann"), book.number())))
            .build();
    private final HostCluster hosts = HostCluster.simulated(Map.of("shop", service::machineFor), spec -> spec.seed(1));
    private final List<String> paidBy = new ArrayList<>();

    private ServiceClient shopOf(HostClient client) {
        return ServiceClient.of(client.group("shop", ServiceMessage.codecs()), hosts.scheduler());
    }

    private void work(HostClient client, String name, int seconds) {
        shopOf(client)
                .consume(
                        PAYMENTS,
                        delivery -> Mono.delay(Duration.ofSeconds(seconds), hosts.scheduler())
                                .doOnNext(due -> paidBy.add(name)))
                .subscribe();
    }

    @Test
    void nextWorkerNeedNotWaitForTheLeaseToExpire() {
        hosts.createGroup(service.groupSpec()).block();
        hosts.drive(shopOf(hosts.backgroundClient()).submit(new Book(1))).block();
        HostClient leaving = hosts.host("h3").orElseThrow();
        work(leaving, "leaving", 3);
        hosts.advance(Duration.ofSeconds(1));
        work(hosts.backgroundClient(), "next", 0);

        hosts.drive(leaving.close()).block();
        hosts.advance(Duration.ofSeconds(2));

        assertThat(paidBy).containsExactly("leaving", "next");
    }
}
