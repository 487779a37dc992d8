package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftClient;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Code under test that blocks, or moves to another thread. */
class ThreadsOfTheTestTest {

    private final RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(Sum::new);
    private final RaftClient<Long, String, Long> client = cluster.backgroundClient("application");

    @Test
    void blockingMovesTimeUntilTheResult() {
        assertThat(client.submit(2L).map(sum -> sum * 10).block()).isEqualTo(20);
        assertThat(client.submit(1L).blockOptional()).contains(3L);
        assertThat(Flux.just(1L, 1L).concatMap(client::submit).blockLast()).isEqualTo(5);
        assertThat(cluster.drive(Mono.fromCallable(() -> client.submit(1L).block()))
                        .block())
                .isEqualTo(6);
        assertThat(cluster.submit(1L).block()).isEqualTo(7);
    }

    @Test
    void otherSubscribersAndRealWorkMoveNoTime() {
        CompletableFuture<Long> later = client.submit(1L).toFuture();

        assertThat(Mono.delay(Duration.ofMillis(1)).block()).isZero();

        assertThat(later).isNotDone();
        assertThat(cluster.elapsed()).isZero();
    }

    @Test
    void blockingEndsAtTheLimit() {
        assertThatThrownBy(() -> client.submit(1L).then(Mono.never()).block()).hasMessageContaining("still blocks");
    }

    @Test
    void blockingInACallbackIsRefused() {
        assertThatThrownBy(() ->
                        client.submit(1L).map(sum -> client.submit(1L).block()).block())
                .hasMessageContaining("blocks inside a callback");
    }

    @RepeatedTest(5)
    void publishOnIsNamed() {
        Mono<Long> chain =
                client.submit(1L).publishOn(Schedulers.boundedElastic()).then(client.submit(2L));

        assertThatThrownBy(() -> cluster.drive(chain).block()).hasMessageContainingAll("thread", "publishOn");
    }

    @RepeatedTest(5)
    void publishOnIsNamedToWhoBlocks() {
        Mono<Long> chain =
                client.submit(1L).publishOn(Schedulers.boundedElastic()).then(client.submit(2L));

        assertThatThrownBy(chain::block).hasMessageContainingAll("thread", "publishOn");
    }

    @Test
    void realWorkAfterADrivenCallMovesNoTime() {
        AtomicReference<Duration> answeredAt = new AtomicReference<>();

        Mono<Long> chain = cluster.drive(client.submit(1L))
                .doOnNext(sum -> answeredAt.set(cluster.elapsed()))
                .delayElement(Duration.ofMillis(50));

        assertThat(chain.block()).isOne();
        assertThat(answeredAt).hasValue(cluster.elapsed());
    }

    @Test
    void drivenAndOtherCallsCanBeMixed() {
        assertThat(cluster.submit(1L).then(client.submit(1L)).block()).isEqualTo(2);
        assertThat(cluster.submit(1L).flatMap(sum -> client.submit(1L)).block()).isEqualTo(4);
        assertThat(Mono.zip(client.submit(1L), cluster.awaitLeader()).block()).isNotNull();
    }

    @Test
    void refusedCallOfAnotherThreadFailsNothingElse() {
        assertThatThrownBy(() -> CompletableFuture.runAsync(
                                () -> cluster.scheduler().schedule(() -> {}))
                        .join())
                .hasMessageContaining("reaches into the simulation");

        assertThat(cluster.submit(1L).block()).isOne();
        assertThat(client.submit(1L).block()).isEqualTo(2);
        assertThatThrownBy(() ->
                        cluster.drive(Mono.error(new ArithmeticException())).block())
                .isInstanceOf(ArithmeticException.class);
        cluster.check();
        assertThat(cluster.lastLogLines()).contains("reaches into the simulation");
    }
}
