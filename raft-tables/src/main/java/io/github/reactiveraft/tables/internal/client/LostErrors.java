package io.github.reactiveraft.tables.internal.client;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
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
    private final AtomicReference<Sinks.One<Throwable>> thrown = new AtomicReference<>(Sinks.one());

    LostErrors(Scheduler timers) {
        this.timers = timers;
    }

    /** The hook has a key of its own, so it leaves those of the application alone. */
    Mono<Void> noticedDuring(Mono<Void> work) {
        return Mono.using(
                () -> {
                    String key = "raft-consumer-" + System.identityHashCode(this);
                    Schedulers.onHandleError(key, hookOf(new WeakReference<>(this)));
                    return key;
                },
                key -> work,
                Schedulers::resetOnHandleError);
    }

    /** The hook is global. It must not keep a worker whose timers are gone, such as that of a closed simulation. */
    private static BiConsumer<Thread, Throwable> hookOf(WeakReference<LostErrors> reference) {
        return (thread, error) -> {
            LostErrors owner = reference.get();
            if (owner != null) {
                owner.onError(error);
            }
        };
    }

    private void onError(Throwable error) {
        if (Exceptions.isJvmFatal(error)) {
            Objects.requireNonNull(thrown.getAndSet(Sinks.one())).emitValue(error, Sinks.EmitFailureHandler.FAIL_FAST);
        }
    }

    /** Fails some seconds after the next such error. */
    Mono<Void> next() {
        return Mono.defer(() -> Objects.requireNonNull(thrown.get()).asMono())
                .delayElement(GRACE, timers)
                .flatMap(error -> Mono.error(new IllegalStateException(
                        "The effect has not ended since a scheduler's task threw " + error, error)));
    }
}
