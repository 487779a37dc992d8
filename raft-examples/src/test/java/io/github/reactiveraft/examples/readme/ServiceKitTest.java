package io.github.reactiveraft.examples.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.ServiceClusters;
import io.github.reactiveraft.test.ServiceTester;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

/** The manual's examples for testing a service. */
class ServiceKitTest {

    record Hold(int seat, String customer) implements Command<String> {}

    private static final Table<Integer, String> SEATS = Table.of("seats", Integer.class, String.class);
    private static final Service SERVICE = service().build();
    private static final Service NEXT_RELEASE = service()
            .migration("titles", SEATS, (row, tx) -> tx.update(SEATS, row.key(), name -> "Dr. " + name))
            .build();

    private static ServiceBuilder service() {
        return Service.named("seats").table(SEATS).command(Hold.class, (hold, tx) -> {
            if (tx.get(SEATS, hold.seat()).isPresent()) {
                throw new Refusal("The seat is taken");
            }
            return tx.put(SEATS, hold.seat(), hold.customer(), Duration.ofMinutes(10));
        });
    }

    @Test
    void holdExpires() {
        // snippet: service-tester
        ServiceTester seats = ServiceTester.of(SERVICE);
        seats.submit(new Hold(1, "Ann"));
        assertThatThrownBy(() -> seats.submit(new Hold(1, "Bob"))).isInstanceOf(Refusal.class);

        seats.advance(Duration.ofMinutes(10));
        assertThat(seats.rows(SEATS)).isEmpty();
        // end
    }

    @Seeds(1)
    void holdSurvivesARollingUpgrade(RaftClusters clusters) {
        // snippet: service-releases
        var cluster = clusters.simulated(SERVICE::machine);
        ServiceClient seats = ServiceClusters.client(cluster, "c1");

        for (int number = 1; number <= 3; number++) {
            ServiceClusters.deploy(cluster.node(number), NEXT_RELEASE);
            StepVerifier.create(seats.submit(new Hold(number, "Ann")))
                    .expectNext("Ann")
                    .verifyComplete();
        }
        cluster.advance(Duration.ofSeconds(5));
        StepVerifier.create(seats.submit(new Hold(1, "Bob"))).verifyError(Refusal.class);
        // end
    }
}
