package io.github.reactiveraft.recipes.spring;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.FencedLock;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.internal.BlockingWait;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.CannotAcquireLockException;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * A fair, distributed {@link Lock} that is reentrant for the thread that holds it. Get it from
 * {@link RaftLockRegistry#obtain}. Its calls block, and throw {@link IllegalStateException} on an event loop. If an
 * attempt to lock fails with an error of the cluster, it throws {@link CannotAcquireLockException}, and the lock is not
 * held.
 *
 * <p>The lock is lost if its session is lost, or if an operator revokes it. The holder is not interrupted, but each of
 * its calls to lock or unlock throws {@link ConcurrentModificationException} until it has unlocked as often as it had
 * locked.
 */
public final class RaftLock implements Lock {

    /** The recipes count no longer time; a wait beyond it has no end. */
    private static final Duration LONGEST_WAIT = Duration.ofDays(3_650);

    private final RaftLockRegistry registry;
    private final String name;
    private final FencedLock lock;

    /** With the thread, because one may still have to unlock a lost lock when the next holds it. */
    record Holder(String name, Thread thread) {}

    record Hold(Lease lease, long count) {}

    RaftLock(RaftLockRegistry registry, String name, FencedLock lock) {
        this.registry = registry;
        this.name = name;
        this.lock = lock;
    }

    /**
     * Acquires the lock, and waits for as long as that takes, even if the thread is interrupted or the cluster is
     * unavailable.
     */
    @Override
    public void lock() {
        acquire(lock.acquire());
    }

    /**
     * Acquires the lock, and waits even while the cluster is unavailable. An interrupt ends the wait, and gives up the
     * position in the queue of waiters.
     */
    @Override
    public void lockInterruptibly() throws InterruptedException {
        acquireInterruptibly(lock.acquire());
    }

    /**
     * Acquires the lock if it is available now. This blocks until the cluster answers, but does not wait for other
     * holders.
     */
    @Override
    public boolean tryLock() {
        return acquire(lock.tryAcquire());
    }

    /**
     * Acquires the lock if it becomes available within this time. The call always waits for the cluster's answer to its
     * request, so it can take longer.
     */
    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        Duration wait = Duration.ofNanos(Math.max(0, unit.toNanos(time)));
        return acquireInterruptibly(wait.compareTo(LONGEST_WAIT) > 0 ? lock.acquire() : lock.tryAcquire(wait));
    }

    /**
     * Decrements this thread's hold count, and releases the lock when the count reaches zero. This works even if the
     * thread is interrupted.
     *
     * @throws IllegalMonitorStateException if this thread has not locked it
     * @throws ConcurrentModificationException if the lock was lost; the hold count is decremented anyway
     */
    @Override
    public void unlock() {
        Hold hold = ownHold();
        boolean wasHeld = hold.lease().isHeld();
        if (hold.count() > 1) {
            registry.holds().put(holder(), new Hold(hold.lease(), hold.count() - 1));
        } else {
            registry.holds().remove(holder());
            BlockingWait.await(hold.lease().release());
        }
        if (!wasHeld) {
            throw lost(hold);
        }
    }

    /**
     * The {@linkplain Lease#token fencing token} with which this thread acquired the lock, even if the lock has since
     * been lost.
     *
     * @throws IllegalMonitorStateException if this thread has not locked it
     */
    public long token() {
        return ownHold().lease().token();
    }

    /** Whether this thread has acquired the lock, and has not lost it. This does not contact the cluster. */
    public boolean isHeldByCurrentThread() {
        Hold hold = registry.holds().get(holder());
        return hold != null && hold.lease().isHeld();
    }

    /** Not supported. */
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException(
                "A lock across processes has no conditions: watch a map or a queue instead");
    }

    private boolean acquire(Mono<Lease> attempt) {
        return reenter() || enter(BlockingWait.await(withSpringErrors(attempt)));
    }

    private boolean acquireInterruptibly(Mono<Lease> attempt) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return reenter() || enter(awaitInterruptibly(withSpringErrors(attempt)));
    }

    static Optional<Lease> awaitInterruptibly(Mono<Lease> attempt) throws InterruptedException {
        BlockingWait.requireAllowed();
        CompletableFuture<Optional<Lease>> answer = new CompletableFuture<>();
        // Unlike a subscriber, these operators also see a lease that crosses the cancellation.
        Disposable waiting = attempt.doOnSuccess(lease -> answer.complete(Optional.ofNullable(lease)))
                .onErrorComplete(answer::completeExceptionally)
                .then()
                .subscribe();
        try {
            return answer.get();
        } catch (ExecutionException failed) {
            throw BlockingWait.causeOf(failed);
        } catch (InterruptedException interrupt) {
            waiting.dispose();
            var unused = answer.thenAccept(
                    late -> late.ifPresent(lease -> lease.release().subscribe()));
            throw interrupt;
        }
    }

    private Mono<Lease> withSpringErrors(Mono<Lease> attempt) {
        return attempt.onErrorMap(
                RaftException.class,
                failure -> new CannotAcquireLockException(
                        "Cannot lock '" + LogSanitizer.printable(name) + "'. " + failure.getMessage(), failure));
    }

    private boolean enter(Optional<Lease> answer) {
        answer.ifPresent(lease -> registry.holds().put(holder(), new Hold(lease, 1)));
        return answer.isPresent();
    }

    /** A new lease in place of a lost one would hide that others may have held in between. */
    private boolean reenter() {
        Hold hold = registry.holds().get(holder());
        if (hold == null) {
            return false;
        }
        if (!hold.lease().isHeld()) {
            throw lost(hold);
        }
        registry.holds().put(holder(), new Hold(hold.lease(), hold.count() + 1));
        return true;
    }

    private Hold ownHold() {
        Hold hold = registry.holds().get(holder());
        if (hold == null) {
            throw new IllegalMonitorStateException(
                    "This thread has not locked '" + LogSanitizer.printable(name) + "': use the thread that did");
        }
        return hold;
    }

    private Holder holder() {
        return new Holder(name, Thread.currentThread());
    }

    private static ConcurrentModificationException lost(Hold hold) {
        return new ConcurrentModificationException(hold.lease()
                + " was revoked or lost with its session, and others may have held it since: check what it guards");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RaftLock that && registry.equals(that.registry) && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return "RaftLock[" + name + "]";
    }
}
