package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;
import reactor.util.context.Context;

/** Blocking calls on real threads. */
@Timeout(60)
class EffectThreadsTest {

    record Order(int customer) {}

    private static final DurableConsumer<Order> MAILER =
            DurableConsumer.of("mailer", Order.class).orderedBy("customer");

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ScriptedGroup group = new ScriptedGroup();
    private final ServiceClient client = ServiceClient.of(group, time);
    private final Semaphore begun = new Semaphore(0);
    private final CountDownLatch answer = new CountDownLatch(1);

    @AfterEach
    void restore() {
        answer.countDown();
        DurableConsumer.limitBlockingThreads(2_048);
    }

    private void consume(int eventCount, Function<Delivery<Order>, Mono<?>> effect) {
        List<BuiltIn.Waiting> events = IntStream.rangeClosed(1, eventCount)
                .mapToObj(n -> new BuiltIn.Waiting(n, 1, 1, "{\"customer\":" + n + "}"))
                .toList();
        group.inTurn(BuiltIn.GetBacklog.class, Mono.just(new BuiltIn.Backlog("event/Order", 1, 1, false, true, false)));
        group.inTurn(BuiltIn.Claim.class, Mono.just(new BuiltIn.Batch(1, events)));
        group.inTurn(BuiltIn.Settle.class, Mono.just(new BuiltIn.Batch(1, List.of())));
        client.consume(MAILER, 1_000, effect).subscribe();
    }

    private Mono<?> call() {
        return DurableConsumer.blocking(() -> {
            begun.release();
            answer.await();
            return true;
        });
    }

    /** Returns the release. */
    private BuiltIn.Settle stopAndAnswer() {
        CompletableFuture<Void> stopped =
                client.stopWorkers(Duration.ofMinutes(1)).toFuture();
        answer.countDown();
        stopped.join();
        List<BuiltIn.Settle> sent = group.received(BuiltIn.Settle.class);
        return sent.get(sent.size() - 1);
    }

    @Test
    void allCallsOfTheConcurrencyRunAtOnce() throws InterruptedException {
        consume(300, delivery -> call());

        begun.acquire(300);

        assertThat(stopAndAnswer().done()).hasSize(300);
    }

    @Test
    void callsThatWaitForAThreadNeitherStartNorSucceedAfterAStop() throws InterruptedException {
        DurableConsumer.limitBlockingThreads(2);
        consume(5, delivery -> call().then(call()).onErrorComplete());
        begun.acquire(2);

        BuiltIn.Settle last = stopAndAnswer();

        assertThat(begun.availablePermits())
                .as("the second calls of the two that ran")
                .isEqualTo(2);
        assertThat(last.done()).containsExactlyInAnyOrder(1L, 2L);
        assertThat(last.release()).isTrue();
    }

    /** Otherwise an operator would discard them with the calls that hang. */
    @Test
    void effectsThatWaitForAThreadAreListedAsWaiting() throws InterruptedException {
        DurableConsumer.limitBlockingThreads(2);
        group.on(BuiltIn.Report.class, report -> Mono.empty());
        consume(5, delivery -> call());
        begun.acquire(2);

        time.advanceTimeBy(Duration.ofSeconds(61));

        assertThat(group.received(BuiltIn.Report.class))
                .filteredOn(report -> report.cause().startsWith(BuiltIn.Failed.WAITS))
                .extracting(BuiltIn.Report::number)
                .containsExactlyInAnyOrder(3L, 4L, 5L);
        assertThat(stopAndAnswer().done()).containsExactlyInAnyOrder(1L, 2L);
    }

    @Test
    void effectThatHasWaitedForSomethingElseStillGetsItsThreadAfterAStop() throws InterruptedException {
        DurableConsumer.limitBlockingThreads(2);
        consume(5, delivery -> Mono.delay(Duration.ofMillis(1), time).then(call()));
        time.advanceTimeBy(Duration.ofMillis(1));
        begun.acquire(2);

        assertThat(stopAndAnswer().done()).hasSize(5);
    }

    /** Threads are used again, so there are more calls than any other test leaves idle threads. */
    @Test
    void newThreadHasTheClassLoaderOfTheApplication() throws InterruptedException {
        List<ClassLoader> seen = new CopyOnWriteArrayList<>();
        ClassLoader former = Thread.currentThread().getContextClassLoader();
        ClassLoader application = new ClassLoader(former) {};
        Thread.currentThread().setContextClassLoader(application);
        try {
            consume(
                    400,
                    delivery -> DurableConsumer.blocking(() -> {
                        seen.add(Thread.currentThread().getContextClassLoader());
                        begun.release();
                        answer.await();
                        return true;
                    }));
        } finally {
            Thread.currentThread().setContextClassLoader(former);
        }
        begun.acquire(400);
        stopAndAnswer();

        assertThat(seen).contains(application);
    }

    @Test
    void commandsOutsideTheChainStillBelongToTheEffect() throws Exception {
        List<Boolean> owned = new CopyOnWriteArrayList<>();
        Callable<Boolean> ask = () -> owned.add(RunningEffects.ownsCommand(Context.empty(), Optional.empty()));
        consume(1, delivery -> DurableConsumer.blocking(ask).then(call()));
        begun.acquire();

        ask.call();
        stopAndAnswer();

        assertThat(owned).containsExactly(true, false);
    }
}
