package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A wait passes whole, or the test fails with the remedy. */
@Tag("slow")
class LongWaitTest {

    record Hold() implements Command<String> {}

    record IsHeld() implements Query<Boolean> {}

    private static final Duration LATER = Duration.ofMinutes(10);
    private static final Table<Integer, String> HOLDS = Table.of("holds", Integer.class, String.class);
    private static final Service SERVICE = Service.named("holds")
            .table(HOLDS)
            .command(Hold.class, (hold, tx) -> tx.put(HOLDS, 1, "held", Duration.ofMinutes(5)))
            .query(IsHeld.class, (query, view) -> view.get(HOLDS, 1).isPresent())
            .build();

    private final RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster =
            RaftCluster.simulated(SERVICE::machine);
    private final ServiceClient driving = ServiceClusters.client(cluster, "c1");
    private final ServiceClient background = ServiceClusters.backgroundClient(cluster, "c2");

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void rowExpiresDuringTheDelayOfAnOperator() {
        for (ServiceClient client : List.of(driving, background)) {
            StepVerifier.withVirtualTime(() ->
                            client.submit(new Hold()).then(Mono.delay(LATER)).then(client.read(new IsHeld())))
                    .thenAwait(LATER.plusMinutes(1))
                    .expectNext(false)
                    .verifyComplete();
        }
    }

    @Test
    void rowExpiresDuringAWaitThatDoesNotUseTheCluster() {
        driving.submit(new Hold()).block();

        StepVerifier.withVirtualTime(() -> Mono.delay(LATER).then())
                .thenAwait(LATER)
                .verifyComplete();

        assertThat(background.read(new IsHeld()).block()).isFalse();
    }

    @Test
    void lateEventOfAHotPublisherIsNoticed() {
        driving.submit(new Hold()).block();
        Flux<?> expired = background
                .follow(HOLDS, Range.all())
                .filter(update -> update.kind() == Update.Kind.REMOVE)
                .publish()
                .autoConnect(0);

        StepVerifier silence = StepVerifier.withVirtualTime(() -> expired)
                .expectSubscription()
                .expectNoEvent(LATER)
                .thenCancel();

        assertThatThrownBy(silence::verify).hasMessageContaining("expected no event");
    }

    @Test
    void rowExpiresDuringADelayOfAYear() {
        Duration year = Duration.ofDays(365);
        StepVerifier.withVirtualTime(
                        () -> driving.submit(new Hold()).delayElement(year).then(driving.read(new IsHeld())))
                .thenAwait(year.plusDays(1))
                .expectNext(false)
                .verifyComplete();
    }

    @Test
    void monthWithoutIdleTimeFailsWithTheRemedy() {
        Flux.interval(Duration.ofMillis(10), cluster.scheduler()).subscribe();

        assertThatThrownBy(() -> cluster.skip(Duration.ofDays(30))).hasMessageContaining("call skip(..)");
        assertThat(cluster.elapsed()).isLessThan(Duration.ofHours(1));
    }

    @Test
    void hoursOfAWaitCountForTheTimersOfNodes() {
        Duration wait = Duration.ofMinutes(61);
        Scheduler ofNodes = cluster.run.simulation().scheduler();

        cluster.advance(wait);
        assertThat(ofNodes.now(TimeUnit.MINUTES)).isEqualTo(61);
        StepVerifier.withVirtualTime(() -> Mono.delay(wait).then(driving.read(new IsHeld())))
                .thenAwait(wait)
                .expectNext(false)
                .verifyComplete();

        assertThat(ofNodes.now(TimeUnit.MINUTES)).isEqualTo(122);
    }

    @Test
    void waitForAFutureFailsWithTheRemedy() {
        assertThatThrownBy(background.submit(new Hold()).toFuture()::join).hasMessageContaining("cluster.drive");
    }

    @Test
    void timeAfterTheResultAndTimeThatAStepAdvancesCount() {
        StepVerifier.withVirtualTime(() -> driving.submit(new Hold()))
                .expectNext("held")
                .thenAwait(LATER)
                .verifyComplete();
        assertThat(driving.read(new IsHeld()).block()).isFalse();

        driving.submit(new Hold()).block();
        StepVerifier.withVirtualTime(() -> Mono.delay(LATER).then(driving.read(new IsHeld())))
                .then(() -> VirtualTimeScheduler.get().advanceTimeBy(LATER))
                .expectNext(false)
                .verifyComplete();
    }
}
