package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.publisher.Sinks.EmitFailureHandler;
import reactor.util.retry.Retry;

/**
 * Repeats requests that were definitely not executed and may succeed later, after longer and longer pauses, until
 * timeout ends. Used by nodes and by clients in other processes. For any thread.
 */
public final class Retries {

    private final Supplier<Pauses> pauses;
    private final Duration timeout;
    private final LongSupplier nanos;
    private final Predicate<Throwable> mayPass;
    /** Ends all pauses. Each request gets its own exception, because {@code block()} changes it. */
    private final Sinks.One<Supplier<RaftException>> closing = Sinks.one();

    /**
     * @param pauses creates the pauses of one request
     * @param timeout for one request, attempts and pauses together
     * @param nanos a monotonic clock
     * @param mayPass whether a request may succeed after this failure, which says that nothing was done
     */
    public Retries(Supplier<Pauses> pauses, Duration timeout, LongSupplier nanos, Predicate<Throwable> mayPass) {
        this.pauses = pauses;
        this.timeout = timeout;
        this.nanos = nanos;
        this.mayPass = mayPass;
    }

    /**
     * Runs one request; to be subscribed to once.
     *
     * @param work makes an attempt at each subscription; gets a supplier of the time left
     * @param pausing called before each pause, when no attempt is under way
     * @param end called once, at the end
     */
    public <T> Mono<T> work(Function<Supplier<Duration>, Mono<T>> work, Runnable pausing, Runnable end) {
        long begunAt = now();
        Supplier<Duration> left = () -> left(begunAt);
        Mono<T> attempt = work.apply(left);
        return new ResumeOnceMono<>(attempt, failure -> after(failure, attempt, left, pausing), end);
    }

    /** Continues a request whose first attempt has failed. */
    <T> Mono<T> after(Throwable failure, Mono<T> attempt, Supplier<Duration> left, Runnable pausing) {
        return mayPass.test(failure) ? again(attempt, failure, left, pausing) : Mono.error(failure);
    }

    /** The time at which a request begins, for {@link #left}. */
    long now() {
        return nanos.getAsLong();
    }

    /** The time left for a request; zero when its timeout is over. */
    Duration left(long begunAt) {
        Duration left = timeout.minusNanos(nanos.getAsLong() - begunAt);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Continues after the first failure, which counts as the first of these attempts. */
    private <T> Mono<T> again(Mono<T> attempt, Throwable first, Supplier<Duration> left, Runnable pausing) {
        AtomicBoolean isBegun = new AtomicBoolean();
        return Mono.defer(() -> isBegun.getAndSet(true) ? attempt : Mono.error(first))
                .retryWhen(whileItMayPass(left, pausing));
    }

    /** For a stream without an end: only the time waited since its last signal counts. */
    Retry whileItMayPass() {
        return whileItMayPass(() -> timeout, () -> {});
    }

    /** Retries until the timeout; a signal from the source resets the pauses. */
    private Retry whileItMayPass(Supplier<Duration> left, Runnable pausing) {
        return Retry.from(failures -> Flux.defer(() -> {
            Pauses own = pauses.get();
            return failures.concatMap(last -> {
                if (last.totalRetriesInARow() == 0) {
                    own.restart();
                }
                return pause(own, left, last.failure(), pausing).thenReturn(last);
            });
        }));
    }

    private Mono<Void> pause(Pauses own, Supplier<Duration> left, Throwable failure, Runnable pausing) {
        if (!mayPass.test(failure) || own.exceed(timeout) || own.isLongerThan(left.get())) {
            return Mono.error(failure);
        }
        pausing.run();
        // An overloaded node gets the full pause.
        Mono<Void> pause = failure instanceof RaftException.Overloaded ? own.nextFull() : own.next();
        return Mono.firstWithSignal(closing.asMono().flatMap(cause -> Mono.error(cause.get())), pause);
    }

    /** Fails all requests that wait for another attempt, now or later. Attempts under way are not affected. */
    public void close(Supplier<RaftException> cause) {
        closing.emitValue(cause, EmitFailureHandler.FAIL_FAST);
    }
}
