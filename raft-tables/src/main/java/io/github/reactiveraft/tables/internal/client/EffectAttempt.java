package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.session.BlockingCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** One attempt at an effect, which ends only when its blocking calls have returned too. For any thread. */
public final class EffectAttempt {

    final EffectContext context;

    /** Lists the event as one that holds up the handover of a lease. */
    final Function<ConsumerLease, Mono<Void>> report;

    private final Object key;

    private final Calls calls;
    private final BlockingCalls blockingCalls;
    private final Sinks.Empty<Void> cancelled = Sinks.empty();

    /** The blocking calls with which the effect has opened, for as long as it is not known to have got further. */
    private final List<EffectThreads.Call> unstarted = new ArrayList<>(0);

    private boolean isOpening = true;

    /** When its lease let it begin, in nanoseconds. */
    volatile long begunAt;

    private volatile boolean isOver;

    /** @param key the ordering key of its event */
    EffectAttempt(Calls calls, EffectContext context, Object key, Function<ConsumerLease, Mono<Void>> report) {
        this.key = key;
        this.calls = calls;
        this.context = context;
        this.report = report;
        this.blockingCalls = new BlockingCalls(this::onCallStarts, Threads::new, calls.timers);
    }

    /** Runs a call on a thread of the subscriber's effect, even if the guard of a recipe lies in between. */
    public static <T> Mono<T> blocking(Callable<? extends @Nullable T> call) {
        String withoutEffect = "DurableConsumer.blocking is not in an effect: return it as a part of the effect's Mono";
        return Mono.deferContextual(subscriber -> {
            EffectAttempt attempt = subscriber.getOrDefault(EffectAttempt.class, null);
            return attempt == null
                    ? BlockingCalls.<T>call(call, withoutEffect)
                    : BlockingCalls.<T>call(() -> EffectThreads.within(attempt.context, call), withoutEffect)
                            .contextWrite(attempt.blockingCalls::enclose);
        });
    }

    /** Emits true if the effect has succeeded, and false if it was cancelled. */
    Mono<Boolean> run(Mono<Void> effect) {
        Mono<Void> callsReturned = Mono.defer(() -> {
            isOver = true;
            return blockingCalls.running().orElse(Mono.empty());
        });
        calls.runningEffects.add(context);
        return Mono.firstWithSignal(
                        cancelled.asMono().thenReturn(false),
                        effect.contextWrite(
                                        outer -> blockingCalls.enclose(outer).put(EffectAttempt.class, this))
                                .thenReturn(true),
                        // This is subscribed to last, when the effect has begun to wait for something.
                        Mono.<Boolean>never().doFirst(this::onOpened))
                // Without hide(), Reactor would throw an error that it considers fatal.
                .onErrorResume(failure ->
                        callsReturned.then(Mono.<Boolean>error(failure).hide()))
                .delayUntil(hasSucceeded -> callsReturned)
                .doOnTerminate(() -> calls.runningEffects.remove(context));
    }

    private synchronized void onOpened() {
        isOpening = false;
    }

    private synchronized void onCallStarts() {
        if (isOver) {
            throw new IllegalStateException("The effect has ended, so its blocking call does not start");
        }
        isOpening = false;
        unstarted.clear();
    }

    /** Whether this attempt and the other must not run together, because their events have to keep their order. */
    boolean excludes(EffectAttempt other) {
        return key.equals(other.key) || key.equals(EventQueues.ANY_KEY) || other.key.equals(EventQueues.ANY_KEY);
    }

    /** Whether the effect has opened with a blocking call that has no thread yet. */
    synchronized boolean waitsForThread() {
        return calls.runningEffects.threads.areWaiting(unstarted);
    }

    /** False once the effect has signalled or was cancelled, although its blocking calls may go on. */
    boolean isCancellable() {
        return !isOver;
    }

    void cancel() {
        // The result is ignored, because the emission fails only if the attempt is cancelled already.
        var unused = cancelled.tryEmitEmpty();
    }

    /**
     * Cancels the attempt if it has opened with a blocking call that is still waiting for a thread. A call that follows
     * another wait is kept, because that may have been a payment. The effect gets no error, because it might catch that
     * and take it for a reason to undo something.
     */
    void withdrawUnlessBegun() {
        boolean isWithdrawn;
        synchronized (this) {
            isWithdrawn = calls.runningEffects.threads.withdraw(unstarted);
        }
        if (isWithdrawn) {
            cancel();
        }
    }

    private synchronized Disposable startCall(Runnable task) {
        EffectThreads.Call call = calls.runningEffects.threads.start(Schedulers.onSchedule(task), calls.timers);
        if (isOpening) {
            unstarted.add(call);
        } else {
            unstarted.clear();
        }
        return call;
    }

    private final class Threads implements Scheduler, Scheduler.Worker {

        @Override
        public Disposable schedule(Runnable task) {
            return startCall(task);
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            throw Exceptions.failWithRejectedNotTimeCapable();
        }

        @Override
        public Disposable schedulePeriodically(Runnable task, long delay, long period, TimeUnit unit) {
            throw Exceptions.failWithRejectedNotTimeCapable();
        }

        @Override
        public Worker createWorker() {
            return this;
        }

        @Override
        public void dispose() {}
    }
}
