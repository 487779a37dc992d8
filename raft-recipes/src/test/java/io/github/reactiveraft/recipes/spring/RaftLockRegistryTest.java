package io.github.reactiveraft.recipes.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.RealNode;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.recipes.ReplicatedMap;
import io.github.reactiveraft.recipes.Versioned;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;
import reactor.test.publisher.TestPublisher;

/** Spring Integration publishes no contract for registries. */
class RaftLockRegistryTest {

    @AutoClose
    private final RealNode node = new RealNode();

    private final Recipes recipes = node.recipes();
    private final RaftLockRegistry registry = new RaftLockRegistry(recipes);
    private final RaftLock lock = registry.obtain("orders");
    private final RaftLock rival = new RaftLockRegistry(node.recipes()).obtain("orders");

    private static <T> FutureTask<T> inThread(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    /** The session expires, and its client learns of that with its next claim. */
    private void loseSession() {
        node.skip(Duration.ofMinutes(11));
        recipes.lock("another").guard(Mono.empty()).block();
    }

    /** A lock that interrupts this thread when the cluster has its first claim. */
    private RaftLock interruptedInLine(Mono<Void> afterwards) {
        Thread thread = Thread.currentThread();
        AtomicBoolean isArmed = new AtomicBoolean();
        Recipes own = node.recipes(command -> isArmed.getAndSet(false)
                ? command.doOnNext(answer -> thread.interrupt()).delayUntil(answer -> afterwards)
                : command);
        own.lock("opens the session").guard(Mono.empty()).block();
        isArmed.set(true);
        return new RaftLockRegistry(own).obtain("orders");
    }

    @Test
    void isReentrantThroughAllHandlesAndThenForgotten() {
        assertThat(lock.tryLock()).isTrue();
        long token = lock.token();
        assertThat(registry.obtain("orders").tryLock()).isTrue();
        assertThat(registry.obtain("orders"))
                .isEqualTo(lock)
                .hasSameHashCodeAs(lock)
                .isNotEqualTo(rival);
        assertThat(lock.token()).isEqualTo(token);

        lock.unlock();
        assertThat(lock.isHeldByCurrentThread()).isTrue();
        assertThat(rival.tryLock()).isFalse();
        lock.unlock();

        assertThat(registry.holds()).isEmpty();
        assertThat(rival.tryLock()).isTrue();
        assertThat(rival.token()).isGreaterThan(token);
    }

    @Test
    void belongsToItsThread() throws Exception {
        assertThat(inThread(lock::tryLock).get()).isTrue();

        assertThat(lock.tryLock()).isFalse();
        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
        assertThatThrownBy(lock::token).isInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void threadsTakeTurns() throws Exception {
        ReplicatedMap<Long> map = recipes.map("sums", Codec.int64());
        Mono<Long> sum = map.get("sum").map(Versioned::value).defaultIfEmpty(0L);
        Callable<Optional<Long>> add = () -> registry.executeLocked(
                "orders", () -> sum.flatMap(old -> map.put("sum", old + 1)).blockOptional());

        for (FutureTask<?> task : Stream.generate(() -> inThread(add)).limit(16).toList()) {
            task.get();
        }

        assertThat(sum.block()).isEqualTo(16);
    }

    @Test
    void timeoutLeavesTheLine() throws InterruptedException {
        assertThat(rival.tryLock(Long.MAX_VALUE, TimeUnit.DAYS)).isTrue();

        assertThat(lock.tryLock(-1, TimeUnit.SECONDS)).isFalse();
        long start = System.nanoTime();
        assertThat(lock.tryLock(30, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(30));

        rival.unlock();
        assertThat(rival.tryLock()).isTrue();
        assertThat(registry.holds()).isEmpty();
    }

    @Test
    void interruptLeavesTheLine() throws InterruptedException {
        assertThat(rival.tryLock()).isTrue();

        assertThatThrownBy(interruptedInLine(Mono.empty())::lockInterruptibly).isInstanceOf(InterruptedException.class);

        rival.unlock();
        assertThat(rival.tryLock(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void leaseThatCrossesAnInterruptIsReleased() {
        Lease lease = recipes.lock("orders").acquire().blockOptional().orElseThrow();
        TestPublisher<Lease> late = TestPublisher.createNoncompliant(TestPublisher.Violation.DEFER_CANCELLATION);
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> RaftLock.awaitInterruptibly(late.mono())).isInstanceOf(InterruptedException.class);
        late.assertCancelled();

        late.emit(lease);

        assertThat(lease.isHeld()).isFalse();
    }

    @Test
    void lockAndUnlockGoOnThroughAnInterrupt() {
        Lease other = recipes.lock("orders").acquire().blockOptional().orElseThrow();
        RaftLock interrupted = interruptedInLine(other.release());

        interrupted.lock();
        try {
            assertThat(interrupted.token()).isGreaterThan(other.token());
        } finally {
            interrupted.unlock();
        }

        assertThat(Thread.interrupted()).isTrue();
        assertThat(rival.tryLock()).isTrue();
    }

    @Test
    void interruptComesBeforeReentry() {
        assertThat(lock.tryLock()).isTrue();
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> lock.tryLock(1, TimeUnit.SECONDS)).isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void lostLockThrowsUntilItIsUnlockedAndSparesTheNextHolder() throws Exception {
        assertThat(lock.tryLock()).isTrue();
        assertThat(lock.tryLock()).isTrue();
        loseSession();
        assertThat(inThread(lock::tryLock).get()).isTrue();

        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lock::tryLock).isInstanceOf(ConcurrentModificationException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
        assertThat(lock.tryLock()).isFalse();
    }

    @Test
    void springsLeaderInitiatorStepsDownAfterALossAndLeadsAgain() throws InterruptedException {
        BlockingQueue<Object> events = new LinkedBlockingQueue<>();
        LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(registry);
        initiator.setApplicationEventPublisher(events::add);
        initiator.setHeartBeatMillis(5);
        initiator.setBusyWaitMillis(5);
        initiator.start();
        try {
            assertThat(events.poll(10, TimeUnit.SECONDS)).isInstanceOf(OnGrantedEvent.class);
            loseSession();
            assertThat(events.poll(10, TimeUnit.SECONDS)).isInstanceOf(OnRevokedEvent.class);
            assertThat(events.poll(10, TimeUnit.SECONDS)).isInstanceOf(OnGrantedEvent.class);
        } finally {
            initiator.destroy();
        }
        assertThat(events.poll(10, TimeUnit.SECONDS)).isInstanceOf(OnRevokedEvent.class);
        assertThat(registry.obtain("leader").tryLock()).isTrue();
    }

    @Test
    void refusesWhatCannotWork() {
        assertThatThrownBy(() -> registry.obtain(new Object())).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> registry.obtain("x".repeat(1025))).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(lock::newCondition).isInstanceOf(UnsupportedOperationException.class);
        StepVerifier.create(Mono.fromCallable(() -> lock.tryLock(1, TimeUnit.SECONDS))
                        .subscribeOn(Schedulers.parallel()))
                .verifyError(IllegalStateException.class);

        recipes.close().block();
        assertThatThrownBy(lock::lock)
                .isInstanceOf(CannotAcquireLockException.class)
                .hasCauseInstanceOf(RaftException.Closed.class);
        assertThatThrownBy(lock::lockInterruptibly).isInstanceOf(CannotAcquireLockException.class);
    }
}
