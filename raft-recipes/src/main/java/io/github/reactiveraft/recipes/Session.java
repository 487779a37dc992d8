package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * One session as its client sees it: renews it, learns of its grants, and ends its leases when it cannot be trusted any
 * more. For any thread.
 */
final class Session {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);
    private static final int RENEWALS_PER_TIMEOUT = 6;
    private static final Duration LONGEST_WAIT_AT_CLOSE = Duration.ofSeconds(3);

    /** Commands may delay a renewal by twice the timeout divided by this, so that it is not late yet. */
    private static final int QUEUE_PART = 8;

    /** One may hang without holding up the next. More would only add to the load of a slow cluster. */
    private static final int MOST_RENEWALS_UNDER_WAY = 2;

    /** How many late answers a session waits through in the hope of a timely one, before it is used all the same. */
    private static final int MOST_CONFIRMATIONS = 6;

    private final RecipeClient client;
    private final SessionRules.Id id;
    private final Duration timeout;
    private final SessionDeadline deadline;
    private final SessionLeases leases;
    private final Disposable.Composite upkeep = Disposables.composite();

    private final AtomicInteger lateAnswerCount = new AtomicInteger();

    private final Sinks.Empty<Void> ended = Sinks.empty();

    private volatile @Nullable Throwable lastingFailure;

    private Session(RecipeClient client, SessionRules.Id id, Duration timeout, SessionDeadline deadline) {
        this.client = client;
        this.id = id;
        this.timeout = timeout;
        this.deadline = deadline;
        this.leases = new SessionLeases(this, client, id);
    }

    /** The caller must {@link #start} the result. */
    static Mono<Session> open(RecipeClient client, Duration timeout, String description) {
        SessionRules.Open open = new SessionRules.Open(timeout.toMillis());
        Function<Command<SessionRules.Id>, Mono<Session>> opened = command -> Mono.defer(() -> {
            SessionDeadline.Moment sent = SessionDeadline.Moment.now(client.sessionTimers());
            return client.submitUrgent(command)
                    .map(id -> new Session(
                            client, id, timeout, new SessionDeadline(client.sessionTimers(), timeout, sent)));
        });
        return client.newerOrElse(opened.apply(new SessionRules.OpenAs(open, description)), opened.apply(open))
                .flatMap(session -> session.confirmed(MOST_CONFIRMATIONS));
    }

    /**
     * A cluster that answers slowly would lose a session right after its first grant, and the lease would then hold up
     * others. So a client waits with its claims until an answer has come within the period of its renewals. Nothing is
     * held yet, so the deadline may start anew.
     *
     * @return empty if the cluster has ended the session
     */
    private Mono<Session> confirmed(int attemptsLeft) {
        if (attemptsLeft == 0 || deadline.remaining().compareTo(timeout.dividedBy(2)) >= 0) {
            return Mono.just(this);
        }
        // The first answer may only have waited for an election. After a second, a pause leaves the cluster to holders.
        Duration pause = attemptsLeft == MOST_CONFIRMATIONS ? Duration.ZERO : timeout.dividedBy(RENEWALS_PER_TIMEOUT);
        return Mono.delay(pause, client.sessionTimers())
                .map(paused -> SessionDeadline.Moment.now(client.sessionTimers()))
                .flatMap(sent -> client.submitUrgent(new SessionRules.Renew(id))
                        .filter(SessionRules.Renewed::isLive)
                        .map(renewed -> sent))
                .map(sent ->
                        new Session(client, id, timeout, new SessionDeadline(client.sessionTimers(), timeout, sent)))
                .flatMap(session -> session.confirmed(attemptsLeft - 1));
    }

    void start() {
        upkeep.add(client.leaveRoomForRenewals(timeout.dividedBy(QUEUE_PART)));
        upkeep.add(Flux.merge(clusterChange(), lapse(), renewals(), probes(), grants())
                .subscribe(never -> {}, this::failed));
    }

    SessionRules.Id id() {
        return id;
    }

    SessionLeases leases() {
        return leases;
    }

    boolean isLive() {
        return !deadline.remaining().isZero();
    }

    /** What has ended it, if a new session would fare no better: a missing permission, for example. */
    Optional<Throwable> lastingFailure() {
        return Optional.ofNullable(lastingFailure);
    }

    /** Completes on the timers when it is lost or closed, or fails with the {@link #lastingFailure}. */
    Mono<Void> ended() {
        return ended.asMono()
                .publishOn(client.timers())
                .then(Mono.defer(() -> lastingFailure().map(Mono::<Void>error).orElseGet(Mono::empty)));
    }

    private void failed(Throwable failure) {
        lastingFailure = failure;
        lose(failure.toString());
    }

    /** The cluster's first id is no change. */
    private Mono<Void> clusterChange() {
        return client.clusterIds()
                .index()
                .filter(told -> told.getT1() > 0 || id.isOfOtherCluster(told.getT2()))
                .next()
                .doOnNext(told -> lose("cluster " + told.getT2() + " has replaced the one that it was opened in"))
                .then();
    }

    private Mono<Void> lapse() {
        return Mono.defer(() -> Mono.delay(deadline.remaining(), client.sessionTimers()))
                .repeat(this::isLive)
                .then(Mono.fromRunnable(this::lapsed));
    }

    /** Its waiting claims would be granted to nobody, and hold up their lines until the session ends. */
    private void lapsed() {
        List<Lease> waiting =
                leases.all().stream().filter(lease -> lease.token() == 0).toList();
        // A cluster without an id may have been replaced by one that uses the same numbers for another session.
        if (lose(deadline.cause()) && id.isUnique()) {
            leases.abandon(waiting).subscribe();
        }
    }

    /** From halfway between the normal case and one renewal without an answer. */
    private boolean isLate() {
        Duration left = deadline.remaining();
        return !left.isZero() && left.compareTo(timeout.multipliedBy(5).dividedBy(12)) < 0;
    }

    /**
     * Work that begins while renewals are late would probably be cancelled. A later renewal tells of the grant again.
     * If they are always late, there is no better moment.
     */
    void grantUnlessLate(Lease lease, long token) {
        if (!isLate() || lateAnswerCount.get() >= MOST_CONFIRMATIONS) {
            lease.grant(token);
        }
    }

    /** Those that are due while two are under way become one. */
    private Mono<Void> renewals() {
        Duration period = timeout.dividedBy(RENEWALS_PER_TIMEOUT);
        // A refused renewal is tried often enough to get through right after an outage of almost half the timeout.
        Retry retry = client.throughOutages().maxBackoff(timeout.dividedBy(24)).scheduler(client.sessionTimers());
        // The first comes sooner if the session was slow to open.
        return Flux.interval(deadline.remaining().dividedBy(4), period, client.sessionTimers())
                .doOnNext(tick -> client.yieldToRenewals(isLate()))
                .onBackpressureLatest()
                .flatMap(
                        tick -> renew().retryWhen(retry).take(timeout, client.sessionTimers()), MOST_RENEWALS_UNDER_WAY)
                .then();
    }

    /**
     * Further renewals, one at a time, that measure the queue while callers give up before their answers. The regular
     * ones are too rare for that: the callers' retries would grow faster than the limit that holds them back.
     */
    private Mono<Void> probes() {
        Mono<Long> probe = renew().subscribeOn(client.sessionTimers())
                .take(timeout, client.sessionTimers())
                .onErrorComplete(RecipeClient::mayPass);
        return client.probesDue()
                .onBackpressureLatest()
                .flatMap(due -> probe, 1)
                .then();
    }

    /** The fast way to learn of a grant. After a gap, a renewal tells what was missed. */
    private Mono<Void> grants() {
        Function<Long, Flux<Change<RecipeMessage>>> watch =
                index -> client.watchAfter(ClaimRules.Granted.topicOf(id.index()), index);
        return watch.apply(id.openedAt())
                .onErrorResume(
                        RecipeClient::mayPass, gap -> renew().flatMapMany(watch).retryWhen(client.throughOutages()))
                .doOnNext(change -> leases.granted((ClaimRules.Granted) change.value()))
                .then();
    }

    /** Returns the index up to which all grants are known. */
    private Mono<Long> renew() {
        return Mono.defer(() -> {
            if (!isLive()) {
                lapsed();
                return Mono.empty();
            }
            SessionDeadline.Moment sent = SessionDeadline.Moment.now(client.sessionTimers());
            List<Lease> held = leases.all().stream().filter(Lease::isHeld).toList();
            return client.submitUrgent(new SessionRules.Renew(id))
                    .doOnNext(answer -> renewed(sent, held, answer))
                    .map(SessionRules.Renewed::index);
        });
    }

    private void renewed(SessionDeadline.Moment sent, List<Lease> heldBefore, SessionRules.Renewed answer) {
        // Before the deadline moves, or a revoked lease would be trusted for longer than the cluster waits.
        answer.held().stream().filter(SessionLeases::isRevocation).forEach(leases::listed);
        Set<Long> confirmed =
                answer.held().stream().map(ClaimRules.Granted::claim).collect(Collectors.toSet());
        if (!answer.isLive()) {
            lose("the cluster has ended it");
        } else if (heldBefore.stream().anyMatch(lease -> !confirmed.contains(lease.claim()) && lease.isHeld())) {
            lose("the cluster was restored to an older state");
        } else {
            deadline.renewed(sent);
            lateAnswerCount.updateAndGet(count -> isLate() ? Math.min(count + 1, MOST_CONFIRMATIONS) : 0);
            client.yieldToRenewals(isLate());
            answer.held().stream()
                    .filter(grant -> !SessionLeases.isRevocation(grant))
                    .forEach(leases::listed);
        }
    }

    /** Commits a transaction whose ephemeral keys belong to this session, and returns the cluster's answer. */
    Mono<Long> commit(
            List<TransactionRules.Held> held,
            List<TransactionRules.Condition> conditions,
            List<TransactionRules.Write> writes) {
        return client.submit(() -> new TransactionRules.Commit(id, held, conditions, writes))
                .map(Numeric::value)
                .doOnNext(answer -> {
                    if (answer == TransactionRules.Commit.NO_SESSION) {
                        lose("the cluster has ended it");
                    }
                });
    }

    /** Sends a command that may run twice until it is answered; empty if the session is lost first. */
    Mono<Numeric> insist(Command<Numeric> command) {
        return Mono.defer(() -> isLive() ? client.submit(() -> command) : Mono.empty())
                .retryWhen(client.throughOutages());
    }

    /** Ends the leases here first, and in the cluster when their cancelled blocking calls have returned. */
    Mono<Void> close() {
        List<Lease> all = leases.all();
        end();
        List<Mono<Void>> calls = all.stream()
                .flatMap(lease -> Stream.concat(
                        lease.calls().running().stream(), lease.tasks().unfinished(true, client.timers()).stream()))
                .toList();
        Mono<Void> closed = orByExpiry(client.submitUrgent(new SessionRules.Close(id)));
        if (calls.isEmpty()) {
            return closed;
        }
        Mono<Void> whenReturned =
                Mono.when(calls).or(keepForCalls(all)).then(closed).cache();
        return whenReturned.timeout(
                LONGEST_WAIT_AT_CLOSE,
                Mono.fromRunnable(() -> LOG.warn(
                        "session={} stays open until a cancelled blocking call has returned, but expires if its client is closed before",
                        id.index())),
                client.timers());
    }

    /** Renews a closing session for the leases that have blocking calls, and releases the others. Never ends. */
    private Mono<Void> keepForCalls(List<Lease> all) {

        return Flux.interval(Duration.ZERO, timeout.dividedBy(RENEWALS_PER_TIMEOUT), client.sessionTimers())
                .onBackpressureLatest()
                .takeWhile(tick ->
                        all.stream().anyMatch(lease -> lease.calls().running().isPresent()))
                .doOnNext(tick -> leases.giveBackIdle().subscribe())
                .flatMap(tick -> orByExpiry(client.submitUrgent(new SessionRules.Renew(id))), MOST_RENEWALS_UNDER_WAY)
                .then(Mono.never());
    }

    Mono<Void> orByExpiry(Mono<?> release) {
        return release.doOnError(failure -> LOG.debug(
                        "session={} leaves a release to its expiry: {}",
                        id.index(),
                        LogSanitizer.printable(failure.getMessage())))
                .onErrorComplete(RaftException.class)
                .then();
    }

    /**
     * Held leases are not released. The cluster waits out the timeout, which gives cancelled work time to stop.
     *
     * @return whether this call has ended the session
     */
    boolean lose(String cause) {
        if (upkeep.isDisposed()) {
            return false;
        }
        int count = leases.all().size();
        end();
        LOG.warn("session={} leases={} is lost: {}", id.index(), count, LogSanitizer.printable(cause));
        return true;
    }

    private void end() {
        deadline.end();
        upkeep.dispose();
        leases.all().forEach(Lease::end);
        client.yieldToRenewals(false);
        // It fails only if another call has ended the session, or does so just now.
        Sinks.EmitResult unused = ended.tryEmitEmpty();
    }
}
