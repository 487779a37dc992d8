package io.github.reactiveraft.recipes.internal;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Waits on behalf of blocking interfaces. {@link Mono#block} will not do: it subscribes before it refuses an event
 * loop, and an interrupt makes it drop the answer. Both would leave a lock that nobody knows of.
 */
public final class BlockingWait {

    private BlockingWait() {}

    /** Waits through interrupts, and keeps the thread's interrupt status. Throws the call's error. */
    public static <T> Optional<T> await(Mono<T> call) {
        requireAllowed();
        try {
            return Optional.ofNullable(call.toFuture().join());
        } catch (CompletionException failed) {
            throw causeOf(failed);
        }
    }

    /** Refuses an event loop, which might wait for itself. */
    public static void requireAllowed() {
        if (Schedulers.isInNonBlockingThread()) {
            throw new IllegalStateException("This call blocks, which thread "
                    + Thread.currentThread().getName() + " must not: move it to Schedulers.boundedElastic()");
        }
    }

    /** The error that a future has wrapped. */
    public static RuntimeException causeOf(Exception wrapper) {
        return Exceptions.propagate(Objects.requireNonNullElse(wrapper.getCause(), wrapper));
    }
}
