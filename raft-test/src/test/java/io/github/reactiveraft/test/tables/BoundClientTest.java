package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.ServiceClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.util.retry.Retry;

class BoundClientTest {

    record Pay(int amount) implements Command<Integer> {}

    private static final Table<Integer, Integer> PAID = Table.of("paid", Integer.class, Integer.class);
    private static final Service SERVICE = Service.named("bank")
            .table(PAID)
            .command(Pay.class, (pay, tx) -> tx.put(PAID, 0, tx.get(PAID, 0).orElse(0) + pay.amount()))
            .build();

    private static Mono<Void> payAll(ServiceClient once, Integer... amounts) {
        return Flux.just(amounts)
                .flatMap(amount -> once.submit(new Pay(amount)))
                .then();
    }

    @Seeds(1)
    void repetitionInAnotherOrderIsRefusedUnlessItsPartsHaveNames(RaftClusters clusters) {
        ServiceClient bank = ServiceClusters.backgroundClient(clusters.simulated(SERVICE::machine), "c1");
        payAll(bank.withIdempotencyKey("k"), 1).block();

        StepVerifier.create(payAll(bank.withIdempotencyKey("k"), 10, 1)).verifyError(Refusal.class);
        for (List<Integer> order : List.of(List.of(100, 1_000), List.of(1_000, 100))) {
            ServiceClient once = bank.withIdempotencyKey("k");
            Flux.fromIterable(order)
                    .flatMap(amount -> payAll(once.named("part " + amount), amount))
                    .blockLast();
        }

        assertThat(bank.submit(new Pay(0)).block()).isEqualTo(1_101);
    }

    @Seeds(1)
    void secondSubscriberOfACommandWithoutAnOutcomeIsNotToldThatItWasNotSent(RaftClusters clusters) {
        var cluster = clusters.simulated(SERVICE::machine);
        ServiceClient bank = ServiceClusters.backgroundClient(cluster, "c1");
        bank.submit(new Pay(0)).block();
        Mono<Integer> paid = bank.withIdempotencyKey("k").submit(new Pay(1));
        List<Throwable> failures = new ArrayList<>();
        long before = cluster.leader().status().orElseThrow().lastIndex();

        paid.subscribe(total -> {}, failures::add);
        paid.subscribe(total -> {}, failures::add);
        while (cluster.leader().status().orElseThrow().lastIndex() == before) {
            cluster.advance(Duration.ofNanos(10_000));
        }
        cluster.nodes().forEach(cluster::crash);
        cluster.advance(Duration.ofMinutes(1));

        assertThat(failures).hasSize(2).hasOnlyElementsOfType(RaftException.OutcomeUnknown.class);
    }

    @Seeds(3)
    void requestsThatAreGivenUpAndRepeatedRunOnceUnderFaults(RaftClusters clusters) {
        var cluster = clusters.simulated(SERVICE::machine);
        ServiceClient bank = ServiceClusters.backgroundClient(cluster, "c1");
        Flux<Void> requests = Flux.range(0, 40)
                .delayElements(Duration.ofMillis(400), cluster.scheduler())
                .flatMap(n -> Mono.defer(() -> payAll(bank.withIdempotencyKey("k" + n), 1, 1, 10))
                        .timeout(Duration.ofMillis(500), cluster.scheduler())
                        .retryWhen(Retry.fixedDelay(100, Duration.ofMillis(300)).scheduler(cluster.scheduler())));

        cluster.drive(Mono.when(requests, cluster.chaos(Duration.ofSeconds(15))))
                .block();

        assertThat(bank.submit(new Pay(0)).block()).isEqualTo(480);
    }
}
