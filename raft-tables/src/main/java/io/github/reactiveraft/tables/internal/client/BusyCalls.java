package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.RetryScope;
import io.github.reactiveraft.api.session.Pauses;
import io.github.reactiveraft.api.session.Retries;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Repeats the calls to which a service answers that it is busy, as during a migration. That may concern only some
 * tables, so only calls of the same type wait behind one probe. For any thread.
 */
final class BusyCalls {

    /** As long as calls wait for a leader by default. */
    private static final Duration QUERY_WAIT = Duration.ofSeconds(10);

    /** A command waits until the migration is over. */
    private static final Duration COMMAND_WAIT = Duration.ofDays(36_500);

    private final Scheduler timers;

    /** Bounded by the types and tables of the service. */
    private final Map<String, Retries> byType = new ConcurrentHashMap<>();

    BusyCalls(Scheduler timers) {
        this.timers = timers;
    }

    Mono<ServiceMessage> command(Command<?> command, Mono<ServiceMessage> attempt) {
        return untilNotBusy(command.getClass().getName(), attempt, COMMAND_WAIT);
    }

    /** At the timeout, the outcome is that of a last attempt. */
    Mono<ServiceMessage> query(Query<?> query, Mono<ServiceMessage> attempt) {
        String type = query instanceof BuiltIn.GetRows rows
                ? "rows of " + rows.table()
                : query.getClass().getName();
        return untilNotBusy(type, attempt, QUERY_WAIT.minus(Calls.PAUSE));
    }

    private Mono<ServiceMessage> untilNotBusy(String type, Mono<ServiceMessage> attempt, Duration timeout) {
        return attempt.flatMap(first -> Outcomes.BUSY.equals(first) ? again(type, attempt, timeout) : Mono.just(first));
    }

    /**
     * A change of the leader causes the same answer, for one call. So each is repeated once before it joins the queue.
     */
    private Mono<ServiceMessage> again(String type, Mono<ServiceMessage> attempt, Duration timeout) {
        Mono<ServiceMessage> unlessBusy = attempt.flatMap(
                outcome -> Outcomes.BUSY.equals(outcome) ? Mono.error(new BusyException()) : Mono.just(outcome));
        Retries retries = byType.computeIfAbsent(type, first -> retries(timeout));
        return Mono.delay(Calls.PAUSE, timers)
                .flatMap(paused -> withOneTicket(retries, unlessBusy))
                .onErrorResume(BusyException.class, timedOut -> attempt);
    }

    /** Repeats an attempt. It keeps its ticket after an overload; only a busy answer is logged and uses a ticket up. */
    private static Mono<ServiceMessage> withOneTicket(Retries retries, Mono<ServiceMessage> attempt) {
        RetryScope scope = new RetryScope();
        return retries.work(
                left -> attempt.contextWrite(context -> context.put(RetryScope.class, scope)), () -> {}, scope::close);
    }

    /** The calls that have waited go on together, so they may find the client's queue full. */
    private Retries retries(Duration timeout) {
        return new Retries(
                () -> new Pauses(Calls.PAUSE, Calls.PAUSE, Flux.never(), false, timers),
                timeout,
                () -> timers.now(TimeUnit.NANOSECONDS),
                failure -> failure instanceof BusyException || failure instanceof RaftException.Overloaded);
    }

    /** Never reaches a caller, so it has no stack trace. */
    private static final class BusyException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        BusyException() {
            super(null, null, false, false);
        }
    }
}
