package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import io.github.reactiveraft.api.RaftException.SessionExpired;
import io.github.reactiveraft.api.internal.ClientSessions;
import io.github.reactiveraft.api.internal.HeldTicket;
import io.github.reactiveraft.api.internal.RefusalListener;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.internal.compat.LegacyOverload;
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
 * The session of one client, and how its commands are sent: each gets a ticket, and is sent with the same ticket again
 * when its outcome was not seen, so that the replicas execute it once (thesis §6.3). The session is opened when the
 * first command comes, and another one when it has ended. For any thread.
 */
public final class CommandSession {

    private final Sessions ordinary;

    /** For the commands that are marked by {@link OwnSession}. */
    private final Sessions ofWorkers;

    private final Retries retries;
    private final Duration timeout;
    private final Scheduler timers;
    /** Ends the commands that are sent again, in their order; each leaves when it has its answer. */
    private final Set<Sinks.One<RaftException>> asking = Collections.synchronizedSet(new LinkedHashSet<>());

    private volatile @Nullable RaftException closed;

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
        this.ordinary = Sessions.openedBy(opening, timers);
        this.ofWorkers = Sessions.openedBy(opening, timers);
    }

    /** @param opened emits when a session takes commands; those that wait at the same time share one opening */
    private record Sessions(ClientSessions open, Mono<Boolean> opened) {

        static Sessions openedBy(Mono<Long> opening, Scheduler timers) {
            ClientSessions open = new ClientSessions(Tuning.of(timers));
            Mono<Boolean> another = opening.doOnNext(open::onOpened)
                    .map(id -> true)
                    .onErrorMap(OutcomeUnknown.class, CommandSession::notOpened);
            return new Sessions(
                    open,
                    Mono.defer(() -> open.takeCommands() ? Mono.just(true) : another)
                            .cacheInvalidateIf(any -> true));
        }
    }

    /** A worker may have the ordinary session while nobody else uses that, which saves opening another. */
    private Sessions sessionsOf(HeldTicket held) {
        if (!held.needsOwnSession() || held.isOf(ordinary.open())) {
            return ordinary;
        }
        return held.isOf(ofWorkers.open()) || !ordinary.open().areIdle() ? ofWorkers : ordinary;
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
        return Mono.using(HeldTicket::new, held -> send(held, attempt, left, true), HeldTicket::release);
    }

    /** The same with the ticket of a submission. After a refusal, the next subscription sends that ticket again. */
    public <R> Mono<R> send(Submission<?> submission, Attempt<R> attempt, Supplier<Duration> left) {
        return Mono.defer(() -> send(submission.ticket(), attempt, left, true));
    }

    /** @param mayBeginAnew whether a session that had ended before is followed by another one */
    private <R> Mono<R> send(HeldTicket held, Attempt<R> attempt, Supplier<Duration> left, boolean mayBeginAnew) {
        Ticket ticket = ticketOf(held);
        return ticket == null
                ? sessionsOf(held).opened().flatMap(any -> send(held, attempt, left, mayBeginAnew))
                : tried(attempt, ticket)
                        .onErrorResume(failure -> after(failure, held, ticket, attempt, left, mayBeginAnew));
    }

    /** Null if a session has to be opened first. After a failed attempt with the ticket, call {@link #after}. */
    @Nullable
    Ticket ticketOf(HeldTicket held) {
        return held.forAttemptIn(sessionsOf(held).open());
    }

    /** Continues a command after a failed attempt, if no earlier one had an unknown outcome. */
    <R> Mono<R> after(
            Throwable failure,
            HeldTicket held,
            Ticket ticket,
            Attempt<R> attempt,
            Supplier<Duration> left,
            boolean mayBeginAnew) {
        RaftException known = known(failure);
        if (known.isDefinitelyNotDone()) {
            RefusalListener.of(timers).onRefused(ticket, known);
        }
        if (LegacyOverload.is(known)) {
            held.giveBackAfterFirstAttempt();
        } else {
            held.onFailure(known);
        }
        if (known instanceof SessionExpired && mayBeginAnew) {
            return Mono.defer(() -> send(held, attempt, left, false));
        }
        return known instanceof OutcomeUnknown unknown
                ? again(held, attempt, ticket, left.get(), unknown)
                : Mono.error(known);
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

    /** No refusal is definite any more, since the first attempt may be in a log. */
    private <R> Mono<R> again(HeldTicket held, Attempt<R> attempt, Ticket ticket, Duration left, OutcomeUnknown first) {
        Mono<R> sent = Mono.defer(() -> attempt.send(ticket))
                .onErrorMap(CommandSession::known)
                .doOnError(RaftException.class, held::onFailure);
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
}
