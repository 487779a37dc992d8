package io.github.reactiveraft.tables.internal.client;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.BlockingCalls;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * A worker's lease, which it gives up only when all its effects have returned. Nothing tells whether a cancelled effect
 * has stopped, so at the end the running ones get some time first. If one must be cancelled, the lease is left to
 * expire. For any thread.
 */
final class ConsumerLease {

    /** For how long running effects may go on after the work has ended. */
    static final Duration GRACE = BuiltIn.LEASE.dividedBy(2);

    /** So long after the last renewal was sent, effects are cancelled, because another worker may begin soon. */
    private static final Duration TRUSTED = BuiltIn.LEASE.minus(ConsumerWorker.CALL_TIMEOUT);

    final long number;

    private final ConsumerWorker<?> worker;
    private final Scheduler timers;
    private final Sinks.Empty<Void> cancelled = Sinks.empty();
    private final Sinks.Empty<Void> returned = Sinks.empty();
    private volatile long renewedAt;
    private volatile boolean isLost;
    private volatile boolean hasCancelled;

    /** The application may then close what its effects use, so one that catches its errors only seems to succeed. */
    private volatile boolean isDisposed;

    private int runningCount;
    private boolean hasEnded;

    /** @param claimedAt when the claim was sent, in nanoseconds */
    ConsumerLease(ConsumerWorker<?> worker, long number, long claimedAt) {
        this.worker = worker;
        this.timers = worker.calls.timers;
        this.number = number;
        this.renewedAt = claimedAt;
    }

    /**
     * Runs the work, and ends the lease after it, also if it fails or is cancelled.
     *
     * @param acknowledge makes a call for {@link #renewing} that acknowledges what is done, and releases if told to
     */
    Mono<Void> during(Mono<Void> work, Function<Boolean, Mono<?>> acknowledge) {
        return Mono.usingWhen(Mono.just(this), held -> work, held -> worker.calls.handOvers.track(end(acknowledge)))
                .doOnCancel(() -> isDisposed = true);
    }

    /** For a call that renews the lease, and is empty if that is lost. */
    <T> Mono<T> renewing(Mono<T> call) {
        return Mono.defer(() -> {
            long sentAt = timers.now(TimeUnit.NANOSECONDS);
            return call.timeout(ConsumerWorker.CALL_TIMEOUT, timers)
                    .doOnNext(held -> renewedAt = sentAt)
                    .switchIfEmpty(Mono.fromRunnable(() -> isLost = true));
        });
    }

    /**
     * Runs one attempt at an effect, which ends only when its blocking calls have returned too. A cancellation by the
     * subscriber does not reach it. It does not start once the work has ended.
     *
     * @param onSuccess runs before the lease can end
     */
    Mono<Void> run(EffectContext context, Mono<Void> effect, Runnable onSuccess) {
        return Mono.defer(() -> enter() ? untilReturned(context, effect, onSuccess) : Mono.never());
    }

    private Mono<Void> untilReturned(EffectContext context, Mono<Void> effect, Runnable onSuccess) {
        worker.calls.runningEffects.add(context);
        AtomicBoolean isOver = new AtomicBoolean();
        BlockingCalls calls = new BlockingCalls(
                () -> {
                    if (isOver.get()) {
                        throw new IllegalStateException("The effect has ended, so its blocking call does not start");
                    }
                },
                this::threads,
                timers);
        Mono<Void> callsReturned = Mono.defer(() -> {
            isOver.set(true);
            return calls.running().orElse(Mono.empty());
        });
        return Mono.firstWithSignal(
                        cancelled.asMono().thenReturn(false),
                        effect.contextWrite(calls::enclose).thenReturn(true))
                // Without hide(), Reactor would throw an error that it considers fatal.
                .onErrorResume(failure ->
                        callsReturned.then(Mono.<Boolean>error(failure).hide()))
                .delayUntil(hasSucceeded -> callsReturned)
                .filter(hasSucceeded -> hasSucceeded && !isDisposed)
                .doOnNext(succeeded -> onSuccess.run())
                .then()
                .doOnTerminate(() -> worker.calls.runningEffects.remove(context))
                .doOnTerminate(this::leave)
                .cache();
    }

    /** A simulation has one thread. */
    private Scheduler threads() {
        return timers instanceof SkippingScheduler simulated ? simulated.effectThreads() : Schedulers.boundedElastic();
    }

    private synchronized boolean enter() {
        runningCount += hasEnded ? 0 : 1;
        return !hasEnded;
    }

    private void leave() {
        boolean isLast;
        synchronized (this) {
            isLast = --runningCount == 0 && hasEnded;
        }
        if (isLast) {
            returned.emitEmpty(FAIL_FAST);
        }
    }

    /** Returns whether effects are running. */
    private synchronized boolean stop() {
        hasEnded = true;
        return runningCount > 0;
    }

    private Mono<Void> end(Function<Boolean, Mono<?>> acknowledge) {
        boolean isBusy = stop();
        Mono<Void> last =
                worker.ifPossible(Mono.defer(() -> isLost ? Mono.empty() : renewing(acknowledge.apply(!hasCancelled))));
        if (!isBusy) {
            return last;
        }
        Mono<Void> overdue = (isLost
                        ? Mono.empty()
                        : Mono.firstWithSignal(Mono.delay(GRACE, timers).then(), untrusted()))
                .doOnSuccess(none -> cancelEffects())
                .then(Mono.never());
        return Mono.firstWithSignal(returned.asMono(), overdue, renewals(acknowledge))
                .then(last);
    }

    private Mono<Void> untrusted() {
        return Mono.defer(() -> {
            long left = renewedAt + TRUSTED.toNanos() - timers.now(TimeUnit.NANOSECONDS);
            return left <= 0
                    ? Mono.empty()
                    : Mono.delay(Duration.ofNanos(left), timers).then(untrusted());
        });
    }

    /** They go on if the lease is lost, because one that an operator has ended still keeps other workers out. */
    private Mono<Void> renewals(Function<Boolean, Mono<?>> acknowledge) {
        return Mono.<Object>defer(() -> renewing(acknowledge.apply(false)))
                .switchIfEmpty(Mono.fromRunnable(this::cancelEffects))
                .onErrorComplete(ConsumerWorker::mayPass)
                .then(Mono.delay(ConsumerWorker.RENEWAL, timers))
                .repeat()
                .then()
                .doOnError(closed -> cancelEffects())
                .onErrorComplete(RaftException.class);
    }

    private void cancelEffects() {
        hasCancelled = true;
        cancelled.emitEmpty(FAIL_FAST);
    }
}
