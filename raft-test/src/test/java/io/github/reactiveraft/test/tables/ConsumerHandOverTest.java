package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.ServiceClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A lease passes on only when its effects have returned, or when it has expired. */
class ConsumerHandOverTest {

    record Changed(String order, String state) {}

    record Change(String state) implements Command<Void> {}

    private static final DurableConsumer<Changed> COPIER = DurableConsumer.of("copier", Changed.class);
    private static final Service SERVICE = Service.named("shop")
            .consumer(COPIER)
            .voidCommand(Change.class, (change, tx) -> tx.emit(new Changed("o1", change.state())))
            .build();

    private final RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster =
            RaftCluster.simulated(SERVICE::machine, spec -> spec.seed(1));
    private final ServiceClient shop = ServiceClusters.backgroundClient(cluster, "c1");
    private final List<String> written = new ArrayList<>();

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Like a database, it does not notice a cancellation. */
    private Mono<?> write(Delivery<Changed> delivery, int seconds) {
        return Mono.delay(Duration.ofSeconds(seconds), cluster.scheduler())
                .doOnNext(due -> written.add(delivery.event().state()))
                .cache();
    }

    private Disposable work(boolean isParallel, int seconds) {
        return (isParallel
                        ? shop.consume(COPIER.orderedBy("order"), 8, delivery -> write(delivery, seconds))
                        : shop.consume(COPIER, delivery -> write(delivery, seconds)))
                .subscribe();
    }

    private void handOverDuringEffect(boolean isParallel, int seconds) {
        cluster.drive(shop.submit(new Change("paid")).then(shop.submit(new Change("refunded"))))
                .block();
        Disposable leaving = work(isParallel, seconds);
        cluster.advance(Duration.ofMillis(500));
        work(isParallel, 0);
        leaving.dispose();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nextWorkerBeginsWhenTheRunningEffectHasReturned(boolean isParallel) {
        handOverDuringEffect(isParallel, 4);

        CompletableFuture<Void> handedOver = shop.awaitHandOver().toFuture();
        cluster.advance(Duration.ofSeconds(3));
        assertThat(handedOver).isNotDone();
        cluster.advance(Duration.ofSeconds(2));

        assertThat(handedOver).isCompleted();
        assertThat(written).containsExactly("paid", "paid", "refunded");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaseExpiresIfAnEffectHadToBeCancelled(boolean isParallel) {
        handOverDuringEffect(isParallel, 14);

        cluster.advance(Duration.ofSeconds(17));

        assertThat(written).containsExactly("paid", "paid", "refunded");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fatalErrorOfABlockingCallFailsTheAttempt(boolean isParallel) {
        cluster.drive(shop.submit(new Change("paid"))).block();

        shop.consume(
                        isParallel ? COPIER.orderedBy("order") : COPIER,
                        delivery -> DurableConsumer.blocking(() -> {
                            if (written.add("tried") && written.size() == 1) {
                                throw new NoClassDefFoundError("Driver");
                            }
                            return true;
                        }))
                .subscribe();
        cluster.advance(Duration.ofSeconds(2));

        assertThat(written).hasSize(2);
    }

    @Test
    void blockingCallNeedsAnEffect() {
        StepVerifier.create(DurableConsumer.blocking(() -> written.add("paid")))
                .verifyError(IllegalStateException.class);
        assertThat(written).isEmpty();
    }

    @Test
    void blockingCallOfASimulatedWorkerRunsInTheSimulation() {
        cluster.drive(shop.submit(new Change("paid"))).block();
        Thread own = Thread.currentThread();

        shop.consume(
                        COPIER,
                        delivery ->
                                DurableConsumer.blocking(() -> written.add("" + own.equals(Thread.currentThread()))))
                .subscribe();
        cluster.advance(Duration.ofSeconds(1));

        assertThat(written).containsExactly("true");
    }
}
