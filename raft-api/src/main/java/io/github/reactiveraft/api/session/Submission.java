package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.HeldTicket;
import io.github.reactiveraft.api.internal.RetryScope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * One command, shared by all subscribers of its {@code Mono}. If the last of them cancels before the command is sent,
 * it is withdrawn. After an outcome that is definitely not done, the next subscriber starts a new submission. That gets
 * the same ticket if a {@link RetryScope} has kept it.
 *
 * <p>This is one object, not a chain of operators, because every command needs it.
 */
public final class Submission<R> {

    private enum Stage {
        WAITING,
        TAKEN,
        /** Definitely not done: a new attempt may be made. */
        VOID
    }

    private final HeldTicket ticket = new HeldTicket();

    // All guarded by this.
    /** Subscribers without the outcome. */
    private List<Waiter<R>> waiters = new ArrayList<>(1);

    private Stage stage = Stage.WAITING;
    private boolean isOver;
    private @Nullable MonoSink<Void> withdrawal;
    private @Nullable R result;
    private @Nullable Throwable failure;

    private Submission() {}

    /**
     * The {@code Mono} of one command: never executed twice, however often it is subscribed to.
     *
     * @param attempt tries once, and calls {@link #taken} right before it sends the command
     */
    public static <R> Mono<R> once(Function<Submission<R>, Mono<R>> attempt) {
        return of((submission, outcome) -> attempt.apply(submission).subscribe(outcome));
    }

    /** Like {@link #once}, for an attempt that signals a subscriber by itself, or throws before it has done that. */
    static <R> Mono<R> of(BiConsumer<Submission<R>, CoreSubscriber<R>> attempt) {
        return UserCodeGuard.around(new Command<>(attempt));
    }

    HeldTicket ticket() {
        return ticket;
    }

    /**
     * Called before the command is sent; false if it was withdrawn. Afterwards it cannot be withdrawn, as it may have
     * been executed, and may be sent again.
     */
    public synchronized boolean taken() {
        if (stage == Stage.WAITING) {
            stage = Stage.TAKEN;
        }
        return stage == Stage.TAKEN;
    }

    /** The sent command was definitely not executed: it can be withdrawn until it is sent again. */
    public synchronized void refused() {
        if (stage == Stage.TAKEN) {
            stage = waiters.isEmpty() ? Stage.VOID : Stage.WAITING;
        }
    }

    /** Calls {@link #refused} when it is subscribed to, and completes if the command is then withdrawn. */
    public Mono<Void> withdrawal() {
        return Mono.create(sink -> {
            synchronized (this) {
                refused();
                withdrawal = sink;
            }
            tellWithdrawal();
        });
    }

    private void tellWithdrawal() {
        MonoSink<Void> sink;
        synchronized (this) {
            sink = stage == Stage.VOID ? withdrawal : null;
        }
        if (sink != null) {
            sink.success();
        }
    }

    /** Adds a subscriber; false if the submission was withdrawn or definitely not done. */
    private synchronized boolean add(Waiter<R> waiter) {
        if (stage != Stage.VOID && !isOver) {
            waiters.add(waiter);
        }
        return stage != Stage.VOID;
    }

    private synchronized void remove(Waiter<R> waiter) {
        if (waiters.remove(waiter) && waiters.isEmpty() && stage == Stage.WAITING) {
            stage = Stage.VOID;
        }
    }

    private void ended(@Nullable R value, @Nullable Throwable cause, Context context) {
        boolean isRefused = cause instanceof RaftException known && known.isDefinitelyNotDone();
        List<Waiter<R>> told;
        synchronized (this) {
            if (isOver) {
                return;
            }
            isOver = true;
            result = value;
            failure = cause;
            if (isRefused) {
                stage = Stage.VOID;
            }
            told = waiters;
            waiters = Collections.emptyList();
        }
        if (isRefused && context.hasKey(RetryScope.class)) {
            context.get(RetryScope.class).keep(ticket);
        } else {
            ticket.release();
        }
        for (Waiter<R> waiter : told) {
            waiter.tell();
        }
    }

    private static final class Command<R> extends Mono<R> {

        private final BiConsumer<Submission<R>, CoreSubscriber<R>> attempt;
        private final AtomicReference<@Nullable Submission<R>> latest = new AtomicReference<>();

        private Command(BiConsumer<Submission<R>, CoreSubscriber<R>> attempt) {
            this.attempt = attempt;
        }

        @Override
        public void subscribe(CoreSubscriber<? super R> actual) {
            Submission<R> refused = null;
            while (true) {
                Submission<R> current = latest.get();
                boolean isNew = current == null;
                Submission<R> submission = isNew ? new Submission<>() : Objects.requireNonNull(current);
                Waiter<R> waiter = new Waiter<>(actual, submission);
                if (!submission.add(waiter)) {
                    refused = submission;
                    latest.compareAndSet(submission, null);
                } else if (!isNew || latest.compareAndSet(null, submission)) {
                    waiter.subscribed();
                    if (isNew && refused != null) {
                        refused.ticket.passTo(submission.ticket);
                    }
                    if (isNew) {
                        begin(submission, actual.currentContext());
                    }
                    waiter.tell();
                    return;
                }
            }
        }

        private void begin(Submission<R> submission, Context context) {
            if (OwnSession.isMarked(context)) {
                submission.ticket.useOwnSession();
            } else if (LastCommand.isMarked(context)) {
                submission.ticket.endSession();
            }
            try {
                attempt.accept(submission, new AttemptSubscriber<>(submission, context));
            } catch (RuntimeException | Error cause) {
                submission.ended(null, cause, context);
            }
        }
    }

    private static final class AttemptSubscriber<R> implements CoreSubscriber<R> {

        private final Submission<R> submission;
        private final Context context;
        private @Nullable R result;

        private AttemptSubscriber(Submission<R> submission, Context context) {
            this.submission = submission;
            this.context = context;
        }

        @Override
        public Context currentContext() {
            return context;
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(R value) {
            result = value;
        }

        @Override
        public void onError(Throwable cause) {
            submission.ended(null, cause, context);
        }

        @Override
        public void onComplete() {
            submission.ended(result, null, context);
        }
    }

    /** One subscriber. */
    private static final class Waiter<R> implements Subscription {

        private final CoreSubscriber<? super R> actual;
        private final Submission<R> submission;
        // All guarded by the submission.
        private boolean isSubscribed;
        private boolean isReady;
        private boolean isTold;

        private Waiter(CoreSubscriber<? super R> actual, Submission<R> submission) {
            this.actual = actual;
            this.submission = submission;
        }

        /** Before this, the subscriber must get no signal, though another thread may have the outcome already. */
        private void subscribed() {
            actual.onSubscribe(this);
            synchronized (submission) {
                isSubscribed = true;
            }
        }

        @Override
        public void request(long count) {
            if (Operators.validate(count)) {
                synchronized (submission) {
                    isReady = true;
                }
                tell();
            }
        }

        @Override
        public void cancel() {
            synchronized (submission) {
                isTold = true;
            }
            submission.remove(this);
            submission.tellWithdrawal();
        }

        /** Signals the outcome once, if it is known and was requested. */
        private void tell() {
            R value;
            Throwable cause;
            synchronized (submission) {
                value = submission.result;
                cause = submission.failure;
                if (isTold || !isSubscribed || !submission.isOver || (value != null && !isReady)) {
                    return;
                }
                isTold = true;
            }
            if (cause != null) {
                actual.onError(cause);
                return;
            }
            if (value != null) {
                actual.onNext(value);
            }
            actual.onComplete();
        }
    }
}
