package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.session.UserCodeGuard;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;
import reactor.util.retry.Retry;

/**
 * The border between the recipes and the application's code. Whatever is thrown on either side cancels the source, and
 * reaches the subscriber as an error. Reactor has no operator for that: it throws a {@link LinkageError} or a
 * {@link VirtualMachineError} at whoever sent the signal, which may be the session of all leases, and the stream never
 * ends.
 */
final class UserCodeBoundary<T> implements CoreSubscriber<T>, Subscription {
    private final CoreSubscriber<? super T> actual;
    private final @Nullable GuardedWorkScope ofSubscriber;

    /** Null unless the source is guarded work. */
    private final @Nullable GuardedWorkScope ofSource;

    private final Consumer<? super T> untaken;
    private final Context context;
    private final Operators.DeferredSubscription demand = new Operators.DeferredSubscription();

    /** Apart from the demand, which would put a cancellation off until the first request has returned. */
    private final Disposable.Swap cancellation = Disposables.swap();

    private final AtomicBoolean isOver = new AtomicBoolean();

    private UserCodeBoundary(CoreSubscriber<? super T> subscriber, @Nullable Lease lease, Consumer<? super T> untaken) {
        Context outer = subscriber.currentContext();
        // A task of the work may fail while another one emits.
        this.actual = lease == null ? subscriber : Operators.serialize(subscriber);
        this.ofSubscriber = GuardedWorkScope.ofCaller(outer);
        this.ofSource = lease == null ? null : new GuardedWorkScope(ofSubscriber, lease);
        this.untaken = untaken;
        GuardedWorkScope innermost = ofSource == null ? ofSubscriber : ofSource;
        this.context = innermost == null ? outer : outer.put(GuardedWorkScope.class, innermost);
    }

    /** Protects a stream of the recipes from its subscriber. */
    static <T> Flux<T> around(Flux<T> ours) {
        return between(UserCodeGuard.around(ours), null);
    }

    static <T> Mono<T> around(Mono<T> ours) {
        return between(UserCodeGuard.around(ours), value -> {});
    }

    /** @param untaken gets the value if the subscriber throws at it, or has just cancelled */
    static <T> Mono<T> around(Mono<T> ours, Consumer<? super T> untaken) {
        @SuppressWarnings("unchecked") // Only the guard discards here, and only the value.
        Consumer<Object> discard = value -> untaken.accept((T) value);
        return between(UserCodeGuard.around(ours).doOnDiscard(Object.class, discard), untaken);
    }

    private static <T> Mono<T> between(Mono<T> source, Consumer<? super T> untaken) {
        return new Mono<>() {
            @Override
            public void subscribe(CoreSubscriber<? super T> subscriber) {
                new UserCodeBoundary<T>(subscriber, null, untaken).subscribeTo(source);
            }
        };
    }

    /** The application's work under a lease. */
    static <T> Flux<T> work(Lease lease, Supplier<? extends Publisher<T>> work) {
        return between(Flux.defer(work), lease);
    }

    /** For {@code flatMap}, in place of {@code map} with a function that calls the application, such as its codec. */
    static <T, R> Function<T, Mono<R>> calling(Function<T, R> function) {
        return value -> {
            try {
                return Mono.just(function.apply(value));
            } catch (Throwable thrown) {
                return error(thrown);
            }
        };
    }

    /** Tries again at once after some errors. Unlike Reactor's own specifications, it passes all others on. */
    static Retry retryAfter(Predicate<Throwable> isRetried) {
        return Retry.from(signals -> signals.concatMap(
                signal -> isRetried.test(signal.failure()) ? Mono.just(true) : error(signal.failure())));
    }

    /** Hidden, or an operator would take the error out and throw it. */
    static <T> Mono<T> error(Throwable failure) {
        return Mono.<T>error(failure).hide();
    }

    private static <T> Flux<T> between(Flux<T> source, @Nullable Lease lease) {
        return new Flux<>() {
            @Override
            public void subscribe(CoreSubscriber<? super T> subscriber) {
                new UserCodeBoundary<T>(subscriber, lease, value -> {}).subscribeTo(source);
            }
        };
    }

    private void subscribeTo(Publisher<T> publisher) {
        if (ofSource != null) {
            ofSource.begin(this::fail);
        }
        call(ofSubscriber, () -> actual.onSubscribe(this));
        if (!isOver.get()) {
            call(ofSource, () -> publisher.subscribe(this));
        }
    }

    @Override
    public Context currentContext() {
        return context;
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        call(ofSource, () -> {
            if (cancellation.replace(subscription::cancel)) {
                demand.set(subscription);
            }
        });
    }

    @Override
    public void onNext(T value) {
        if (!call(ofSubscriber, () -> actual.onNext(value))) {
            untaken.accept(value);
        }
    }

    @Override
    public void onError(Throwable failure) {
        if (end()) {
            call(ofSubscriber, () -> actual.onError(failure));
        }
    }

    @Override
    public void onComplete() {
        if (end()) {
            try {
                GuardedWorkScope.run(ofSubscriber, actual::onComplete);
            } catch (Throwable thrown) {
                tell(thrown);
            }
        }
    }

    @Override
    public void request(long count) {
        call(ofSource, () -> demand.request(count));
    }

    @Override
    public void cancel() {
        end();
        call(ofSource, cancellation::dispose);
    }

    private boolean end() {
        if (ofSource != null) {
            ofSource.end();
        }
        return isOver.compareAndSet(false, true);
    }

    /** Returns false if the task has thrown. */
    private boolean call(@Nullable GuardedWorkScope scope, Runnable task) {
        try {
            GuardedWorkScope.run(scope, task);
            return true;
        } catch (Throwable thrown) {
            fail(thrown);
            return false;
        }
    }

    private void fail(Throwable thrown) {
        if (end()) {
            call(ofSource, cancellation::dispose);
            tell(thrown);
        } else {
            Operators.onErrorDropped(thrown, context);
        }
    }

    private void tell(Throwable thrown) {
        call(ofSubscriber, () -> actual.onError(thrown));
    }
}
