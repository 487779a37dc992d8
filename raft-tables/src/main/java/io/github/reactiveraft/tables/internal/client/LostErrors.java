package io.github.reactiveraft.tables.internal.client;

import java.time.Duration;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Notices effects that will never signal. If code on one of Reactor's schedulers throws an error such as
 * {@link NoClassDefFoundError}, Reactor tells only the hook of the schedulers, and not the subscriber. The hook does
 * not say whose task it was, so an effect counts as failed if it has not ended some seconds after such an error.
 */
final class LostErrors {

    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Scheduler timers;
    private volatile Sinks.One<Throwable> thrown = Sinks.one();

    LostErrors(Scheduler timers) {
        this.timers = timers;
    }

    /** The hook has a key of its own, so it leaves those of the application alone. */
    Mono<Void> noticedDuring(Mono<Void> work) {
        return Mono.using(
                () -> {
                    String key = "raft-consumer-" + System.identityHashCode(this);
                    Schedulers.onHandleError(key, (thread, error) -> onError(error));
                    return key;
                },
                key -> work,
                Schedulers::resetOnHandleError);
    }

    private void onError(Throwable error) {
        if (Exceptions.isJvmFatal(error)) {
            // The result does not matter, because only the first error counts.
            thrown.tryEmitValue(error);
        }
    }

    /** Fails some seconds after the next such error. For one effect at a time. */
    Mono<Void> next() {
        return Mono.defer(() -> {
            Sinks.One<Throwable> fresh = Sinks.one();
            thrown = fresh;
            return fresh.asMono()
                    .delayElement(GRACE, timers)
                    .flatMap(error -> Mono.error(new IllegalStateException(
                            "The effect has not ended since a scheduler's task threw " + error, error)));
        });
    }
}
