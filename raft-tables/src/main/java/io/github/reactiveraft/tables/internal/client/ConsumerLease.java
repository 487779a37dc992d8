package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/**
 * A worker's lease on a consumer. Whether effects may begin or go on depends only on the lease's age, which is the time
 * since the last answered renewal was sent. So a single failed or slow call does not end the lease. The worker releases
 * it only when all effects have returned. After a cancellation, the worker lets it expire instead, because nothing
 * tells whether a cancelled effect has stopped. For any thread.
 */
final class ConsumerLease {

    /** The least time that an effect gets before another worker may begin. No effect begins under an older lease. */
    static final Duration GRACE = BuiltIn.LEASE.dividedBy(2);

    /** When the lease is this old, its effects are cancelled, because another worker may begin soon. */
    private static final Duration TRUSTED = BuiltIn.LEASE.multipliedBy(3).dividedBy(4);

    /** The most effects that are reported at a time for holding up a handover. */
    private static final int REPORTED_EFFECTS = 10;

    /** A lease that is to pass on waits for no effect that is older, because all other keys wait meanwhile. */
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(30);

    private enum Draining {
        OFF,
        GOES_ON,
        DONE
    }

    final long number;

    /** The number of the next event if that waits for all earlier ones, as it is a barrier or follows one; else 0. */
    volatile long heldUpEvent;

    private final ConsumerWorker<?> worker;
    private final Scheduler timers;
    private final Set<EffectAttempt> running = new LinkedHashSet<>();

    /** Those of the running attempts that have begun under a lease which an operator has ended. */
    private final Set<EffectAttempt> inherited = new LinkedHashSet<>();

    /** The ids of the deliveries that wait for a call of their own from an earlier lease. */
    private final Set<String> blocked = new HashSet<>();

    private final Sinks.Empty<Void> returned = Sinks.empty();

    /** Completes when the worker may look for its next lease, even if this one is still being ended. */
    private final Sinks.Empty<Void> left = Sinks.empty();

    private volatile long renewedAt;
    private volatile long cancelledAt;

    /** Whether the cluster has answered that the worker no longer holds this lease. */
    private volatile boolean isLost;

    private boolean isHeldBack;
    private boolean isDraining;
    private boolean hasEnded;
    private @Nullable ConsumerLease heir;

    /** @param claimedAt when the claim was sent, in nanoseconds */
    ConsumerLease(ConsumerWorker<?> worker, long number, long claimedAt) {
        this.worker = worker;
        this.timers = worker.calls.timers;
        this.number = number;
        this.renewedAt = claimedAt;
        this.cancelledAt = claimedAt - BuiltIn.LEASE.toNanos();
    }

    /**
     * Runs the work until the lease lapses or the worker stops, and ends the lease after it, also if it fails.
     *
     * @param acknowledge makes a call for {@link #renewing} that acknowledges what is done, and releases if told to
     */
    Mono<Void> during(Mono<Void> work, Function<Boolean, Mono<?>> acknowledge) {
        return Mono.usingWhen(
                Mono.just(this),
                held -> Mono.firstWithSignal(worker.stop.begun(), paused(), lapse(), stuck(), work),
                held -> Mono.deferContextual(context -> {
                    worker.stop
                            .track(end(acknowledge))
                            .contextWrite(context)
                            .subscribe(null, left::tryEmitError, this::leave);
                    return left.asMono();
                }));
    }

    /** Completes when the worker pauses and no effect runs. */
    private Mono<Void> paused() {
        return Mono.defer(() -> worker.pausing.begun())
                .then(Mono.fromSupplier(() -> {
                    running().forEach(EffectAttempt::withdrawUnlessBegun);
                    return running().isEmpty();
                }))
                .filter(isIdle -> isIdle)
                .switchIfEmpty(Mono.delay(Calls.PAUSE, timers).then(Mono.empty()))
                .repeat()
                .next()
                .then();
    }

    /**
     * Completes when an event waits for a call that hangs from an expired lease, which only another process can repeat,
     * and the other effects have ended. It first leaves time for the waiting event to be listed.
     */
    private Mono<Void> stuck() {
        return worker.unreturned.isEmpty()
                ? Mono.never()
                : Mono.delay(ConsumerWorker.SLOW_EFFECT.plus(GRACE), timers)
                        .thenMany(Mono.delay(Calls.PAUSE, timers)
                                .map(due -> drain())
                                .repeat()
                                .takeUntil(state -> state != Draining.GOES_ON))
                        .repeat()
                        .filter(state -> state == Draining.DONE)
                        .next()
                        .then();
    }

    /** Lets no attempt begin while that can make this lease idle soon. */
    private synchronized Draining drain() {
        isDraining =
                blocked.stream().anyMatch(worker.unreturned::contains) && !hasAttemptOlderThan(LONGEST_DRAIN.toNanos());
        if (!isDraining) {
            return Draining.OFF;
        }
        return running.isEmpty() ? Draining.DONE : Draining.GOES_ON;
    }

    /** Wraps a call that renews the lease. An answer resets the lease's age, and an empty result marks it as lost. */
    <T> Mono<T> renewing(Mono<T> call) {
        return Mono.defer(() -> {
            long sentAt = now();
            return call.timeout(BuiltIn.LEASE, timers)
                    .doOnNext(held -> renewedAt = sentAt)
                    .switchIfEmpty(Mono.fromRunnable(() -> isLost = true));
        });
    }

    private long now() {
        return timers.now(TimeUnit.NANOSECONDS);
    }

    private boolean isYoungerThan(Duration age) {
        return now() - renewedAt < age.toNanos();
    }

    /** Cancels the effects whenever the lease gets too old for them, and completes when it may have expired. */
    private Mono<Void> lapse() {
        return Mono.defer(() -> {
                    boolean isTrusted = isYoungerThan(TRUSTED);
                    if (!isTrusted) {
                        cancelEffects();
                    }
                    long wait = renewedAt + (isTrusted ? TRUSTED : BuiltIn.LEASE).toNanos() - now();
                    return Mono.delay(Duration.ofNanos(Math.max(0, wait)), timers);
                })
                .repeat(() -> isYoungerThan(BuiltIn.LEASE))
                .then()
                .doOnSuccess(lapsed -> cancelEffects());
    }

    Mono<Void> run(EffectContext context, Mono<Void> effect, Runnable onSuccess) {
        return run(
                new EffectAttempt(worker.calls, context, EventQueues.ANY_KEY, lease -> Mono.empty()),
                effect,
                onSuccess);
    }

    /**
     * Runs an attempt as soon as it may begin. Once it has begun, it goes on even if the subscriber cancels.
     *
     * @param onSuccess runs before the lease can end
     */
    Mono<Void> run(EffectAttempt attempt, Mono<Void> effect, Runnable onSuccess) {
        return Mono.defer(() -> enter(attempt)
                ? untilReturned(attempt, effect, onSuccess)
                : Mono.delay(Calls.PAUSE, timers)
                        .repeat(() -> !mayBegin(attempt))
                        .then(run(attempt, effect, onSuccess)));
    }

    private Mono<Void> untilReturned(EffectAttempt attempt, Mono<Void> effect, Runnable onSuccess) {
        return attempt.run(effect)
                .filter(hasSucceeded -> hasSucceeded && worker.stop.mayAcknowledge())
                .doOnNext(succeeded -> onSuccess.run())
                .doOnTerminate(() -> onReturned(attempt))
                .cache()
                .switchIfEmpty(Mono.defer(this::afterCancellation))
                .then();
    }

    /** Fails a cancelled attempt after the length of a lease, so that its effect has time to stop before a retry. */
    private Mono<Boolean> afterCancellation() {
        return Mono.delay(BuiltIn.LEASE, timers)
                .then(Mono.error(new TimeoutException("It was cancelled, because the cluster has answered too late")));
    }

    /** Whether an attempt may begin now. A call that still hangs from an earlier lease holds up only its own key. */
    private synchronized boolean mayBegin(EffectAttempt attempt) {
        return !hasEnded
                && !isHeldBack
                && !isDraining
                && !worker.stop.isBegun()
                && !worker.pausing.isBegun()
                && isYoungerThan(GRACE)
                && !worker.unreturned.contains(attempt.context.id())
                && inherited.stream().noneMatch(attempt::excludes);
    }

    private synchronized boolean enter(EffectAttempt attempt) {
        attempt.begunAt = now();
        String id = attempt.context.id();
        if (worker.unreturned.contains(id)) {
            blocked.add(id);
        } else {
            blocked.remove(id);
        }
        return mayBegin(attempt) && running.add(attempt) && worker.unreturned.add(id);
    }

    private void onReturned(EffectAttempt attempt) {
        worker.unreturned.remove(attempt.context.id());
        forget(attempt);
    }

    private void forget(EffectAttempt attempt) {
        boolean isLast;
        ConsumerLease next;
        synchronized (this) {
            running.remove(attempt);
            inherited.remove(attempt);
            isLast = running.isEmpty() && hasEnded;
            next = heir;
        }
        if (next != null) {
            next.forget(attempt);
        } else if (isLast) {
            stopWaiting();
        }
    }

    private void stopWaiting() {
        // The result is ignored, because the emission fails only if the sink is complete already.
        var unused = returned.tryEmitEmpty();
    }

    /** Whether this lease is lost, its cancelled effects have had their time to stop, and calls still hang. */
    synchronized boolean needsHeir() {
        return isLost && !running.isEmpty() && now() - cancelledAt >= BuiltIn.LEASE.toNanos();
    }

    /** Takes over the hanging calls of a lease that an operator has ended, so that this lease waits for them. */
    void inheritFrom(ConsumerLease former) {
        synchronized (this) {
            inherited.addAll(former.passTo(this));
            running.addAll(inherited);
        }
        former.stopWaiting();
    }

    private synchronized List<EffectAttempt> passTo(ConsumerLease next) {
        heir = next;
        return running();
    }

    synchronized boolean hasInheritedCalls() {
        return !inherited.isEmpty();
    }

    /** Whether an attempt has been running for longer than both the {@link #GRACE} and so many nanoseconds. */
    synchronized boolean hasAttemptOlderThan(long nanos) {
        long since = now() - Math.max(nanos, GRACE.toNanos());
        return running.stream().anyMatch(attempt -> attempt.begunAt - since < 0);
    }

    /** Sets whether attempts have to wait, and returns whether none is running. */
    synchronized boolean holdBack(boolean mustWait) {
        isHeldBack = mustWait;
        return running.isEmpty();
    }

    private synchronized List<EffectAttempt> running() {
        return List.copyOf(running);
    }

    private synchronized void endWork() {
        hasEnded = true;
    }

    private Mono<Void> end(Function<Boolean, Mono<?>> acknowledge) {
        endWork();
        running().forEach(EffectAttempt::withdrawUnlessBegun);
        if (running().isEmpty()) {
            return lastCall(acknowledge);
        }
        Mono<Void> overdue = worker.stop.overdue().doOnSuccess(none -> cancelEffects());
        Mono<Void> gone = (isLost ? Mono.<Void>empty() : lapse()).doOnSuccess(none -> onGone());
        return Mono.firstWithSignal(
                        returned.asMono(),
                        Mono.when(gone, overdue, renewals(acknowledge), reports())
                                .then(Mono.never()))
                .then(lastCall(acknowledge));
    }

    /** Renews the lease while effects end; even a lost lease, because a revoked one still keeps other workers out. */
    private Mono<Void> renewals(Function<Boolean, Mono<?>> acknowledge) {
        return Mono.<Object>defer(() ->
                        isLost || isYoungerThan(BuiltIn.LEASE) ? renewing(acknowledge.apply(false)) : Mono.empty())
                .switchIfEmpty(Mono.fromRunnable(this::onGone))
                .onErrorComplete(ConsumerWorker::mayPass)
                .then(Mono.delay(ConsumerWorker.RENEWAL, timers))
                .repeat()
                .then()
                .doOnError(closed -> onGone())
                .onErrorComplete(RaftException.class);
    }

    /** Reports the effects that hold up the handover, beginning after the grace of a cancelled worker is over. */
    private Mono<Void> reports() {
        return Mono.delay(GRACE.plus(ConsumerWorker.RENEWAL), timers)
                .flatMapIterable(due -> running())
                .take(REPORTED_EFFECTS)
                .flatMap(attempt -> attempt.report.apply(this))
                .repeat(() -> !running().isEmpty())
                .then();
    }

    /** Sends the last acknowledgement. It retries while the lease may be valid, so that no effect is repeated. */
    private Mono<Void> lastCall(Function<Boolean, Mono<?>> acknowledge) {
        Mono<Void> call = Mono.defer(() -> isLost || !isYoungerThan(BuiltIn.LEASE.multipliedBy(2))
                        ? Mono.empty()
                        : renewing(acknowledge.apply(now() - cancelledAt >= BuiltIn.LEASE.toNanos())))
                .doOnError(ConsumerWorker::mayPass, failure -> leave())
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Calls.PAUSE)
                        .scheduler(timers)
                        .filter(failure -> ConsumerWorker.mayPass(failure) && isYoungerThan(BuiltIn.LEASE)))
                .then();
        return Mono.firstWithSignal(
                worker.ifPossible(call),
                Mono.delay(ConsumerWorker.CALL_TIMEOUT, timers)
                        .doOnNext(due -> leave())
                        .then(Mono.never()));
    }

    private void onGone() {
        cancelEffects();
        leave();
    }

    private void leave() {
        // The result is ignored, because the emission fails only if the sink has ended already.
        var unused = left.tryEmitEmpty();
    }

    private void cancelEffects() {
        List<EffectAttempt> attempts =
                running().stream().filter(EffectAttempt::isCancellable).toList();
        if (!attempts.isEmpty()) {
            // The time is noted first, because a cancellation may at once lead to lastCall, which reads it.
            cancelledAt = now();
            attempts.forEach(EffectAttempt::cancel);
        }
    }
}
