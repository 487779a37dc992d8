package io.github.reactiveraft.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

/** Handlers and effects that never return, on a real node with its real threads. */
@Tag("slow")
class FailingHandlersTest {

    record Add(long amount) implements Command<Long> {}

    /** @param id tells commands apart */
    record Loop(int id) implements Command<Void> {}

    record Wait(int id) implements Command<Void> {}

    record Plan(int count) implements Command<Void> {}

    record Checked(boolean isEndless) implements Command<Void> {}

    record Total(boolean isEndless) implements Query<Long> {}

    record Added(long amount) {}

    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final Table<String, Long> TOTALS = Table.of("totals", String.class, Long.class);
    private static final DurableConsumer<Added> MAILER = DurableConsumer.of("mailer", Added.class);

    private final Semaphore release = new Semaphore(0);
    private final AtomicInteger loopCount = new AtomicInteger();
    private final CountDownLatch interrupted = new CountDownLatch(3);

    private final Service service = Service.named("totals")
            .table(TOTALS)
            .consumer(MAILER)
            .quota(64 << 10)
            .handlerTimeout(Duration.ofSeconds(1))
            .command(Add.class, (add, tx) -> {
                tx.emit(new Added(add.amount()));
                return tx.put(TOTALS, "t", tx.get(TOTALS, "t").orElse(0L) + add.amount());
            })
            .voidCommand(Loop.class, (loop, tx) -> {
                loopCount.incrementAndGet();
                tx.put(TOTALS, "t", -1L);
                release.acquireUninterruptibly();
                tx.put(TOTALS, "t", tx.get(TOTALS, "other").orElse(-2L));
            })
            .voidCommand(Wait.class, (wait, tx) -> awaitInterruption())
            .voidCommand(
                    Plan.class,
                    (plan, tx) -> IntStream.range(0, plan.count())
                            .forEach(id -> tx.schedule("t" + id, Duration.ZERO, new Wait(id))))
            .voidCommand(Checked.class, (checked, tx) -> {})
            .validate(Checked.class, checked -> hangIf(checked.isEndless()))
            .query(Total.class, (total, view) -> {
                hangIf(total.isEndless());
                return view.get(TOTALS, "t").orElse(0L);
            })
            .build();

    @TempDir
    private Path directory;

    private @Nullable RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node;

    private void hangIf(boolean isEndless) {
        if (isEndless) {
            loopCount.incrementAndGet();
            release.acquireUninterruptibly();
        }
    }

    private void awaitInterruption() {
        loopCount.incrementAndGet();
        try {
            release.acquire();
        } catch (InterruptedException expected) {
            interrupted.countDown();
        }
    }

    private ServiceClient start(String store) {
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster",
                "totals",
                "node",
                "n1",
                "members",
                "n1=127.0.0.1:" + FreePorts.find(1).get(0),
                "directory",
                directory.toString(),
                "store",
                store,
                "timeout",
                "1m",
                "warm-up",
                "off"));
        node = Objects.requireNonNull(config.server(service.machine()).start().block(WAIT));
        return ServiceClient.of(node);
    }

    @AfterEach
    void stop() {
        Objects.requireNonNull(node).close().block(WAIT);
        release.release(Integer.MAX_VALUE);
    }

    private static void assertFails(Mono<?> call, String why) {
        StepVerifier.create(call)
                .expectErrorSatisfies(failure ->
                        assertThat(failure).isInstanceOf(HandlerException.class).hasMessageContaining(why))
                .verify(WAIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"heap", "rocksdb"})
    void endlessHandlerFailsAlone(String store) {
        ServiceClient client = start(store);
        client.submit(new Add(1)).block(WAIT);

        StepVerifier.create(Flux.mergeSequential(
                        client.submit(new Add(1)),
                        client.submit(new Loop(1)).cast(Long.class).onErrorReturn(HandlerException.class, 0L),
                        client.submit(new Add(1))))
                .expectNext(2L, 0L, 3L)
                .expectComplete()
                .verify(WAIT);
        assertFails(client.submit(new Loop(1)), "an overdue run with the same input");
        assertThat(loopCount).as("a repetition takes no second thread").hasValue(1);
        assertThat(Objects.requireNonNull(node).health().isLive()).isTrue();

        assertFails(client.submit(new Loop(2)), "has not ended within its handlerTimeout of 1000 ms");
        assertFails(client.submit(new Loop(3)), "is not run any more");
        assertThat(loopCount).hasValue(2);
        assertThat(node.health().isLive()).isFalse();
        assertThat(client.submit(new Add(1)).block(WAIT)).isEqualTo(4);
    }

    @Test
    void fullQuotaDoesNotHideThatTheNodeNeedsARestart() {
        ServiceClient client = start("heap");
        StepVerifier.create(Flux.range(0, 10_000)
                        .concatMap(i -> client.submit(new Add(1)))
                        .then())
                .expectError(Refusal.class)
                .verify(WAIT);
        assertThat(Objects.requireNonNull(node).health().reason()).contains("quota");

        assertFails(client.submit(new Loop(1)), "handlerTimeout");
        assertFails(client.submit(new Loop(2)), "handlerTimeout");

        assertThat(node.health().isLive()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"heap", "rocksdb"})
    void endlessQueryFailsAlone(String store) {
        ServiceClient client = start(store);
        client.submit(new Add(1)).block(WAIT);

        StepVerifier.create(Flux.mergeSequential(
                        client.read(new Total(false)),
                        client.read(new Total(true)).onErrorReturn(HandlerException.class, 0L),
                        client.read(new Total(false))))
                .expectNext(1L, 0L, 1L)
                .expectComplete()
                .verify(WAIT);

        assertFails(client.read(new Total(true)), "an overdue run with the same input");
        assertThat(loopCount).hasValue(1);
        assertThat(client.submit(new Add(1)).block(WAIT)).isEqualTo(2);
    }

    @Test
    void endlessValidatorRejectsOnlyItsCommand() {
        ServiceClient client = start("heap");

        StepVerifier.create(client.submit(new Checked(true)))
                .expectErrorSatisfies(failure -> assertThat(failure)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContaining("handlerTimeout"))
                .verify(WAIT);

        StepVerifier.create(client.submit(new Checked(false))).expectComplete().verify(WAIT);
    }

    @Test
    void overdueTimersAreInterruptedOnceAndListed() throws InterruptedException {
        ServiceClient client = start("heap");

        client.submit(new Plan(3)).block(WAIT);

        assertThat(interrupted.await(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(client.submit(new Add(1)).block(WAIT)).isEqualTo(1);
        assertThat(client.read(new BuiltIn.GetFailed("")).block(WAIT))
                .hasSize(3)
                .allMatch(failed -> failed.cause().contains("handlerTimeout"));
        assertThat(loopCount).hasValue(3);
    }

    @Test
    void effectIsTriedAgainAfterAnErrorThatReactorDoesNotSignal() {
        ServiceClient client = start("heap");
        client.submit(new Add(7)).block(WAIT);
        AtomicBoolean hasThrown = new AtomicBoolean();
        Sinks.One<Added> sent = Sinks.one();
        Scheduler mail = Schedulers.newSingle("mail");

        Mono<Void> worker = client.consume(
                MAILER,
                delivery -> Mono.fromRunnable(() -> {
                            if (!hasThrown.getAndSet(true)) {
                                throw new NoClassDefFoundError("a class of the mail library");
                            }
                            sent.tryEmitValue(delivery.event()).orThrow();
                        })
                        .subscribeOn(mail));

        StepVerifier.create(Flux.<Object>merge(worker, sent.asMono()).next().doFinally(signal -> mail.dispose()))
                .expectNext(new Added(7))
                .expectComplete()
                .verify(WAIT);
    }
}
