package io.github.reactiveraft.api.session;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * Subscribes to a {@code Mono}, continues once with another one after a failure, converts the value, and runs a
 * callback right before its last signal or when it is cancelled. One object instead of four operators, because every
 * command and every read needs it. What is only needed after a failure is not built before there is one.
 *
 * <p>It holds the present subscription.
 *
 * @param <T> the value of both {@code Mono}s
 * @param <R> the converted value
 */
abstract class ResumingSubscriber<T, R> extends AtomicReference<@Nullable Subscription>
        implements CoreSubscriber<T>, Subscription {

    private static final long serialVersionUID = 1L;

    private final transient CoreSubscriber<? super R> actual;
    private volatile boolean isRequested;
    private boolean isResumed;
    private boolean isDone;

    ResumingSubscriber(CoreSubscriber<? super R> actual) {
        this.actual = actual;
    }

    /** Continues after the first failure, perhaps with the same failure. */
    abstract Mono<T> resume(Throwable failure);

    /** What this throws becomes the error. */
    abstract R convert(T value);

    /** Called once. */
    abstract void ended();

    @Override
    public final Context currentContext() {
        return actual.currentContext();
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public final void onSubscribe(Subscription subscription) {
        Subscription before = get();
        if (before == Operators.cancelledSubscription() || !compareAndSet(before, subscription)) {
            subscription.cancel();
        } else if (before == null) {
            actual.onSubscribe(this);
        } else if (isRequested) {
            subscription.request(Long.MAX_VALUE);
        }
    }

    @Override
    public final void request(long count) {
        isRequested = true;
        Subscription now = get();
        if (now != null) {
            now.request(count);
        }
    }

    @Override
    public final void cancel() {
        Subscription last = end();
        if (last != null) {
            last.cancel();
        }
    }

    /** Ends the subscription; only the first call runs the callback. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Subscription end() {
        Subscription last = getAndSet(Operators.cancelledSubscription());
        if (last != Operators.cancelledSubscription()) {
            ended();
        }
        return last;
    }

    @Override
    public final void onNext(T value) {
        if (isDone) {
            return;
        }
        R converted;
        try {
            converted = convert(value);
        } catch (RuntimeException unusable) {
            failed(unusable);
            return;
        }
        isDone = true;
        end();
        actual.onNext(converted);
        actual.onComplete();
    }

    @Override
    public final void onComplete() {
        if (!isDone) {
            isDone = true;
            end();
            actual.onComplete();
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public final void onError(Throwable failure) {
        if (isDone) {
            Operators.onErrorDropped(failure, actual.currentContext());
        } else if (isResumed || get() == Operators.cancelledSubscription()) {
            failed(failure);
        } else {
            isResumed = true;
            continueAfter(failure);
        }
    }

    private void continueAfter(Throwable failure) {
        Mono<T> next;
        try {
            next = resume(failure);
        } catch (RuntimeException broken) {
            failed(broken);
            return;
        }
        next.subscribe(this);
    }

    private void failed(Throwable failure) {
        isDone = true;
        end();
        actual.onError(failure);
    }
}
