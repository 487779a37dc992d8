package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.tables.internal.client.EventQueues.Entry;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * One lease of a worker that runs effects in parallel. One stream runs the events that are first for their keys, a
 * second one brings back those that have failed after a pause, and a third one acknowledges and fetches events.
 */
final class ParallelDeliveries<E> {

    private static final Logger LOG = LoggerFactory.getLogger(ConsumerWorker.class);

    /** What succeeds within this time is acknowledged together. */
    private static final Duration TICK = Duration.ofMillis(20);

    /** How often it asks for new events while it has nothing to acknowledge. */
    private static final Duration FETCH_PAUSE = Duration.ofMillis(500);

    /** An event that has been failing for so long is listed as failed work. */
    private static final Duration REPORT_AFTER = Duration.ofSeconds(5);

    /** While more keys fail, the other system is probably down, and only every so many is reported. */
    private static final int REPORTED_KEYS = 100;

    private final ConsumerWorker<E> worker;
    private final Scheduler timers;
    private final ConsumerWorker.Parallelism<E> parallelism;
    private final ConsumerLease lease;
    private final Function<BuiltIn.Waiting, Object> orderingKeys;
    private final boolean passesWindow;
    private final EventQueues queues;
    private final EventFetcher fetcher;
    private final FailureTimeout failureTimeout;

    // Both hold one event of each key at most.
    private final Feed<Mono<Void>> runnable = new Feed<>();
    private final Feed<Mono<Entry>> paused = new Feed<>();

    // Only the third stream uses these.
    private long lastNumber;
    private long settledAt;
    private long backlogLeft;
    private boolean mayHaveMore = true;
    private int pageEvents = ConsumerWorker.PAGE_EVENTS;

    /** Why an event has no ordering key. No later one may begin, because it might have the same. */
    private volatile @Nullable Throwable withoutKey;

    /** A lower bound for the number of the oldest unfinished event. */
    private volatile long oldest;

    /** The number of the last event taken of those that waited at the claim. */
    private volatile long backlogEnd;

    ParallelDeliveries(
            ConsumerWorker<E> worker,
            ConsumerLease lease,
            ConsumerWorker.Parallelism<E> parallelism,
            BuiltIn.Backlog backlog) {
        this.worker = worker;
        this.timers = worker.calls.timers;
        this.lease = lease;
        this.parallelism = parallelism;
        this.orderingKeys = OrderingKeys.of(worker, parallelism.orderingKey());
        this.backlogLeft = Math.max(1, backlog.waiting());
        this.passesWindow = backlog.canPassWindow() && parallelism.orderingKey() == null;
        this.queues = new EventQueues(passesWindow, Tuning.of(timers));
        this.fetcher = new EventFetcher(worker, lease, passesWindow);
        this.settledAt = timers.now(TimeUnit.NANOSECONDS);
        this.failureTimeout = new FailureTimeout(settledAt);
    }

    /** Ends when all events are done, or the lease is lost or given up. */
    Mono<Void> run(List<BuiltIn.Waiting> first) {
        oldest = first.get(0).number();
        Mono<Void> effects = runnable.flux
                .flatMap(attempt -> attempt, parallelism.concurrency())
                .then();
        // Retries take half of the places at most, because a failure may take long.
        Mono<Void> retries = paused.flux
                .flatMap(pause -> pause, BuiltIn.DELIVERY_WINDOW)
                .flatMap(
                        entry -> Mono.create(ended -> runnable.add(retry(entry).doOnTerminate(ended::success))),
                        Math.max(1, parallelism.concurrency() / 2))
                .then();
        Mono<Void> work = Mono.firstWithSignal(effects, retries, exchange(first));
        return lease.during(work, this::acknowledgeAll).then(Mono.defer(this::afterLease));
    }

    /** The events to acknowledge in the next call. They are fewer once a call has been too large for the cluster. */
    private List<Long> nextDone() {
        List<Long> done = queues.done();
        return done.subList(0, Math.min(done.size(), mostDone()));
    }

    private int mostDone() {
        return worker.maxPageEvents > ConsumerWorker.PAGE_EVENTS ? BuiltIn.DELIVERY_WINDOW : worker.maxPageEvents;
    }

    private Mono<BuiltIn.Batch> acknowledgeAll(boolean isRelease) {
        List<Long> done = nextDone();
        if (done.size() < mostDone()) {
            return fetcher.settle(done, 0, 0, isRelease);
        }
        return fetcher.settle(done, 0, 0, false).flatMap(held -> {
            queues.acknowledged(done.size());
            return acknowledgeAll(isRelease);
        });
    }

    private void begin(Entry entry) {
        runnable.add(attempt(entry));
    }

    private Mono<Void> retry(Entry entry) {
        return Mono.defer(() -> failureTimeout.isGivingUp()
                ? Mono.fromRunnable(
                        () -> paused.add(Mono.delay(FETCH_PAUSE, timers).thenReturn(entry)))
                : attempt(entry));
    }

    private boolean overtakes(Entry entry) {
        return passesWindow && entry.event.number() - oldest >= BuiltIn.DELIVERY_WINDOW;
    }

    private Mono<Void> attempt(Entry entry) {
        return Mono.fromSupplier(() -> worker.deliveryOf(entry.event))
                .doOnError(unreadable -> LOG.warn(
                        "consumer={} event {} cannot be read by this release, so it waits with the later ones of its key: {}",
                        worker.consumer.name(),
                        entry.event.number(),
                        unreadable.toString()))
                .flatMap(delivery -> worker.attempt(
                        lease,
                        new ConsumerWorker.Task<>(entry.event, delivery, entry.key(), overtakes(entry)),
                        () -> succeeded(entry)))
                .doFirst(() -> queues.begun(entry, timers.now(TimeUnit.NANOSECONDS)))
                .doOnError(failure -> paused.add(pauseAfter(failure, entry)))
                .onErrorComplete();
    }

    private void succeeded(Entry entry) {
        failureTimeout.onSuccess(timers.now(TimeUnit.NANOSECONDS));
        queues.succeeded(entry).ifPresent(this::begin);
    }

    private Mono<Entry> pauseAfter(Throwable failure, Entry entry) {
        int count = queues.failed(entry);
        long now = timers.now(TimeUnit.NANOSECONDS);
        if (entry.event.number() > backlogEnd) {
            failureTimeout.onFailureOfLaterEvent();
        }
        failureTimeout.onFailure(now - entry.begunAt, now, queues);
        long millis = Math.min(BuiltIn.LEASE.toMillis(), Calls.PAUSE.toMillis() << Math.min(count - 1, Byte.SIZE));
        boolean isReported = now - entry.firstBegunAt >= REPORT_AFTER.toNanos()
                && (queues.failingCount() <= REPORTED_KEYS
                        || Math.floorMod(StoredRow.mix(entry.event.number()), queues.failingCount() / REPORTED_KEYS + 1)
                                == 0);
        String cause = ConsumerWorker.barrierNote(lease, entry.event, entry.key()) + failure;
        return (isReported ? worker.tell(lease, entry.event, cause) : Mono.<Void>empty())
                .then(Mono.delay(Duration.ofMillis(millis), timers))
                .thenReturn(entry);
    }

    private Mono<Void> exchange(List<BuiltIn.Waiting> first) {
        Flux<Boolean> rounds = Mono.delay(TICK, timers)
                .flatMap(tick -> isOver() ? Mono.just(false) : settleIfDue().onErrorResume(this::afterFailedCall))
                .repeat();
        return Mono.defer(() -> take(first))
                .thenMany(rounds)
                .takeWhile(goesOn -> goesOn)
                .then();
    }

    private boolean isOver() {
        if (queues.isEmpty()) {
            return (!mayHaveMore || withoutKey != null) && !lease.hasInheritedCalls();
        }
        long now = timers.now(TimeUnit.NANOSECONDS);
        if (failureTimeout.isGivingUp() && lease.hasAttemptOlderThan(failureTimeout.longestAttempt())) {
            // A call that hangs would hold up the handover, and with it all keys.
            failureTimeout.suspend();
        }
        boolean hasGivenUp = failureTimeout.hasGivenUp(now, queues);
        boolean isIdle = lease.holdBack(hasGivenUp);
        return hasGivenUp && isIdle;
    }

    /** Pauses and goes on after a failure that may pass, because a single failed call does not end the lease. */
    private Mono<Boolean> afterFailedCall(Throwable failure) {
        if (!ConsumerWorker.mayPass(failure) && !EventFetcher.mayBeTooLarge(failure)) {
            return Mono.error(failure);
        }
        worker.report(failure);
        pageEvents = Math.min(pageEvents, worker.maxPageEvents);
        return Mono.delay(Calls.PAUSE, timers).thenReturn(true);
    }

    /** False if the lease is lost. */
    private Mono<Boolean> settleIfDue() {
        List<Long> done = nextDone();
        long now = timers.now(TimeUnit.NANOSECONDS);
        if (queues.isEmpty()) {
            lease.heldUpEvent = 0;
        }
        boolean wantsMore = withoutKey == null
                && lease.heldUpEvent == 0
                && queues.hasRoom()
                && queues.workingCount() < parallelism.concurrency() + pageEvents;
        List<Long> again = queues.toFetchAgain(worker.maxPageEvents);
        if (done.isEmpty()
                && again.isEmpty()
                && !(wantsMore && mayHaveMore)
                && now - settledAt < (wantsMore ? FETCH_PAUSE : ConsumerWorker.RENEWAL).toNanos()) {
            return Mono.just(true);
        }
        settledAt = now;
        return fetcher.exchange(done, lastNumber, wantsMore ? pageEvents : 0, again)
                .flatMap(next -> {
                    if (next.events().size() == pageEvents && queues.workingCount() < parallelism.concurrency()) {
                        // The page was full and the effects have had to wait for it, so the next page is larger.
                        pageEvents = Math.min(2 * pageEvents, worker.maxPageEvents);
                    }
                    if (wantsMore && next.hasMore()) {
                        failureTimeout.onReading(now - TICK.toNanos(), timers.now(TimeUnit.NANOSECONDS));
                    }
                    queues.acknowledged(done.size());
                    oldest = Math.max(oldest, next.oldest());
                    mayHaveMore = !wantsMore || !next.events().isEmpty() || next.hasMore();
                    next.again()
                            .forEach(event -> queues.addAgain(event, orderingKeys.apply(event))
                                    .ifPresent(this::begin));
                    return take(next.events()).thenReturn(true);
                })
                .defaultIfEmpty(false);
    }

    private Mono<Void> take(List<BuiltIn.Waiting> events) {
        for (BuiltIn.Waiting event : events) {
            Optional<Entry> first;
            try {
                Object key = orderingKeys.apply(event);
                if (!queues.canAdd(key)) {
                    lease.heldUpEvent = event.number();
                    break;
                }
                first = queues.add(event, key);
            } catch (Throwable thrown) {
                withoutKey = thrown;
                LOG.warn(
                        "consumer={} event {} has no ordering key, so later ones wait",
                        worker.consumer.name(),
                        event.number(),
                        thrown);
                return worker.tell(lease, event, "It has no ordering key: " + thrown);
            }
            lastNumber = event.number();
            backlogEnd = backlogLeft-- > 0 ? lastNumber : backlogEnd;
            first.ifPresent(this::begin);
        }
        return Mono.empty();
    }

    /** The fault may be this worker's own. Any other one notices the free lease within that pause. */
    private Mono<Void> afterLease() {
        if (withoutKey instanceof InvalidValueException unreadable) {
            return Mono.error(unreadable);
        }
        return failureTimeout.isGivingUp() || withoutKey != null
                ? worker.pause(ConsumerWorker.POLL.plus(FETCH_PAUSE))
                : Mono.empty();
    }

    /**
     * Takes elements from any thread, which a {@link reactor.core.publisher.Sinks.Many} would refuse. It is subscribed
     * to first.
     */
    private static final class Feed<T> {
        private volatile @Nullable FluxSink<T> sink;
        final Flux<T> flux = Flux.create(subscribed -> sink = subscribed);

        void add(T element) {
            Objects.requireNonNull(sink).next(element);
        }
    }
}
