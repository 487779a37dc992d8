package io.github.reactiveraft.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.session.BlockingCalls;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Blocking effects that ignore an interruption, on a real node with real threads. */
@Tag("slow")
class BlockingEffectsTest {

    record Changed(String order, String state) {}

    record Change(String state) implements Command<Void> {}

    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final DurableConsumer<Changed> COPIER =
            DurableConsumer.of("copier", Changed.class).orderedBy("order");
    private static final Service SERVICE = Service.named("shop")
            .consumer(COPIER)
            .voidCommand(Change.class, (change, tx) -> tx.emit(new Changed("o1", change.state())))
            .build();

    private final RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node;
    private final ServiceClient shop;
    private final List<String> written = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isFirst = new AtomicBoolean(true);
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private final CountDownLatch refunded = new CountDownLatch(1);
    private final Semaphore answer = new Semaphore(0);

    BlockingEffectsTest(@TempDir Path directory) {
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster", "shop",
                "node", "n1",
                "members", "n1=127.0.0.1:" + FreePorts.find(1).get(0),
                "directory", directory.toString(),
                "warm-up", "off"));
        node = Objects.requireNonNull(config.server(SERVICE.machine()).start().block(WAIT));
        shop = ServiceClient.of(node);
        shop.submit(new Change("paid"))
                .then(shop.submit(new Change("refunded")))
                .block(WAIT);
    }

    @AfterEach
    void stop() {
        answer.release();
        node.close().block(WAIT);
    }

    private Mono<Boolean> write(Delivery<Changed> delivery) {
        return DurableConsumer.blocking(() -> {
            if (isFirst.getAndSet(false)) {
                begun.countDown();
                try {
                    answer.acquire();
                } catch (InterruptedException cancelled) {
                    interrupted.countDown();
                    answer.acquireUninterruptibly();
                }
            }
            written.add(delivery.event().state());
            if (delivery.event().state().equals("refunded")) {
                refunded.countDown();
            }
            return true;
        });
    }

    private void assertNothingOvertakesTheCallFor(int seconds) throws InterruptedException {
        assertThat(interrupted.await(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(refunded.await(seconds, TimeUnit.SECONDS)).isFalse();
        answer.release();
        assertThat(refunded.await(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(written).containsExactly("paid", "paid", "refunded");
    }

    @Test
    void retryWaitsForACallThatATimeoutHasCancelled() throws InterruptedException {
        Mono<Void> timeout = Mono.<Void>fromCallable(() -> {
                    begun.await();
                    throw new TimeoutException();
                })
                .subscribeOn(Schedulers.boundedElastic());
        shop.consume(COPIER, 8, delivery -> isFirst.get() ? Mono.when(write(delivery), timeout) : write(delivery))
                .subscribe();

        assertNothingOvertakesTheCallFor(2);
    }

    @Test
    void cancelledCallKeepsItsThread() throws InterruptedException {
        // A thread for each call, because a full pool shares its busy threads. A thread is still busy for a moment
        // after its call's result has arrived.
        Scheduler pool = Schedulers.newBoundedElastic(4, 10, "calls");
        BlockingCalls calls = new BlockingCalls(() -> {}, () -> pool, Schedulers.immediate());
        Disposable hung = write(new Delivery<>("1", new Changed("o1", "paid")))
                .contextWrite(calls::enclose)
                .subscribe();
        begun.await();
        hung.dispose();

        for (int call = 0; call < 3; call++) {
            assertThat(DurableConsumer.blocking(() -> "returned")
                            .contextWrite(calls::enclose)
                            .block(Duration.ofSeconds(20)))
                    .isEqualTo("returned");
        }
        assertThat(written).isEmpty();
        pool.dispose();
    }

    @Test
    void leaseIsKeptBeyondItsTimeWhileACancelledCallRuns() throws InterruptedException {
        Disposable leaving = shop.consume(COPIER, 8, this::write).subscribe();
        assertThat(begun.await(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        shop.consume(COPIER, 8, this::write).subscribe();

        leaving.dispose();

        assertNothingOvertakesTheCallFor(12);
    }

    @Test
    void effectThatClosesItsNodeIsNotInterruptedWhenItIsCancelled() {
        CountDownLatch cancelled = new CountDownLatch(1);
        CompletableFuture<Boolean> isUndisturbed = new CompletableFuture<>();

        shop.consume(
                        COPIER,
                        delivery -> DurableConsumer.blocking(() -> {
                                    try {
                                        node.close().toFuture().get();
                                        return isUndisturbed.complete(
                                                cancelled.await(WAIT.toSeconds(), TimeUnit.SECONDS));
                                    } catch (InterruptedException disturbed) {
                                        return isUndisturbed.completeExceptionally(disturbed);
                                    }
                                })
                                .doFinally(signal -> cancelled.countDown()))
                .subscribe();

        assertThat(isUndisturbed).succeedsWithin(WAIT).isEqualTo(true);
    }
}
