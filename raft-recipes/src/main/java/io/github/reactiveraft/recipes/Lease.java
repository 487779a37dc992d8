package io.github.reactiveraft.recipes;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.recipes.internal.LogSanitizer;
import io.github.reactiveraft.recipes.internal.compat.RunningTasks;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * The right to a lock, to permits, to the lead or to an item of a queue. It lasts until it is released or revoked, or
 * its session is lost. For any thread.
 */
public final class Lease {

    private final Session session;
    private final long claim;
    private final ClaimRules.Resource resource;

    /** Tells the application of a loss, so that a slow handler does not delay the end of other leases. */
    private final Scheduler signals;

    private final BlockingCalls calls;
    private final Mono<Void> release;
    private final AtomicLong token = new AtomicLong();
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private final RunningTasks tasks = new RunningTasks();
    private volatile boolean isRevoked;
    private volatile boolean isHandled;
    private final Sinks.Empty<Void> granted = Sinks.empty();
    private final Sinks.Empty<Void> ended = Sinks.empty();

    Lease(Session session, long claim, ClaimRules.Resource resource, RecipeClient client) {
        this.session = session;
        this.claim = claim;
        this.resource = resource;
        this.signals = client.timers();
        this.calls = new BlockingCalls(this, client);
        this.release = Mono.defer(() -> end() ? calls.thenRelease(this::releaseInCluster) : Mono.empty())
                .cache();
    }

    /**
     * The fencing token: the log index of the grant. Where one holds at a time, a later holder has a greater one. Send
     * it with each write, and let the storage refuse a token that is less than one it has seen: that also stops a write
     * that is already on its way. Readers, and the holders of a semaphore, hold together with different tokens.
     */
    public long token() {
        return token.get();
    }

    /**
     * Whether it holds at this moment. It reads the clock, so it is right also just after a long pause of the process.
     */
    public boolean isHeld() {
        return token.get() > 0 && !hasEnded.get() && session.isLive();
    }

    /**
     * Completes when it is not held any more: because it is revoked, its session is lost or closed, or by
     * {@link #release}.
     */
    public Mono<Void> lost() {
        return UserCodeBoundary.around(ended().publishOn(signals));
    }

    /**
     * Gives it back, once, however often this is called. Completes when the cluster has confirmed it, or an attempt
     * ends after the session is lost; never fails. A cancelled release goes on. If a call of {@link Recipes#blocking}
     * is running, this completes at once, and the lease is given back when that has returned.
     */
    public Mono<Void> release() {
        return UserCodeBoundary.around(release);
    }

    /**
     * Runs the work while this is held. A loss cancels it, and replaces its later signals by a
     * {@link LeaseLostException}.
     */
    <T> Flux<T> guard(Function<Lease, ? extends Publisher<T>> work) {
        return UserCodeBoundary.<T>work(this, () -> isHeld() ? work.apply(this) : Flux.empty())
                .contextWrite(calls::guard)
                .onErrorMap(failure -> !isHeld(), failure -> new LeaseLostException(this, failure))
                .takeUntilOther(ended())
                .doOnNext(value -> requireHeld())
                .concatWith(Mono.defer(() -> isHeld()
                        ? Mono.empty()
                        : Mono.<T>fromRunnable(this::requireHeld).publishOn(signals)));
    }

    private Mono<Void> releaseInCluster() {
        return isUntried() ? session.leases().withdraw(this) : session.leases().release(claim);
    }

    /** Whether it is for an item of a queue whose handler has not begun. */
    boolean isUntried() {
        return resource instanceof QueueRules.NextItem && !isHandled;
    }

    /** The handler of its item begins, so the attempt counts however it ends. */
    void markHandled() {
        isHandled = true;
    }

    void requireHeld() {
        if (!isHeld()) {
            throw new LeaseLostException(this, null);
        }
    }

    BlockingCalls calls() {
        return calls;
    }

    RunningTasks tasks() {
        return tasks;
    }

    Session session() {
        return session;
    }

    long claim() {
        return claim;
    }

    ClaimRules.Resource resource() {
        return resource;
    }

    Mono<Void> granted() {
        return granted.asMono();
    }

    Mono<Void> ended() {
        return ended.asMono();
    }

    void grant(long newToken) {
        if (token.compareAndSet(0, newToken)) {
            granted.emitEmpty(FAIL_FAST);
        }
    }

    boolean isRevoked() {
        return isRevoked;
    }

    /** Ends it because an operator or the cluster has taken it away. */
    void revoke() {
        if (!hasEnded.get()) {
            isRevoked = true;
        }
        end();
    }

    /** Ends it in this process; returns whether this call did. */
    boolean end() {
        boolean isFirst = hasEnded.compareAndSet(false, true);
        if (isFirst) {
            ended.emitEmpty(FAIL_FAST);
        }
        return isFirst;
    }

    @Override
    public String toString() {
        return LogSanitizer.printable(resource.name()) + " with token " + token.get();
    }
}
