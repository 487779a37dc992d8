package io.github.reactiveraft.api.session;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.Logger;
import reactor.util.Loggers;
import reactor.util.context.Context;

/**
 * The boundary between the library's streams and the application's, which every public {@code Mono} and {@code Flux}
 * passes. What a subscriber does stays outside:
 *
 * <ul>
 *   <li>An exception ends only its own subscription, as its error. Reactor's operators throw errors that they consider
 *       fatal, such as a {@link StackOverflowError}, on the signalling thread: a node's loop or a shared connection.
 *   <li>Hooks such as that of {@code onErrorContinue} do not reach the library's operators: {@link SubscriberHooks}.
 *   <li>{@code retry()} and {@code repeat()} cannot keep the signalling thread: {@link SignalTurn}.
 * </ul>
 */
public final class UserCodeGuard<T> extends AtomicReference<@Nullable Subscription>
        implements CoreSubscriber<T>, Subscription, Scannable {

    private static final long serialVersionUID = 1L;

    private static final Logger LOG = Loggers.getLogger(UserCodeGuard.class);

    private final transient CoreSubscriber<? super T> actual;
    private final transient Consumer<? super Throwable> listener;
    private final transient Context context;

    // The turn in which the subscription was made, if any.
    private transient @Nullable SignalTurn subscribedIn;
    private int turnNumber;
    private int roundsBefore;

    private UserCodeGuard(CoreSubscriber<? super T> actual, Consumer<? super Throwable> listener) {
        this.actual = actual;
        this.context = SubscriberHooks.setAside(actual.currentContext());
        this.listener = listener;
    }

    /** Protects our publisher from a subscriber of the application. */
    public static <T> Mono<T> around(Mono<T> ours) {
        return new GuardedMono<>(ours);
    }

    /** Protects our publisher from a subscriber of the application. */
    public static <T> Flux<T> around(Flux<T> ours) {
        return around(ours, UserCodeGuard::ignore);
    }

    /**
     * Also reports what the subscriber throws, because an operator that has ended already drops the error.
     *
     * @param listener gets the exception
     */
    public static <T> Flux<T> around(Flux<T> ours, Consumer<? super Throwable> listener) {
        return new GuardedFlux<>(ours, listener);
    }

    /** Not a lifted operator, because that takes three more objects for every command. */
    private static final class GuardedMono<T> extends Mono<T> {

        private final Mono<T> ours;

        private GuardedMono(Mono<T> ours) {
            this.ours = ours;
        }

        @Override
        public void subscribe(CoreSubscriber<? super T> actual) {
            new UserCodeGuard<T>(actual, UserCodeGuard::ignore).subscribeTo(ours);
        }
    }

    private static final class GuardedFlux<T> extends Flux<T> {

        private final Flux<T> ours;
        private final Consumer<? super Throwable> listener;

        private GuardedFlux(Flux<T> ours, Consumer<? super Throwable> listener) {
            this.ours = ours;
            this.listener = listener;
        }

        @Override
        public void subscribe(CoreSubscriber<? super T> actual) {
            new UserCodeGuard<T>(actual, listener).subscribeTo(ours);
        }
    }

    /** Protects our subscriber from a publisher of the application. */
    public static <T> Flux<T> from(Publisher<? extends T> theirs) {
        return Flux.from(subscriber -> {
            UserCodeGuard<T> guard = new UserCodeGuard<>(Operators.toCoreSubscriber(subscriber), UserCodeGuard::ignore);
            try {
                theirs.subscribe(guard);
            } catch (Throwable thrown) {
                guard.refused(thrown);
            }
        });
    }

    private static void ignore(Throwable thrown) {}

    private void subscribeTo(CorePublisher<T> ours) {
        SignalTurn turn = SignalTurn.current();
        if (turn.isOver()) {
            // The end of the pause passes a guard too, and so begins the next turn.
            from(turn.pause())
                    .doOnComplete(() -> onSubscribedIn(SignalTurn.current()))
                    .thenMany(ours)
                    .subscribe(this);
        } else {
            onSubscribedIn(turn);
            ours.subscribe(this);
        }
    }

    private void onSubscribedIn(SignalTurn turn) {
        if (turn.isRunning()) {
            subscribedIn = turn;
            turnNumber = turn.number();
            roundsBefore = turn.roundCount();
        }
    }

    private SignalTurn beginTurn(boolean isFailure) {
        SignalTurn turn = SignalTurn.current();
        turn.begin();
        if (isFailure || (subscribedIn == turn && turnNumber == turn.number())) {
            turn.onRound(roundsBefore);
        }
        return turn;
    }

    private void refused(Throwable thrown) {
        if (compareAndSet(null, Operators.cancelledSubscription())) {
            Operators.error(actual, thrown);
        } else {
            stop(thrown);
        }
    }

    @Override
    @SuppressWarnings({"rawtypes", "ReferenceEquality"}) // As in Scannable.
    public @Nullable Object scanUnsafe(Attr key) {
        return key == Attr.ACTUAL ? actual : null;
    }

    @Override
    public Context currentContext() {
        return context;
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        if (!compareAndSet(null, subscription)) {
            subscription.cancel();
            return;
        }
        try {
            actual.onSubscribe(this);
        } catch (Throwable thrown) {
            stop(thrown);
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void onNext(T value) {
        if (get() == Operators.cancelledSubscription()) {
            Operators.onDiscard(value, actual.currentContext());
            return;
        }
        SignalTurn turn = beginTurn(false);
        try {
            actual.onNext(value);
        } catch (Throwable thrown) {
            stop(thrown);
        } finally {
            turn.end();
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void onComplete() {
        if (end() != Operators.cancelledSubscription()) {
            SignalTurn turn = beginTurn(false);
            try {
                actual.onComplete();
            } catch (Throwable thrown) {
                tell(thrown);
            } finally {
                turn.end();
            }
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void onError(Throwable failure) {
        if (end() == Operators.cancelledSubscription()) {
            dropped(failure);
            return;
        }
        SignalTurn turn = beginTurn(true);
        try {
            actual.onError(failure);
        } catch (Throwable thrown) {
            dropped(thrown);
        } finally {
            turn.end();
        }
    }

    @Override
    public void request(long count) {
        Subscription source = get();
        if (source != null) {
            try {
                source.request(count);
            } catch (Throwable thrown) {
                stop(thrown);
            }
        }
    }

    @Override
    public void cancel() {
        cancel(end());
    }

    private void cancel(@Nullable Subscription source) {
        try {
            if (source != null) {
                source.cancel();
            }
        } catch (Throwable thrown) {
            dropped(thrown);
        }
    }

    /** Stops all signals, and returns the subscription so far. */
    private @Nullable Subscription end() {
        return getAndSet(Operators.cancelledSubscription());
    }

    @SuppressWarnings("ReferenceEquality")
    private void stop(Throwable thrown) {
        Subscription source = end();
        if (source == Operators.cancelledSubscription()) {
            dropped(thrown);
        } else {
            cancel(source);
            tell(thrown);
        }
    }

    /** Signals the exception as Reactor does with one that is not fatal. */
    private void tell(Throwable thrown) {
        listener.accept(thrown);
        try {
            actual.onError(thrown);
        } catch (Throwable again) {
            dropped(again);
        }
    }

    private void dropped(Throwable thrown) {
        try {
            Operators.onErrorDropped(thrown, actual.currentContext());
        } catch (Throwable ofTheHook) {
            LOG.error("A subscriber threw, and so did the hook for dropped errors", ofTheHook);
        }
    }
}
