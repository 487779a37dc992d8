package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import io.github.reactiveraft.api.RaftException.SessionExpired;
import io.github.reactiveraft.api.model.Ticket;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * The session of one client, and how its commands are sent: each gets a number, and is sent with the same number again
 * when its outcome was not seen, so that the replicas execute it once (thesis §6.3). The session is opened when the
 * first command comes, and another one when it has ended. For any thread.
 */
public final class CommandSession {

    private final Mono<OpenSession> opened;
    private final Retries retries;
    private final Duration timeout;
    private final Scheduler timers;
    /** Ends the commands that are sent again, in their order; each leaves when it has its answer. */
    private final Set<Sinks.One<RaftException>> asking = Collections.synchronizedSet(new LinkedHashSet<>());

    private volatile @Nullable RaftException closed;
    private volatile @Nullable OpenSession latest;

    /**
     * A session that is not open yet.
     *
     * @param opening asks whoever leads for a session once, and answers with its number; may be subscribed to many
     *     times
     * @param pauses what a command waits for before it is sent again
     * @param timeout how long to go on after the first outcome that was not seen, zero for not at all
     * @param timers measures the timeout
     */
    public CommandSession(Mono<Long> opening, Supplier<Pauses> pauses, Duration timeout, Scheduler timers) {
        this.retries = new Retries(pauses, timeout, () -> timers.now(TimeUnit.NANOSECONDS), CommandSession::mayPass);
        this.timeout = timeout;
        this.timers = timers;
        this.opened = opening.map(OpenSession::new)
                .doOnNext(session -> latest = session)
                .onErrorMap(OutcomeUnknown.class, CommandSession::notOpened)
                .cacheInvalidateIf(OpenSession::isOver);
    }

    /** What comes first is a session; if that fails, nothing was done, whatever became of the session. */
    private static RaftException notOpened(OutcomeUnknown cause) {
        return new RaftException.Unavailable(
                "No session could be opened, nothing was done: try again in a moment; " + cause.getMessage());
    }

    /**
     * Sends a command until its outcome is known. Each subscription is a command of its own.
     *
     * @return the result; or what the first attempt failed with, unless that was {@link OutcomeUnknown}; or that, if
     *     the outcome of one was not seen and could not be found out in time; {@link RaftException.Overloaded} if more
     *     than {@link Ticket#MAX_LAG} commands were begun since the oldest that is still under way
     */
    public <R> Mono<R> send(Attempt<R> attempt) {
        return send(attempt, () -> timeout);
    }

    /** The same for who has tried before: what is left of the timeout is asked for when an outcome was not seen. */
    public <R> Mono<R> send(Attempt<R> attempt, Supplier<Duration> left) {
        return Mono.defer(() -> inSession(attempt, left, true));
    }

    /** @param mayBeginAnew whether a session that had ended before is followed by another one */
    private <R> Mono<R> inSession(Attempt<R> attempt, Supplier<Duration> left, boolean mayBeginAnew) {
        OpenSession session = current();
        return session == null
                ? opened.flatMap(fresh -> send(fresh, attempt, left, mayBeginAnew))
                : send(session, attempt, left, mayBeginAnew);
    }

    private <R> Mono<R> send(OpenSession session, Attempt<R> attempt, Supplier<Duration> left, boolean mayBeginAnew) {
        Ticket ticket = session.next();
        return follow(tried(attempt, ticket), session, ticket, attempt, left, mayBeginAnew);
    }

    /** The session that is open, if any. Who takes a ticket from it must call {@code answered} or {@link #after}. */
    @Nullable
    OpenSession current() {
        OpenSession session = latest;
        return session == null || session.isOver() ? null : session;
    }

    /** Continues a command whose first attempt has failed, as {@link #send} would, and answers its ticket. */
    <R> Mono<R> after(
            Throwable failure, OpenSession session, Ticket ticket, Attempt<R> attempt, Supplier<Duration> left) {
        return follow(Mono.error(failure), session, ticket, attempt, left, true);
    }

    private <R> Mono<R> follow(
            Mono<R> first,
            OpenSession session,
            Ticket ticket,
            Attempt<R> attempt,
            Supplier<Duration> left,
            boolean mayBeginAnew) {
        return new ResumeOnceMono<>(
                first,
                failure -> {
                    RaftException known = known(failure);
                    if (known instanceof SessionExpired) {
                        session.end();
                        return mayBeginAnew ? inSession(attempt, left, false) : Mono.error(known);
                    }
                    return known instanceof OutcomeUnknown unknown
                            ? again(session, attempt, ticket, left.get(), unknown)
                            : Mono.error(known);
                },
                () -> session.answered(ticket));
    }

    private static <R> Mono<R> tried(Attempt<R> attempt, Ticket ticket) {
        try {
            return attempt.send(ticket);
        } catch (RuntimeException | Error failure) {
            Exceptions.throwIfFatal(failure);
            return Mono.error(failure);
        }
    }

    private static RaftException known(Throwable failure) {
        return failure instanceof RaftException known ? known : new OutcomeUnknown("No answer: " + failure, failure);
    }

    private <R> Mono<R> again(
            OpenSession session, Attempt<R> attempt, Ticket ticket, Duration left, OutcomeUnknown first) {
        Mono<R> sent = Mono.defer(() -> attempt.send(ticket))
                .onErrorMap(CommandSession::known)
                .doOnError(SessionExpired.class, expired -> session.end());
        return again(sent, left, first);
    }

    private <R> Mono<R> again(Mono<R> sent, Duration left, OutcomeUnknown first) {
        if (left.isZero()) {
            return Mono.error(first);
        }
        Mono<R> asked = retries.after(first, sent, () -> left, Mono.never()).timeout(left, timers);
        return untilClosed(asked).onErrorMap(cause -> lost(first, cause));
    }

    private <R> Mono<R> untilClosed(Mono<R> work) {
        return Mono.defer(() -> {
            Sinks.One<RaftException> end = Sinks.one();
            asking.add(end);
            RaftException cause = closed;
            if (cause != null) {
                // Whether this or the close that may run at the same time says so does not matter.
                end.tryEmitValue(cause);
            }
            return Mono.firstWithSignal(end.asMono().flatMap(Mono::<R>error), work)
                    .doFinally(signal -> asking.remove(end));
        });
    }

    /** Asks no more: whoever waits for an outcome that was not seen is told that it is unknown. */
    public void close(RaftException cause) {
        closed = cause;
        List.copyOf(asking).forEach(end -> end.tryEmitValue(cause));
    }

    private static boolean mayPass(Throwable cause) {
        return cause instanceof OutcomeUnknown
                || cause instanceof RaftException.NotLeader
                || cause instanceof RaftException.Unavailable
                || cause instanceof RaftException.Overloaded;
    }

    private static OutcomeUnknown lost(OutcomeUnknown first, Throwable last) {
        String why = last instanceof TimeoutException ? "asking again got no answer" : last.getMessage();
        return new OutcomeUnknown(first.getMessage() + "; " + why, first);
    }

    /**
     * A session as its client knows it: which commands are under way. For any thread; nobody waits in here for long.
     */
    static final class OpenSession {

        private static final int WORDS = (Ticket.MAX_LAG + 1) / Long.SIZE;

        private final long id;
        /**
         * A bit for each command since the oldest that is not answered: whether it is. Places are used again and again.
         */
        private final long[] answered = new long[WORDS];

        private long oldest = 1;
        private long lastSequence;
        private volatile boolean isOver;

        OpenSession(long id) {
            this.id = id;
        }

        /** A ticket for a new command. */
        synchronized Ticket next() {
            long sequence = lastSequence + 1;
            long lag = sequence - oldest;
            if (lag > Ticket.MAX_LAG) {
                throw new RaftException.Overloaded(
                        Ticket.MAX_LAG + " commands were sent since one that is still under way: send less at a time");
            }
            lastSequence = sequence;
            return new Ticket(id, sequence, (int) lag);
        }

        /** A command's outcome is known, or nobody wants to know it any more: it will not be sent again. */
        synchronized void answered(Ticket ticket) {
            if (ticket.sequence() >= oldest) {
                answered[word(ticket.sequence())] |= bit(ticket.sequence());
            }
            while ((answered[word(oldest)] & bit(oldest)) != 0) {
                answered[word(oldest)] &= ~bit(oldest);
                oldest++;
            }
        }

        private static int word(long sequence) {
            return (int) (sequence / Long.SIZE % WORDS);
        }

        private static long bit(long sequence) {
            return 1L << sequence % Long.SIZE;
        }

        /** The replicas do not know it any more. */
        void end() {
            isOver = true;
        }

        boolean isOver() {
            return isOver;
        }
    }
}
