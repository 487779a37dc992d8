package io.github.reactiveraft.recipes;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.session.BlockingCalls;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import io.github.reactiveraft.recipes.internal.compat.RunningTasks;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * A client's hold on a lock, on permits of a semaphore, on leadership, or on an item of a queue. It lasts until it is
 * released or revoked, or until the client's session is lost. Thread-safe.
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
        this.calls = new BlockingCalls(this::requireHeld, client::blockingScheduler, signals);
        this.release = Mono.defer(() -> end() ? afterCalls(this::releaseInCluster) : Mono.empty())
                .cache();
    }

    /**
     * Returns the fencing token, which is the log index at which this lease was granted. For an exclusive lock or
     * leadership, each later holder has a greater token.
     *
     * <p>Send the token with each write to an external storage, and let that storage reject a token that is smaller
     * than one it has seen. This stops even a write that was sent before the lease was lost. Note that the holders of a
     * read lock or a semaphore have different tokens at the same time.
     */
    public long token() {
        return token.get();
    }

    /**
     * Whether this lease is held at this moment. This checks the clock, so the answer is correct even just after a long
     * pause of the process.
     */
    public boolean isHeld() {
        return token.get() > 0 && !hasEnded.get() && session.isLive();
    }

    /**
     * Completes when this lease is no longer held: it was {@link #release released} or revoked, or its session was lost
     * or closed.
     */
    public Mono<Void> lost() {
        return UserCodeBoundary.around(ended().publishOn(signals));
    }

    /**
     * Releases this lease. Repeated calls release it only once, and cancelling the subscription does not stop the
     * release.
     *
     * <p>The Mono never fails. It completes when the cluster has confirmed the release or, if the session is lost, when
     * the current attempt ends. If a call of {@link Recipes#blocking} is running under this lease, the Mono completes
     * at once, and the lease is released when that call returns.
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

    /** Releases once no blocking call runs. If one still runs, the result is empty at once, and the release follows. */
    <T> Mono<T> afterCalls(Supplier<Mono<T>> release) {
        Optional<Mono<Void>> running = calls.running();
        running.ifPresent(returned ->
                session.orByExpiry(returned.then(Mono.defer(release))).subscribe());
        return running.isPresent() ? Mono.empty() : release.get();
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
