package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.Messages.Command;
import io.github.reactiveraft.recipes.Messages.Numeric;
import io.github.reactiveraft.recipes.internal.Texts;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * One session as its client sees it: renews it, learns of its grants, and ends its leases when it cannot be trusted any
 * more. For any thread; it signals to nobody while it holds its lock.
 */
final class Session {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);
    private static final int RENEWALS_PER_TIMEOUT = 6;

    private final RecipeClient client;
    private final SessionRules.Id id;
    private final Duration timeout;
    private final SessionDeadline deadline;
    private final Disposable.Composite upkeep = Disposables.composite();

    /** Those that wait or hold, oldest first. Any other claim of this session is left over, and is released. */
    private final Map<Long, Lease> leases = new LinkedHashMap<>();

    private long lastClaim;
    private volatile @Nullable Throwable lastingFailure;

    private Session(RecipeClient client, SessionRules.Id id, Duration timeout, SessionDeadline deadline) {
        this.client = client;
        this.id = id;
        this.timeout = timeout;
        this.deadline = deadline;
    }

    /** The caller must {@link #start} the result. */
    static Mono<Session> open(RecipeClient client, Duration timeout, String description) {
        SessionRules.Open open = new SessionRules.Open(timeout.toMillis());
        Function<Command<SessionRules.Id>, Mono<Session>> opened = command -> Mono.defer(() -> {
            SessionDeadline.Moment sent = SessionDeadline.Moment.now(client.sessionTimers());
            return client.submit(() -> command)
                    .map(id -> new Session(
                            client, id, timeout, new SessionDeadline(client.sessionTimers(), timeout, sent)));
        });
        return client.newerOrElse(opened.apply(new SessionRules.OpenAs(open, description)), opened.apply(open));
    }

    void start() {
        upkeep.add(Flux.merge(clusterChange(), lapse(), renewals(), grants()).subscribe(never -> {}, this::failed));
    }

    SessionRules.Id id() {
        return id;
    }

    boolean isLive() {
        return !deadline.remaining().isZero();
    }

    /** What has ended it, if a new session would fare no better: a missing right, for example. */
    Optional<Throwable> lastingFailure() {
        return Optional.ofNullable(lastingFailure);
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
                .then(Mono.fromRunnable(() -> lose(
                        "no renewal was answered in time; the cluster is out of reach, or this process stood still")));
    }

    /** They overlap, so that one that hangs does not hold up the next. */
    private Mono<Void> renewals() {
        Duration period = timeout.dividedBy(RENEWALS_PER_TIMEOUT);
        Retry retry = client.throughOutages().scheduler(client.sessionTimers());
        // The first comes sooner if the session was slow to open.
        return Flux.interval(deadline.remaining().dividedBy(4), period, client.sessionTimers())
                .onBackpressureDrop()
                .flatMap(tick -> renew().retryWhen(retry).take(timeout, client.sessionTimers()))
                .then();
    }

    /** The fast way to learn of a grant. After a gap, a renewal tells what was missed. */
    private Mono<Void> grants() {
        Function<Long, Flux<Change<RecipeMessage>>> watch =
                index -> client.watchAfter(ClaimRules.Granted.topicOf(id.index()), index);
        return watch.apply(id.openedAt())
                .onErrorResume(
                        RecipeClient::mayPass, gap -> renew().flatMapMany(watch).retryWhen(client.throughOutages()))
                .doOnNext(change -> granted((ClaimRules.Granted) change.value()))
                .then();
    }

    /** Returns the index up to which all grants are known. */
    private Mono<Long> renew() {
        return Mono.defer(() -> {
            if (!isLive()) {
                lose("this process stood still, or its wall clock was set forward");
                return Mono.empty();
            }
            SessionDeadline.Moment sent = SessionDeadline.Moment.now(client.sessionTimers());
            List<Lease> held = leases().stream().filter(Lease::isHeld).toList();
            return client.submit(() -> new SessionRules.Renew(id))
                    .doOnNext(answer -> renewed(sent, held, answer))
                    .map(SessionRules.Renewed::index);
        });
    }

    private void renewed(SessionDeadline.Moment sent, List<Lease> heldBefore, SessionRules.Renewed answer) {
        // Before the deadline moves, or a revoked lease would be trusted for longer than the cluster waits.
        answer.held().stream().filter(Session::isRevocation).forEach(this::granted);
        Set<Long> confirmed =
                answer.held().stream().map(ClaimRules.Granted::claim).collect(Collectors.toSet());
        if (!answer.isLive()) {
            lose("the cluster has ended it");
        } else if (heldBefore.stream().anyMatch(lease -> !confirmed.contains(lease.claim()) && lease.isHeld())) {
            lose("the cluster was restored to an older state");
        } else {
            deadline.renewed(sent);
            answer.held().stream().filter(grant -> !isRevocation(grant)).forEach(this::granted);
        }
    }

    private static boolean isRevocation(ClaimRules.Granted grant) {
        return grant.token() == ClaimRules.Granted.REVOKED;
    }

    private void granted(ClaimRules.Granted grant) {
        Lease lease;
        synchronized (this) {
            lease = leases.get(grant.claim());
        }
        if (grant.claim() == ClaimRules.Granted.WHOLE_SESSION) {
            lose("an operator has revoked it");
        } else if (lease == null) {
            release(grant.claim()).subscribe();
        } else if (isRevocation(grant)) {
            LOG.warn("session={} has lost {}: an operator has revoked it", id.index(), lease);
            lease.revoke();
            release(grant.claim()).subscribe();
        } else {
            lease.grant(grant.token());
        }
    }

    /** A lease that is not asked for yet. It must be released in any case. */
    synchronized Lease newLease(ClaimRules.Resource resource) {
        if (leases.size() >= Limits.CLAIMS_PER_SESSION) {
            throw new RaftException.Overloaded(
                    leases.size() + " leases are held or awaited by these recipes: release some first");
        }
        Lease lease = new Lease(this, ++lastClaim, resource, client.timers());
        leases.put(lastClaim, lease);
        return lease;
    }

    /** Asks the cluster, and completes when it has answered. May be done twice. */
    Mono<Void> request(Lease lease, boolean waits) {
        return client.submit(() -> new ClaimRules.Acquire(id, lease.claim(), lease.resource(), waits))
                .doOnNext(answer -> {
                    if (answer.equals(ClaimRules.Acquire.NO_SESSION)) {
                        lose("the cluster has ended it");
                    } else if (answer.value() > 0) {
                        lease.grant(answer.value());
                    } else if (!waits) {
                        // The cluster has kept nothing, so there is nothing to release.
                        forget(lease.claim());
                        lease.end();
                    }
                })
                .then();
    }

    synchronized void forget(long claim) {
        leases.remove(claim);
    }

    /** Never fails. */
    Mono<Void> release(long claim) {
        forget(claim);
        return orByExpiry(insist(new ClaimRules.Release(id, claim)));
    }

    /** Sends a command that may run twice until it is answered; empty if the session is lost first. */
    Mono<Numeric> insist(Command<Numeric> command) {
        return Mono.defer(() -> isLive() ? client.submit(() -> command) : Mono.empty())
                .retryWhen(client.throughOutages());
    }

    /** Ends the leases here first, then in the cluster. */
    Mono<Void> close() {
        end();
        return orByExpiry(client.submit(() -> new SessionRules.Close(id)));
    }

    private Mono<Void> orByExpiry(Mono<?> release) {
        return release.doOnError(failure -> LOG.debug(
                        "session={} leaves a release to its expiry: {}",
                        id.index(),
                        Texts.printable(failure.getMessage())))
                .onErrorComplete(RaftException.class)
                .then();
    }

    /** The cluster is not told. It waits out the timeout, which gives cancelled work time to stop. */
    private void lose(String cause) {
        if (!upkeep.isDisposed()) {
            int count = leases().size();
            end();
            LOG.warn("session={} leases={} is lost: {}", id.index(), count, Texts.printable(cause));
        }
    }

    private void end() {
        deadline.end();
        upkeep.dispose();
        leases().forEach(Lease::end);
    }

    private synchronized List<Lease> leases() {
        return List.copyOf(leases.values());
    }
}
