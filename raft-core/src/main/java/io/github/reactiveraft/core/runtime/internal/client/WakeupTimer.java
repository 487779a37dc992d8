package io.github.reactiveraft.core.runtime.internal.client;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.read.ReadIndexRequests;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Submits the command of {@link StateMachine#nextWakeup} when it is due, while this node leads. On the loop only. */
public final class WakeupTimer<C> {

    private static final Logger LOG = LoggerFactory.getLogger(WakeupTimer.class);

    /** The log's time may run a little faster than timers, so a long wait is checked against it now and then. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

    private final GroupContext group;
    private final Supplier<RaftView> view;
    private final Supplier<Optional<Wakeup<C>>> nextWakeup;
    private final LongSupplier logTime;
    private final Function<C, Mono<Long>> propose;
    private final ReadIndexRequests reads;
    private final FailingTasks.Task submitting;
    private final Sinks.Many<Due> moments = Sinks.many().multicast().directBestEffort();

    private Optional<Wakeup<C>> next = Optional.empty();

    /** The latest term in which this node needs no wakeup as a new leader any more. */
    private long settledTerm;

    private boolean isProposing;

    private record Due(long term, Instant at) {
        static final Due NEVER = new Due(0, Instant.MAX);
    }

    WakeupTimer(
            GroupContext group,
            Supplier<RaftView> view,
            StateMachine<C, ?, ?> machine,
            LongSupplier logTime,
            Function<C, Mono<Long>> propose,
            ReadIndexRequests reads) {
        this.group = group;
        this.view = view;
        this.nextWakeup = group.threads().afterChange(machine::nextWakeup);
        this.logTime = logTime;
        this.propose = propose;
        this.reads = reads;
        this.submitting = group.failing().retriedTask();
    }

    /** Entries were applied, the last of which has this term. */
    public void applied(long term) {
        if (!leads(term)) {
            return;
        }
        next = nextWakeup.get();
        if (next.isEmpty()) {
            settledTerm = term;
            reads.timeMoved(term, 0);
            moments.emitNext(Due.NEVER, FAIL_FAST);
        } else {
            moments.emitNext(new Due(term, term == settledTerm ? next.get().at() : Instant.EPOCH), FAIL_FAST);
        }
    }

    /**
     * Never ends. From now on, the reads of a new leader wait for its first wakeup.
     *
     * @param preparation runs before each submission
     */
    public Flux<Void> run(Mono<?> preparation) {
        reads.awaitWakeups();
        return moments.asFlux()
                .distinctUntilChanged()
                .switchMap(due -> Mono.defer(() -> attempt(due, preparation)).repeat(() -> leads(due.term())));
    }

    private boolean leads(long term) {
        return view.get().role() == Role.LEADER && view.get().term() == term;
    }

    private Mono<Void> attempt(Due due, Mono<?> preparation) {
        if (!leads(due.term())) {
            return Mono.empty();
        }
        Instant now = Instant.ofEpochMilli(logTime.getAsLong());
        if (due.at().isAfter(now)) {
            return pause(due.at().isAfter(now.plus(LONGEST_WAIT)) ? LONGEST_WAIT : Duration.between(now, due.at()));
        }
        // A command that is refused, or leaves the wakeup as it is, must not fill the log.
        return submit(due.term(), preparation).then(pause(group.timing().heartbeat()));
    }

    /** One at a time, though the next moment changes meanwhile. */
    private Mono<?> submit(long term, Mono<?> preparation) {
        if (isProposing) {
            return Mono.empty();
        }
        isProposing = true;
        C command = next.orElseThrow().command();
        return preparation
                .then(Mono.defer(() -> propose.apply(command)))
                .doOnNext(applied -> settledTerm = term)
                .doOnNext(index -> reads.timeMoved(term, index))
                .doOnError(
                        Predicate.not(RaftException.OutcomeUnknown.class::isInstance),
                        failure -> reads.timeMoved(term, 0))
                .doOnError(this::report)
                .onErrorComplete(RaftException.class)
                .doOnTerminate(() -> isProposing = false)
                .cache();
    }

    private Mono<Void> pause(Duration duration) {
        return Mono.delay(duration, group.loop()).then();
    }

    private void report(Throwable failure) {
        if (failure instanceof RaftException.Rejected) {
            submitting.failed("cannot submit the command of nextWakeup(): " + failure.getMessage(), null);
        } else {
            LOG.debug("node={} wakeup failed: {}", group.logName(), failure.getMessage());
        }
    }
}
