package io.github.reactiveraft.tables.internal.client;

import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * A time in which a {@link ConsumerWorker} begins no effect and claims no lease. Running effects go on, and the worker
 * hands over if they all end meanwhile. Each pause is used once. For any thread.
 */
final class WorkerPause {

    private final Sinks.Empty<Void> begun = Sinks.empty();
    private final Sinks.Empty<Void> idle = Sinks.empty();
    private final Sinks.Empty<Void> ended = Sinks.empty();
    private volatile boolean isBegun;

    void begin() {
        isBegun = true;
        WorkerStop.signal(begun);
    }

    void end() {
        WorkerStop.signal(idle);
        WorkerStop.signal(ended);
    }

    boolean isBegun() {
        return isBegun;
    }

    Mono<Void> begun() {
        return begun.asMono();
    }

    /** Completes when the worker has no lease any more, or goes on. */
    Mono<Void> idle() {
        return idle.asMono();
    }

    /** For a worker without a lease. Completes when it may claim one. */
    Mono<Void> sitOut() {
        if (!isBegun) {
            return Mono.empty();
        }
        WorkerStop.signal(idle);
        return ended.asMono();
    }
}
