package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.ServiceClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class ParallelConsumerTest {

    record Charge(int customer, int number) {}

    record Order(int count, int customers) implements Command<Void> {}

    private static final DurableConsumer<Charge> PAYMENTS = DurableConsumer.of("payments", Charge.class);
    private static final Service SERVICE = Service.named("shop")
            .quota(250_000)
            .consumer(PAYMENTS)
            .voidCommand(
                    Order.class,
                    (order, tx) -> IntStream.range(0, order.count())
                            .forEach(n -> tx.emit(new Charge(n % order.customers(), n))))
            .build();

    private final RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster =
            RaftCluster.simulated(SERVICE::machine, spec -> spec.seed(1));
    private final ServiceClient shop = ServiceClusters.backgroundClient(cluster, "c1");
    private final List<Charge> charged = new ArrayList<>();
    private final List<Integer> running = new ArrayList<>();
    private int mostRunning;
    private int failingNumber = -1;

    @AfterEach
    void close() {
        cluster.close();
    }

    private Mono<?> charge(Delivery<Charge> delivery) {
        Charge charge = delivery.event();
        if (charge.number() == failingNumber) {
            return Mono.error(new IllegalStateException("The card is blocked"));
        }
        running.add(charge.number());
        mostRunning = Math.max(mostRunning, running.size());
        return Mono.delay(Duration.ofMillis(300), cluster.scheduler()).doOnNext(paid -> {
            running.remove(Integer.valueOf(charge.number()));
            charged.add(charge);
        });
    }

    private void order(int count, int customers) {
        cluster.drive(shop.submit(new Order(count, customers))).block();
    }

    private List<BuiltIn.Failed> failed() {
        return cluster.drive(shop.read(new BuiltIn.GetFailed("")))
                .blockOptional()
                .orElseThrow();
    }

    @Test
    void sixtyFourSlowEffectsGiveTwoHundredEventsASecond() {
        order(1_000, 200);

        shop.consume(PAYMENTS, 64, Charge::customer, this::charge).subscribe();
        cluster.advance(Duration.ofSeconds(5));

        assertThat(charged).hasSize(1_000).doesNotHaveDuplicates();
        assertThat(mostRunning).isEqualTo(64);
    }

    @Test
    void failingEventHoldsUpOnlyItsKey() {
        failingNumber = 0;
        order(300, 30);

        shop.consume(PAYMENTS, 8, Charge::customer, this::charge).subscribe();
        cluster.advance(Duration.ofSeconds(45));
        assertThat(charged).hasSize(290).noneMatch(charge -> charge.customer() == 0);
        assertThat(failed()).singleElement().asString().contains("event/payments@1", "blocked");

        failingNumber = -1;
        cluster.advance(Duration.ofSeconds(15));
        assertThat(charged.subList(290, charged.size()))
                .map(Charge::number)
                .hasSize(10)
                .isSorted();
        assertThat(failed()).isEmpty();
    }

    @Test
    void brokenWorkerLetsAnotherOneTry() {
        order(5, 5);
        shop.consume(PAYMENTS, 8, Charge::customer, delivery -> Mono.error(new IllegalStateException("No route")))
                .subscribe();
        cluster.advance(Duration.ofSeconds(1));

        shop.consume(PAYMENTS, 8, Charge::customer, this::charge).subscribe();
        cluster.advance(Duration.ofSeconds(40));

        assertThat(charged).hasSize(5);
    }

    @Test
    void eventWithoutAKeyHoldsUpAllAfterItUntilItIsDiscarded() {
        order(5, 5);

        shop.consume(PAYMENTS, 8, charge -> 10 / (charge.number() - 2), this::charge)
                .subscribe();
        cluster.advance(Duration.ofSeconds(5));
        assertThat(charged).hasSize(2);

        cluster.drive(shop.submit(new BuiltIn.DiscardFailed(failed().get(0).id())))
                .block();
        cluster.advance(Duration.ofSeconds(15));
        assertThat(charged).map(Charge::number).containsExactlyInAnyOrder(0, 1, 3, 4);
    }

    private Mono<?> timeOut() {
        return Mono.never().timeout(Duration.ofSeconds(2), cluster.scheduler());
    }

    @Test
    void workerWhoseEffectsTimeOutGivesUpAlsoWhileEventsKeepComing() {
        AtomicInteger keys = new AtomicInteger();
        shop.consume(PAYMENTS, 64, charge -> keys.incrementAndGet(), delivery -> timeOut())
                .subscribe();
        order(1, 1);
        cluster.advance(Duration.ofSeconds(2));
        shop.consume(PAYMENTS, 8, Charge::customer, this::charge).subscribe();

        for (int second = 0; second < 35; second++) {
            order(1, 1);
            cluster.advance(Duration.ofSeconds(1));
        }

        assertThat(charged).isNotEmpty();
    }

    @Test
    void slowFailuresLeavePlacesForOtherKeys() {
        order(60, 60);
        shop.consume(
                        PAYMENTS,
                        8,
                        Charge::customer,
                        delivery -> delivery.event().customer() == 0 ? charge(delivery) : timeOut())
                .subscribe();
        cluster.advance(Duration.ofSeconds(20));

        order(20, 1);
        cluster.advance(Duration.ofSeconds(8));

        assertThat(charged).hasSize(21);
    }

    @Test
    void effectsWithoutKeysEmitTheirNextStepsInAFullService() {
        for (int count : List.of(100, 1)) {
            StepVerifier.create(cluster.drive(Mono.defer(() -> shop.submit(new Order(count, 100)))
                            .repeat()
                            .then()))
                    .verifyError(Refusal.class);
        }
        Mono<Void> nextStep = Mono.defer(() -> shop.submit(new Order(1, 1)));
        AtomicInteger done = new AtomicInteger();

        shop.consume(
                        PAYMENTS,
                        delivery ->
                                done.get() < 5 ? nextStep.doOnSuccess(none -> done.incrementAndGet()) : Mono.empty())
                .subscribe();
        cluster.advance(Duration.ofSeconds(5));

        assertThat(cluster.drive(shop.read(new BuiltIn.GetBacklog("payments")).map(BuiltIn.Backlog::waiting))
                        .block())
                .isZero();
    }

    @Test
    void keyThatDoesNotCompareByValueIsRefused() {
        order(5, 1);

        shop.consume(PAYMENTS, 8, charge -> List.of(new int[] {charge.customer()}), this::charge)
                .subscribe();
        cluster.advance(Duration.ofSeconds(5));

        assertThat(charged).isEmpty();
        assertThat(failed()).singleElement().asString().contains("order would be lost");
    }
}
