package io.github.reactiveraft.core.runtime;

import static io.github.reactiveraft.core.runtime.Words.N1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.RaftStorage;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

/** A state machine that blocks, on the real threads of a single node. */
@Tag("slow")
class BlockingThreadsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long SLOW = 100;
    private static final RaftSettings SETTINGS = RaftSettings.of(spec -> spec.cluster("test")
            .node("n1")
            .members("n1")
            .timing(Duration.ofMillis(5), Duration.ofMillis(20), Duration.ofMillis(40)));

    private final HookedStorage storage = new HookedStorage();
    private final Set<String> calls = new ConcurrentSkipListSet<>();
    private final Semaphore entered = new Semaphore(0);
    private final CountDownLatch released = new CountDownLatch(1);
    private final List<RaftNode<Long, Long, Long>> nodes = new ArrayList<>();

    @AfterEach
    void closeNodes() {
        released.countDown();
        nodes.forEach(node -> node.close().block(LIMIT));
    }

    private RaftNode<Long, Long, Long> start(Adder machine) {
        return start(machine, storage);
    }

    private RaftNode<Long, Long, Long> start(Adder machine, LogStorage log) {
        return start(server(machine, log));
    }

    private static RaftServer<Long, Long, Long> server(Adder machine, LogStorage log) {
        return RaftServer.of(machine, SETTINGS)
                .transport(new Wires().transport(N1))
                .storage(log)
                .warmUp(false);
    }

    private RaftNode<Long, Long, Long> start(RaftServer<Long, Long, Long> server) {
        RaftNode<Long, Long, Long> node = server.start().blockOptional(LIMIT).orElseThrow();
        nodes.add(node);
        return node;
    }

    private static void expect(Mono<Long> call, long value) {
        StepVerifier.create(call).expectNext(value).expectComplete().verify(LIMIT);
    }

    private void awaitEntered() throws InterruptedException {
        assertThat(entered.tryAcquire(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void noCodeOfTheStateRunsOnTheLoopOrTheThreadOfTheLog() {
        RaftNode<Long, Long, Long> first = start(new Store());
        expect(first.submit(3L).then(first.read(0L)), 3);
        first.admin().takeSnapshot().then(first.close()).block(LIMIT);

        expect(start(new Store()).read(0L), 3);

        assertThat(calls)
                .containsExactlyInAnyOrder(
                        "clear on raft-state-n1",
                        "apply on raft-state-n1",
                        "endBatch on raft-state-n1",
                        "nextWakeup on raft-state-n1",
                        "openView on raft-state-n1",
                        "snapshot on raft-state-n1",
                        "restore on raft-query-n1",
                        "restored chunk on raft-state-n1",
                        "restored end on raft-state-n1",
                        "chunk on raft-query-n1",
                        "view on raft-query-n1",
                        "close on raft-query-n1");
    }

    @Test
    void commandsPassASlowQueryWhichKeepsItsState() throws InterruptedException {
        RaftNode<Long, Long, Long> node = start(new Store());
        expect(node.submit(3L), 3);
        Mono<Long> slow = Mono.fromFuture(node.read(SLOW).toFuture());
        awaitEntered();

        expect(node.submit(4L), 7);
        released.countDown();

        expect(slow, SLOW + 3);
    }

    @Test
    void diagnosisNamesAStateMachineThatIsBehindUntilItHasCaughtUp() throws InterruptedException {
        RaftNode<Long, Long, Long> node = start(new Store());
        Mono<Long> slow = Mono.fromFuture(node.submit(SLOW).toFuture());
        awaitEntered();
        Flux<Diagnosis> diagnoses =
                Flux.interval(Duration.ofMillis(10)).onBackpressureDrop().map(tick -> node.diagnosis());

        // A busy host may pause the process, which is named first for a moment.
        Diagnosis behind = diagnoses
                .filter(now -> now.cause() == Diagnosis.Cause.OVERLOADED)
                .next()
                .blockOptional(LIMIT)
                .orElseThrow();
        assertThat(behind.sentence()).startsWith("n1 leads, but it has a state machine that is ");
        assertThat(node.health().isLive()).isTrue();
        released.countDown();

        expect(slow, SLOW);
        assertThat(diagnoses.any(Diagnosis::isHealthy).block(LIMIT)).isTrue();
    }

    @Test
    void closeFailsTheCallersAtOnceButWaitsForTheLastCallWithoutInterruptingIt() throws InterruptedException {
        RaftNode<Long, Long, Long> node = start(new Store());
        expect(node.submit(3L), 3);
        Mono<Long> slow = Mono.fromFuture(node.read(SLOW).toFuture());
        awaitEntered();

        CompletableFuture<Boolean> isViewClosed = node.close()
                .then(Mono.fromSupplier(() -> calls.contains("close on raft-query-n1")))
                .toFuture();
        StepVerifier.create(slow).expectError(RaftException.Closed.class).verify(LIMIT);
        StepVerifier.create(node.terminated())
                .expectTimeout(Duration.ofMillis(500))
                .verify(LIMIT);
        assertThat(storage.isOpen()).isTrue();
        released.countDown();

        assertThat(isViewClosed).succeedsWithin(LIMIT).isEqualTo(true);
        assertThat(calls).doesNotContain("interrupted on raft-query-n1");
    }

    @Test
    void failureAtTheEndOfABatchStopsTheNodeAndSendsNoResult() {
        RaftNode<Long, Long, Long> node = start(new Store() {
            @Override
            public void endBatch() {
                throw new UnsatisfiedLinkError("no rocksdbjni");
            }
        });

        StepVerifier.create(node.submit(3L))
                .expectError(RaftException.OutcomeUnknown.class)
                .verify(LIMIT);
        StepVerifier.create(node.terminated())
                .expectErrorSatisfies(cause -> assertThat(cause)
                        .isInstanceOf(RaftException.Fatal.class)
                        .hasMessageContaining("at the end of a batch")
                        .hasMessageContaining("no rocksdbjni"))
                .verify(LIMIT);
    }

    @Test
    void secondNodeInTheSameDirectoryLeavesTheStoreAlone(@TempDir Path directory) {
        expect(start(new Store(), RaftStorage.in(directory).log()).submit(3L), 3);
        calls.clear();

        assertThatThrownBy(() -> start(new Store(), RaftStorage.in(directory).log()))
                .isInstanceOf(RaftException.Fatal.class);

        assertThat(calls).doesNotContain("clear on raft-state-n1");
    }

    @Test
    void failureInClearFailsTheStartAndClosesTheStorage() {
        Store broken = new Store() {
            @Override
            public void clear() {
                throw new UnsatisfiedLinkError("no rocksdbjni");
            }
        };

        assertThatThrownBy(() -> start(broken))
                .isInstanceOf(RaftException.Fatal.class)
                .hasMessageContaining("n1 cannot start: The state machine threw in clear()")
                .hasMessageContaining("no rocksdbjni");
        assertThat(storage.isOpen()).isFalse();
    }

    @Test
    void cancelledStartKeepsTheStorageUntilClearHasReturned() throws InterruptedException {
        Scheduler io = Schedulers.newSingle(task -> new Thread(task, "io"));
        Store slow = new Store() {
            @Override
            public void clear() {
                note("clear", SLOW);
            }
        };
        Disposable starting = server(slow, storage)
                .schedulers(Schedulers.single(), io)
                .start()
                .subscribe();
        awaitEntered();

        starting.dispose();

        assertThat(Mono.fromSupplier(storage::isOpen).subscribeOn(io).block(LIMIT))
                .isTrue();
        released.countDown();
        assertThat(Flux.interval(Duration.ofMillis(10))
                        .onBackpressureDrop()
                        .publishOn(io)
                        .any(tick -> !storage.isOpen())
                        .block(LIMIT))
                .isTrue();
        io.dispose();
    }

    @Test
    void cancelledReadsCountAgainstTheLimitWhileTheyWait() throws InterruptedException {
        RaftNode<Long, Long, Long> node = start(new Store());
        expect(node.submit(3L), 3);
        node.read(SLOW).subscribe().dispose();
        awaitEntered();

        for (int i = 1; i < SETTINGS.limits().pendingCount(); i++) {
            node.read(0L).subscribe().dispose();
        }

        StepVerifier.create(node.read(0L))
                .expectError(RaftException.Overloaded.class)
                .verify(LIMIT);
    }

    @Test
    void restoreMayBlockUntilItsChunksHaveCome() {
        RaftNode<Long, Long, Long> first = start(new Store());
        first.submit(3L).then(first.admin().takeSnapshot()).then(first.close()).block(LIMIT);

        RaftNode<Long, Long, Long> second = start(new Store() {
            @Override
            public Mono<Void> restore(Flux<ByteBuffer> chunks) {
                return super.restore(
                        Flux.just(Chunks.join(chunks).blockOptional(LIMIT).orElseThrow()));
            }
        });

        expect(second.read(0L), 3);
    }

    @Test
    void callsStayInOrderOnASchedulerWithManyThreads() throws InterruptedException {
        RaftNode<Long, Long, Long> node = start(server(new Store(), storage)
                .stateMachineSchedulers(Schedulers.boundedElastic(), Schedulers.boundedElastic()));
        expect(node.submit(3L).then(node.read(0L)), 3);
        Mono<Long> slow = Mono.fromFuture(node.submit(SLOW).toFuture());
        awaitEntered();

        // The second command is proposed behind the read, which has got to the threads by then.
        Mono<Long> read =
                Mono.fromFuture(node.read(0L, ReadMode.local(ReadToken.start())).toFuture());
        long index = node.status().commitIndex();
        node.submit(0L).subscribe();
        node.statuses().filter(status -> status.commitIndex() > index).blockFirst(LIMIT);
        released.countDown();

        expect(slow, SLOW + 3);
        expect(read, SLOW + 3);
    }

    @Test
    void viewThatCannotBeOpenedFailsOnlyItsReads() {
        RaftNode<Long, Long, Long> node = start(new Store() {
            @Override
            public Optional<QueryView<Long, Long>> openView() {
                if (sum() == 0) {
                    throw new IllegalStateException("no connection");
                }
                return super.openView();
            }
        });

        StepVerifier.create(node.read(0L))
                .expectErrorSatisfies(cause -> assertThat(cause)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContaining("no connection"))
                .verify(LIMIT);
        expect(node.submit(3L).then(node.read(0L)), 3);
    }

    /** Notes the thread of each call, and blocks at the command and the query {@link #SLOW}. */
    private class Store extends Adder implements BlockingStateMachine<Long, Long, Long> {

        private void note(String call) {
            calls.add(call + " on " + Thread.currentThread().getName());
        }

        void note(String call, long number) {
            note(call);
            if (number == SLOW) {
                entered.release();
                try {
                    released.await();
                } catch (InterruptedException interrupted) {
                    note("interrupted");
                }
            }
        }

        @Override
        public void clear() {
            note("clear");
        }

        @Override
        public Long apply(Long command, ApplyContext<Long> context) {
            note("apply", command);
            return super.apply(command, context);
        }

        @Override
        public void endBatch() {
            note("endBatch");
        }

        @Override
        public Optional<Wakeup<Long>> nextWakeup() {
            note("nextWakeup");
            return Optional.empty();
        }

        @Override
        public Optional<QueryView<Long, Long>> openView() {
            note("openView");
            long sum = sum();
            return Optional.of(new QueryView<>() {
                @Override
                public Long query(Long query) {
                    note("view", query);
                    return sum + query;
                }

                @Override
                public void close() {
                    note("close");
                }
            });
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            note("snapshot");
            return Flux.from(super.snapshot()).hide().doOnNext(chunk -> note("chunk"));
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            note("restore");
            return super.restore(
                    chunks.doOnNext(chunk -> note("restored chunk")).doOnComplete(() -> note("restored end")));
        }
    }
}
