package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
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
 * Repeats requests that were definitely not executed and may succeed later, until their timeout ends. In between, they
 * wait in {@link ParkedCalls}. Used by nodes and by clients in other processes. For any thread.
 */
public final class Retries {

    /** An attempt that fails later than this has worked for a while, as a quiet stream does. So a new outage begins. */
    private static final long SLOWEST_FAILURE_NANOS = Duration.ofSeconds(5).toNanos();

    /** No connection takes this long to fail, so such a stream gets its whole timeout again, even without a signal. */
    private static final long WORKING_STREAM_NANOS = Duration.ofMinutes(1).toNanos();

    private final Supplier<Pauses> pauses;
    private final ParkedCalls calls;
    private final ParkedCalls streams;
    private final Duration timeout;
    private final LongSupplier nanos;
    private final Predicate<Throwable> mayPass;
    /** Ends all pauses. Each request gets its own exception, because {@code block()} changes it. */
    private final Sinks.One<Supplier<RaftException>> closing = Sinks.one();

    /**
     * @param pauses creates the pauses of one outage
     * @param timeout for one request, attempts and pauses together
     * @param nanos a monotonic clock
     * @param mayPass whether a request may succeed after this failure, which says that nothing was done
     */
    public Retries(Supplier<Pauses> pauses, Duration timeout, LongSupplier nanos, Predicate<Throwable> mayPass) {
        this.pauses = pauses;
        this.calls = new ParkedCalls(pauses, nanos, false);
        this.streams = new ParkedCalls(pauses, nanos, true);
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
        return workUnless(work, Mono.<Void>never().doFirst(pausing), end);
    }

    /**
     * Like {@link #work}, for a request that can be withdrawn.
     *
     * @param withdrawn subscribed to during each pause; if it completes, the request ends with its last failure
     */
    public <T> Mono<T> workUnless(Function<Supplier<Duration>, Mono<T>> work, Mono<Void> withdrawn, Runnable end) {
        long begunAt = now();
        Supplier<Duration> left = () -> left(begunAt);
        Mono<T> attempt = work.apply(left);
        return new ResumeOnceMono<>(attempt, failure -> after(failure, attempt, left, withdrawn), end);
    }

    /** Continues a request whose first attempt has failed. */
    <T> Mono<T> after(Throwable first, Mono<T> attempt, Supplier<Duration> left, Mono<Void> withdrawn) {
        if (!mayPass.test(first)) {
            return Mono.error(first);
        }
        return Mono.defer(() -> {
            Wait wait = new Wait(calls);
            Retry again = Retry.from(
                    failures -> failures.concatMap(last -> wait.pause(last.failure(), left.get(), withdrawn)));
            return wait.pause(first, left.get(), withdrawn)
                    .flatMap(over -> attempt.retryWhen(again))
                    .doOnSuccess(result -> wait.end(result != null))
                    .doOnError(failure ->
                            wait.end(!mayPass.test(failure) && !(failure instanceof RaftException.OutcomeUnknown)))
                    .doOnCancel(() -> wait.end(false));
        });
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

    /** For a stream without an end: only the time waited since its last signal counts. */
    Retry whileItMayPass() {
        return Retry.from(failures -> Flux.defer(() -> {
            Wait wait = new Wait(streams);
            return failures.concatMap(last -> {
                        if (last.totalRetriesInARow() == 0 || now() - wait.sentAt > WORKING_STREAM_NANOS) {
                            wait.end(false);
                        }
                        return wait.pause(last.failure(), timeout.minusNanos(wait.waitedNanos), Mono.never());
                    })
                    .doFinally(signal -> wait.end(false));
        }));
    }

    /**
     * For a stream that is repeated only until it begins: attempts and pauses count from its first failure on. So a
     * first attempt that has worked for long still gets another.
     */
    Retry withinTimeoutOfFirstFailure() {
        return Retry.from(failures -> Flux.defer(() -> {
            Wait wait = new Wait(streams);
            AtomicLong failedAt = new AtomicLong();
            return failures.concatMap(last -> {
                        if (last.totalRetries() == 0) {
                            failedAt.set(now());
                        }
                        return wait.pause(last.failure(), left(failedAt.get()), Mono.never());
                    })
                    .doFinally(signal -> wait.end(false));
        }));
    }

    /** Fails all requests that wait for another attempt, now or later. Attempts under way are not affected. */
    public void close(Supplier<RaftException> cause) {
        closing.emitValue(cause, EmitFailureHandler.FAIL_FAST);
        calls.close(cause);
        streams.close(cause);
    }

    /** The pauses of one request, one after the other. */
    private final class Wait {

        private final ParkedCalls queue;
        private final Pauses own = pauses.get();

        /** Its place in the queue; 0 if it has none. */
        private volatile long place;

        private long waitedNanos;
        private long sentAt;

        Wait(ParkedCalls queue) {
            this.queue = queue;
        }

        /** Emits when the next attempt is due. Fails with the given failure if there is to be none. */
        Mono<Boolean> pause(Throwable failure, Duration left, Mono<Void> withdrawn) {
            if (!mayPass.test(failure) || own.isLongerThan(left)) {
                return Mono.error(failure);
            }
            long begunAt = now();
            // Failures race as values, because Reactor logs an error that comes second as dropped.
            Mono<Throwable> givenUp = Mono.firstWithSignal(withdrawn, Mono.delay(left, own.timers()))
                    .thenReturn(failure)
                    // A node that has closed since the attempt failed has ended its timers too.
                    .onErrorResume(RejectedExecutionException.class, ended -> closed().or(Mono.just(failure)));
            return Mono.firstWithSignal(givenUp, failure instanceof RaftException.Overloaded ? backOff() : park())
                    .flatMap(Mono::error)
                    .doOnSuccess(over -> {
                        sentAt = now();
                        waitedNanos += sentAt - begunAt;
                    })
                    .thenReturn(true);
        }

        /** An overloaded group serves, so a probe would soon succeed, and bring all calls back at once. */
        private Mono<Throwable> backOff() {
            return closed().or(own.nextFull().cast(Throwable.class));
        }

        private Mono<Throwable> closed() {
            return closing.asMono().map(Supplier::get);
        }

        private Mono<Throwable> park() {
            long failureNanos = now() - sentAt;
            if (place != 0 && failureNanos <= SLOWEST_FAILURE_NANOS) {
                return queue.park(place, failureNanos);
            }
            queue.leave(place, false);
            place = queue.enter();
            return queue.park(place, 0);
        }

        /** A later pause begins a new wait. */
        void end(boolean isAnswered) {
            queue.leave(place, isAnswered);
            place = 0;
            waitedNanos = 0;
            own.restart();
        }
    }
}
