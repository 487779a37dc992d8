package io.github.reactiveraft.tables.internal.client;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/** The steps in which a {@link ConsumerWorker} stops (ADR 0086). For any thread. */
final class WorkerStop {

    private static final Duration LONGEST_GRACE = Duration.ofDays(365);

    private final Scheduler timers;

    // The steps, in their order.
    private final Sinks.Empty<Void> begun = Sinks.empty();
    private final Sinks.Empty<Void> overdue = Sinks.empty();
    private final Sinks.Empty<Void> awaited = Sinks.empty();

    /** All parts of the worker have ended. */
    private final Sinks.Empty<Void> finished = Sinks.empty();

    private final AtomicInteger partCount = new AtomicInteger();
    private volatile boolean isBegun;
    private volatile boolean mayAcknowledge = true;

    WorkerStop(Scheduler timers) {
        this.timers = timers;
    }

    /** Lets no further effect begin, and cancels the running ones after the grace. */
    void begin(Duration grace) {
        isBegun = true;
        signal(begun);
        Mono<Void> late = Mono.delay(grace.compareTo(LONGEST_GRACE) < 0 ? grace : LONGEST_GRACE, timers)
                .doOnTerminate(() -> {
                    mayAcknowledge = false;
                    signal(overdue);
                })
                .then(Mono.delay(ConsumerWorker.CALL_TIMEOUT, timers))
                .then();
        Mono.firstWithSignal(finished.asMono(), late).onErrorComplete().subscribe(null, null, () -> signal(awaited));
    }

    /** The client closes. A stop that was asked for is not changed. */
    void onClose() {
        if (!isBegun) {
            abandon();
        }
    }

    /**
     * Stops, and counts no further effect as done: the application may close what effects use, and errors may then be
     * caught and pass for success.
     */
    void abandon() {
        mayAcknowledge = false;
        begin(ConsumerLease.GRACE);
    }

    boolean isBegun() {
        return isBegun;
    }

    boolean mayAcknowledge() {
        return mayAcknowledge;
    }

    Mono<Void> begun() {
        return begun.asMono();
    }

    /** Completes when the grace is over for the effects of a lease that ends now. */
    Mono<Void> overdue() {
        return isBegun
                ? overdue.asMono()
                : Mono.delay(ConsumerLease.GRACE, timers).then();
    }

    /** Completes when the worker has handed over or run out of time; at once if it is not stopping. */
    Mono<Void> handedOver() {
        return Mono.defer(() -> isBegun ? awaited.asMono() : Mono.empty());
    }

    Mono<Void> finished() {
        return finished.asMono();
    }

    /** Keeps the worker from counting as finished until this part has ended. Subscribe to the result exactly once. */
    Mono<Void> track(Mono<Void> part) {
        partCount.incrementAndGet();
        return part.doOnTerminate(() -> {
            if (partCount.decrementAndGet() == 0) {
                signal(finished);
            }
        });
    }

    static void signal(Sinks.Empty<Void> sink) {
        // The result is ignored, because the emission fails only if the sink is complete already.
        var unused = sink.tryEmitEmpty();
    }
}
