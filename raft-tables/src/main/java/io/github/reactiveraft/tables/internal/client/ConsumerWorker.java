package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.session.OwnSession;
import io.github.reactiveraft.api.session.SubscriberHooks;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/** Works for a durable consumer: takes its lease with some events, runs their effects, and acknowledges them. */
public final class ConsumerWorker<E> implements Supplier<Mono<Void>> {

    private static final Logger LOG = LoggerFactory.getLogger(ConsumerWorker.class);

    /** How long the worker waits for a call that it can do without, such as a report or the release of its lease. */
    static final Duration CALL_TIMEOUT = BuiltIn.LEASE.multipliedBy(3).dividedBy(10);

    static final Duration RENEWAL = BuiltIn.LEASE.dividedBy(10);

    static final Duration POLL = Duration.ofSeconds(1);

    /** An effect that takes longer is listed as failed work, but goes on. */
    static final Duration SLOW_EFFECT = Duration.ofMinutes(1);

    private static final String HANDOVER_CAUSE =
            BuiltIn.Failed.HOLDS_UP_HANDOVER + " of its consumer waits until this effect returns, or its process ends";
    private static final String THREAD_CAUSE = BuiltIn.Failed.WAITS
            + "The effect waits for a thread, because other calls hold all that limitBlockingThreads allows";

    private static final Object PAUSE_END = new Object();

    /** The events in a first page. A claim returns as many, so this number is known to fit the cluster's limits. */
    static final int PAGE_EVENTS = 100;

    /** The most events that parallel deliveries fetch at a time. It falls if the cluster cannot send so many. */
    volatile int maxPageEvents = 32 * PAGE_EVENTS;

    final Calls calls;
    private final LostErrors lostErrors;
    final DurableConsumer<E> consumer;
    private final @Nullable Parallelism<E> parallelism;
    private final JsonType type;
    private final Function<Delivery<E>, ? extends Publisher<?>> effect;
    private final AtomicLong keyCount = new AtomicLong();

    /** The ids of the deliveries whose effects are running, under any of this worker's leases. */
    final Set<String> unreturned = ConcurrentHashMap.newKeySet();

    final WorkerStop stop;

    /** The present pause, or the next one. */
    volatile WorkerPause pausing = new WorkerPause();

    private volatile boolean hasPaused;
    private volatile String lastProblem = "";
    private volatile boolean hasToldLevel;
    private volatile boolean hasLetOthersClaim;

    /** The latest lease under which effects have run in parallel. */
    private volatile @Nullable ConsumerLease latest;

    /**
     * How many effects may run at a time, and which events must stay in their order.
     *
     * @param orderingKey null for the one that the consumer declares
     */
    public record Parallelism<E>(int concurrency, @Nullable Function<? super E, ?> orderingKey) {
        public Parallelism {
            if (concurrency < 1 || concurrency > BuiltIn.DELIVERY_WINDOW) {
                throw new IllegalArgumentException(
                        "The concurrency must be 1 to " + BuiltIn.DELIVERY_WINDOW + ", but is " + concurrency);
            }
        }
    }

    /** Without a parallelism, it runs one effect after the other. */
    public ConsumerWorker(
            Calls calls,
            DurableConsumer<E> consumer,
            @Nullable Parallelism<E> parallelism,
            Function<Delivery<E>, ? extends Publisher<?>> effect) {
        this.calls = calls;
        this.lostErrors = new LostErrors(calls.timers);
        this.stop = new WorkerStop(calls.timers);
        this.consumer = consumer;
        this.parallelism = parallelism;
        this.type = TypeMapper.of(consumer.eventType());
        this.effect = effect;
    }

    /**
     * Runs the worker; subscribe only once. A cancellation begins an orderly stop and does not cancel the work itself,
     * because even a claim that is under way may get a lease, which must then be released.
     */
    public Mono<Void> run() {
        return Mono.create(sink -> {
            calls.runningEffects.workers.add(this);
            Disposable hook = Objects.requireNonNullElse(calls.raft.delayCloseFor(this), Disposables.disposed());
            stop.finished()
                    .doOnSuccess(none -> calls.runningEffects.workers.remove(this))
                    .subscribe(null, null, hook::dispose);
            Mono<Void> work = stop.track(lostErrors.noticedDuring(work()));
            AtomicBoolean isCancelled = new AtomicBoolean();
            sink.onCancel(() -> {
                isCancelled.set(true);
                stop.abandon();
            });
            // A framework that has paused the worker is shutting down, and the subscriber must not run within that.
            work.then(stop.handedOver())
                    .then(Mono.defer(
                            () -> hasPaused ? Mono.delay(POLL, calls.timers).then() : Mono.empty()))
                    .doOnError(failure -> isCancelled.get(), this::report)
                    .onErrorComplete(failure -> isCancelled.get())
                    .contextWrite(Context.of(sink.contextView()).put(ConsumerWorker.class, true))
                    .subscribe(null, sink::error, sink::success);
        });
    }

    /**
     * Turns a stop into a pause, for a framework that cannot know whether the application still needs its workers. The
     * worker goes on when {@code end} completes, unless it was cancelled, stopped or closed until then.
     */
    public static Context pausingUntil(Mono<Void> end) {
        return Context.of(PAUSE_END, end);
    }

    /**
     * Begins to stop at once. The result completes when the worker has handed over, or soon after the grace.
     *
     * @param caller may ask for a {@linkplain #pausingUntil pause}
     */
    public Mono<Void> stop(Duration grace, ContextView caller) {
        if (!caller.hasKey(PAUSE_END)) {
            stop.begin(grace);
            return awaitHandOver();
        }
        WorkerPause pause = pausing;
        hasPaused = true;
        pause.begin();
        caller.<Mono<Void>>get(PAUSE_END).subscribe(null, null, () -> resume(pause));
        return unlessOwnEffect(Mono.firstWithSignal(pause.idle(), stop.finished()))
                .take(grace, calls.timers);
    }

    private void resume(WorkerPause pause) {
        if (pause.equals(pausing) && !stop.isBegun()) {
            LOG.warn(
                    "consumer={} goes on, because the shutdown takes long and may be waiting for its effects. They"
                            + " may find their beans closed, or be repeated. To prevent that, call stopWorkers first",
                    consumer.name());
            pausing = new WorkerPause();
        }
        pause.end();
    }

    /** Whether this worker uses the same node or client as the given calls, through whichever {@code ServiceClient}. */
    @SuppressWarnings("ReferenceEquality") // A proxy that forwards equals() is not equal to itself.
    boolean worksThrough(Calls other) {
        return calls.raft == other.raft || calls.raft.equals(other.raft);
    }

    /**
     * Stops the worker before its client closes, and waits for the handover. A stop that was asked for is not changed.
     */
    @Override
    public Mono<Void> get() {
        if (isOwnEffect(Context.empty())) {
            // The close cancels this effect, and an interrupt would end its wait for that close.
            EffectThreads.spareThisThread();
        }
        stop.onClose();
        return awaitHandOver();
    }

    /** An effect that closes its own client or application would wait for itself. */
    private boolean isOwnEffect(ContextView caller) {
        EffectContext running = caller.getOrDefault(EffectContext.class, EffectThreads.ofThisThread());
        return running != null && unreturned.contains(running.id());
    }

    /** Completes when a stopping worker has handed over or run out of time; at once if the worker is not stopping. */
    Mono<Void> awaitHandOver() {
        return unlessOwnEffect(stop.handedOver());
    }

    private Mono<Void> unlessOwnEffect(Mono<Void> wait) {
        return Mono.deferContextual(caller -> isOwnEffect(caller) ? Mono.empty() : wait);
    }

    private Mono<Void> work() {
        Mono<BuiltIn.Backlog> claimable = readOwn(new BuiltIn.GetBacklog(consumer.name()))
                .doOnNext(backlog -> hasLetOthersClaim = hasLetOthersClaim && !backlog.leased())
                .flatMap(backlog -> backlog.waiting() == 0
                        ? awaitEvent(backlog).map(emitted -> backlog)
                        : backlog.leased() && toSucceed() == null
                                ? pause(POLL).then(Mono.empty())
                                : letOthersClaimFirst(backlog));
        Mono<BuiltIn.Backlog> unlessPaused = Mono.defer(() -> pausing.sitOut())
                .then(Mono.defer(() -> Mono.firstWithSignal(pausing.begun().then(Mono.empty()), claimable)));
        return Mono.firstWithSignal(stop.begun().then(Mono.empty()), unlessPaused)
                .flatMap(this::claim)
                .onErrorResume(
                        ConsumerWorker::mayPass,
                        problem ->
                                Mono.<Void>fromRunnable(() -> report(problem)).then(pause(POLL)))
                .repeat(() -> !stop.isBegun())
                .onErrorComplete(RaftException.Closed.class)
                .then();
    }

    /**
     * A worker cannot repeat a call of its own that still hangs from an expired lease, but another process can. So it
     * waits once before it claims a free lease, and is empty then.
     */
    private Mono<BuiltIn.Backlog> letOthersClaimFirst(BuiltIn.Backlog backlog) {
        hasLetOthersClaim = !hasLetOthersClaim && !backlog.leased() && !unreturned.isEmpty();
        return hasLetOthersClaim ? pause(ConsumerLease.GRACE).then(Mono.empty()) : Mono.just(backlog);
    }

    /** Also a rejection: the consumer may be new, and the member that answers may have the former release. */
    static boolean mayPass(Throwable failure) {
        return failure instanceof TimeoutException
                || (failure instanceof RaftException
                        && !(failure instanceof RaftException.Closed)
                        && !(failure instanceof RaftException.Fatal));
    }

    void report(Throwable problem) {
        String text = String.valueOf(problem.getMessage());
        boolean isNews = (problem instanceof RaftException.Rejected || problem instanceof RaftException.ResultLost)
                && !text.equals(lastProblem);
        lastProblem = text;
        LOG.atLevel(isNews ? Level.WARN : Level.DEBUG).log("consumer={} will try again: {}", consumer.name(), text);
    }

    /** Waits for the duration, or until the worker begins to stop or to pause. */
    Mono<Void> pause(Duration duration) {
        return Mono.firstWithSignal(
                stop.begun(),
                Mono.defer(() -> pausing.begun()),
                Mono.delay(duration, calls.timers).then());
    }

    /** Submits a command that takes, renews or releases the lease, apart from the client's other commands. */
    <R> Mono<R> submitOwn(Command<R> command) {
        return calls.submit(command).contextWrite(OwnSession::mark);
    }

    /** Runs a query that the worker depends on, apart from the client's other calls; see {@link OwnSession}. */
    <R> Mono<R> readOwn(Query<R> query) {
        return calls.read(query, ReadMode.LINEARIZABLE).contextWrite(OwnSession::mark);
    }

    /** Emits when a new event comes, or completes empty after {@link #POLL}. If the watch fails, the poll suffices. */
    private Mono<?> awaitEvent(BuiltIn.Backlog backlog) {
        Mono<?> event = calls.raft
                .watch(backlog.topic(), backlog.index() + 1)
                .next()
                .onErrorResume(RaftException.class, failed -> Mono.never());
        Scheduler polls =
                calls.timers instanceof SkippingScheduler skipping ? skipping.withoutSkippedTime() : calls.timers;
        return Mono.firstWithSignal(event, Mono.delay(POLL, polls).then());
    }

    private Mono<Void> claim(BuiltIn.Backlog backlog) {
        if (parallelism != null && !backlog.canSettle() && !hasToldLevel) {
            hasToldLevel = true;
            LOG.warn("consumer={} runs one effect at a time until the cluster is at feature level 3", consumer.name());
        }
        long claimedAt = calls.timers.now(TimeUnit.NANOSECONDS);
        ConsumerLease former = backlog.leased() ? toSucceed() : null;
        return (former == null ? submitOwn(new BuiltIn.Claim(consumer.name())) : succeed(former))
                .timeout(BuiltIn.LEASE, calls.timers)
                .flatMap(batch -> {
                    ConsumerLease lease = new ConsumerLease(this, batch.lease(), claimedAt);
                    if (parallelism == null || !backlog.canSettle()) {
                        return new SerialDeliveries<>(this, lease).run(batch.events(), backlog.canSettle());
                    }
                    if (former != null) {
                        lease.inheritFrom(former);
                    }
                    latest = lease;
                    return new ParallelDeliveries<>(this, lease, parallelism, backlog).run(batch.events());
                })
                .onErrorMap(InvalidValueException.class, Calls::unreadable);
    }

    /** The latest lease if it is lost and still has hanging calls, which the next lease inherits; else null. */
    private @Nullable ConsumerLease toSucceed() {
        ConsumerLease former = latest;
        return former != null && former.needsHeir() ? former : null;
    }

    /** Asks for the lease that follows a revoked one. Empty after a pause if the leader grants none. */
    private Mono<BuiltIn.Batch> succeed(ConsumerLease former) {
        return submitOwn(new BuiltIn.Settle(consumer.name(), BuiltIn.revoked(former.number), List.of(), 0, 0, false))
                .filter(batch -> batch.lease() > 0)
                .switchIfEmpty(pause(POLL).then(Mono.empty()));
    }

    /** Workers of all releases must compute the same id. Members recognize it among idempotency keys. */
    Delivery<E> deliveryOf(BuiltIn.Waiting event) {
        String id = consumer.name() + "-" + event.time() + "-" + event.index() + "-" + event.number()
                + calls.deliverySuffix;
        return new Delivery<>(id, consumer.eventType().cast(type.decode(Json.utf8(event.json()))));
    }

    /**
     * An event on its way to the effect.
     *
     * @param key its ordering key; null if effects run one after the other
     * @param overtakes see {@link EffectContext}
     */
    record Task<E>(
            BuiltIn.Waiting event,
            Delivery<E> delivery,
            @Nullable Object key,
            boolean overtakes) {}

    /** Runs the effect for an event once, and lists it as failed work while it is slow. Subscribe only once. */
    Mono<Void> attempt(ConsumerLease lease, Task<E> task, Runnable onSuccess) {
        Delivery<E> delivery = task.delivery();
        EffectContext own = new EffectContext(
                delivery.id(),
                task.overtakes(),
                Optional.of(() -> delivery.id() + "-reserve-" + lease.number + "-" + keyCount.incrementAndGet()));
        Mono<Void> ended = UserCodeGuard.from(Flux.defer(() -> SubscriberHooks.withheldFrom(effect.apply(delivery)))
                        .contextWrite(context -> context.put(EffectContext.class, own)))
                .then();
        EffectAttempt attempt = new EffectAttempt(
                calls,
                own,
                Objects.requireNonNullElse(task.key(), EventQueues.ANY_KEY),
                heldUp -> tellRunning(heldUp, task, HANDOVER_CAUSE));
        Mono<Void> slow = Mono.delay(SLOW_EFFECT, calls.timers)
                .flatMap(due -> attempt.waitsForThread()
                        ? tell(lease, task.event(), THREAD_CAUSE, BuiltIn.LEASE)
                        : tellRunning(lease, task, whySlow(lease, task)))
                .repeat()
                .then();
        return Mono.firstWithSignal(lease.run(attempt, Mono.firstWithSignal(lostErrors.next(), ended), onSuccess), slow)
                .doOnError(failure -> LOG.warn(
                        "consumer={} id={} the effect has failed, and will be tried again",
                        consumer.name(),
                        delivery.id(),
                        failure));
    }

    private String whySlow(ConsumerLease lease, Task<E> task) {
        return unreturned.contains(task.delivery().id())
                ? barrierNote(lease, task.event(), task.key()) + "The effect has not ended within "
                        + SLOW_EFFECT.toSeconds() + " s"
                : BuiltIn.Failed.WAITS + "The effect has not begun, because an earlier call has not returned";
    }

    /**
     * Names the barrier through which a failing or slow event holds up all later ones; empty without one. A barrier
     * that only waits is not listed itself, because operators discard what is listed.
     */
    static String barrierNote(ConsumerLease lease, BuiltIn.Waiting event, @Nullable Object key) {
        long heldUp = lease.heldUpEvent;
        return heldUp == 0
                ? ""
                : BuiltIn.Failed.HOLDS_UP + "All later events wait, because the empty ordering key of event "
                        + (EventQueues.ANY_KEY.equals(key) ? event.number() : heldUp)
                        + " is a barrier: see emptyKeyIsOrdinary(). ";
    }

    /** Lists an effect that is still running, with what an operator needs to find its call. */
    private Mono<Void> tellRunning(ConsumerLease lease, Task<E> task, String what) {
        String ofKey = task.key() == null ? "" : " for " + OrderingKeys.describe(task.key());
        return EffectThreads.processOf(calls.timers)
                .map(process -> what + ". The call" + ofKey + " is running in " + process)
                .doOnNext(cause -> LOG.warn(
                        "consumer={} event={} {}", consumer.name(), task.event().number(), what))
                .flatMap(cause -> tell(lease, task.event(), cause, BuiltIn.LEASE));
    }

    /** Lists the event as failed work. The next failure tries again if this does not get through. */
    Mono<Void> tell(ConsumerLease lease, BuiltIn.Waiting event, String cause) {
        return tell(lease, event, cause, CALL_TIMEOUT);
    }

    Mono<Void> tell(ConsumerLease lease, BuiltIn.Waiting event, String cause, Duration timeout) {
        return ifPossible(calls.submit(new BuiltIn.Report(
                        consumer.name(), lease.number, event.number(), BuiltIn.Failed.shortened(cause)))
                .timeout(timeout, calls.timers));
    }

    /** For a call that only saves time, or that is made again anyway. */
    Mono<Void> ifPossible(Mono<?> call) {
        return call.doOnError(this::report)
                .onErrorComplete(failure -> failure instanceof RaftException || failure instanceof TimeoutException)
                .then();
    }
}
