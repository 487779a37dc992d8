package io.github.reactiveraft.core.runtime;

import io.github.reactiveraft.api.spi.StorageException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/** Runs blocking file operations on a node's I/O scheduler, one at a time, in the order of subscription. */
public final class IoLane {

    private static final Duration PAUSE_WITHOUT_ROOM = Duration.ofSeconds(1);

    private final Scheduler scheduler;

    public IoLane(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * Runs the work on subscription and answers on the io thread. Cancelling drops the answer but never interrupts the
     * work, because an interrupt inside a {@code FileChannel} would close it. That is why this does not use
     * {@code subscribeOn}.
     */
    public <T> Mono<T> call(Supplier<T> work) {
        return Mono.create(sink -> {
            try {
                scheduler.schedule(() -> {
                    try {
                        sink.success(runNow(work));
                    } catch (RuntimeException | Error failed) {
                        // Errors too: without an answer, the node would wait for ever.
                        sink.error(failed);
                    }
                });
            } catch (RejectedExecutionException closed) {
                sink.error(closed);
            }
        });
    }

    /** Runs work without a result on the I/O thread, like {@link #call}. */
    public Mono<Void> run(Runnable work) {
        return call(() -> {
                    work.run();
                    return true;
                })
                .then();
    }

    /**
     * Runs the work on the calling thread. A {@link LinkageError} or {@link VirtualMachineError} is wrapped in an
     * {@link IllegalStateException}, because Reactor would rethrow it instead of signalling it, and the subscriber
     * would wait for ever.
     */
    public static <T> T runNow(Supplier<T> work) {
        try {
            return work.get();
        } catch (LinkageError | VirtualMachineError failed) {
            throw new IllegalStateException("File work failed with " + failed, failed);
        }
    }

    /**
     * Runs the work like {@link #call}, and repeats it every second while the storage is full. That is safe, because
     * such an attempt has changed nothing. Other failures are passed on.
     *
     * @param time the scheduler for the pause between two attempts
     * @param onFull receives each failure for lack of space, on the io thread
     */
    public <T> Mono<T> untilThereIsRoom(Supplier<T> work, Scheduler time, Consumer<StorageException> onFull) {
        Mono<T> once = call(work);
        return once.onErrorResume(first -> pause(first, time, onFull)
                .then(once.retryWhen(
                        Retry.from(failures -> failures.concatMap(next -> pause(next.failure(), time, onFull))))));
    }

    private static Mono<Long> pause(Throwable failure, Scheduler time, Consumer<StorageException> onFull) {
        if (failure instanceof StorageException full && StorageFailures.isPassing(failure)) {
            onFull.accept(full);
            return Mono.delay(PAUSE_WITHOUT_ROOM, time);
        }
        return Mono.error(failure);
    }
}
