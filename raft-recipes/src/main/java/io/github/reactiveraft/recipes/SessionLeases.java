package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The leases of one {@link Session}: asks the cluster for them, tells them of their grants, and gives them back. For
 * any thread; it signals to nobody while it holds its lock.
 */
final class SessionLeases {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    private final Session session;
    private final RecipeClient client;
    private final SessionRules.Id id;

    /** Those that wait or hold, oldest first. Any other claim of this session is left over, and is released. */
    private final Map<Long, Lease> leases = new LinkedHashMap<>();

    /** The claims whose release is under way. */
    private final Set<Long> releasing = ConcurrentHashMap.newKeySet();

    private long lastClaim;

    SessionLeases(Session session, RecipeClient client, SessionRules.Id id) {
        this.session = session;
        this.client = client;
        this.id = id;
    }

    /** A lease that is not asked for yet. It must be released in any case. */
    synchronized Lease newLease(ClaimRules.Resource resource) {
        if (leases.size() >= Limits.CLAIMS_PER_SESSION) {
            throw new RaftException.Overloaded(
                    leases.size() + " leases are held or awaited by these recipes: release some first");
        }
        Lease lease = new Lease(session, ++lastClaim, resource, client);
        leases.put(lastClaim, lease);
        return lease;
    }

    /**
     * Asks the cluster, and completes when it has answered. May be done twice.
     *
     * @param hasTime whether the caller waits without a limit, so that a grant may be held back
     */
    Mono<Void> request(Lease lease, boolean waits, boolean hasTime) {
        return client.submit(() -> new ClaimRules.Acquire(id, lease.claim(), lease.resource(), waits))
                .doOnNext(answer -> {
                    if (answer.equals(ClaimRules.Acquire.NO_SESSION)) {
                        session.lose("the cluster has ended it");
                    } else if (answer.value() > 0 && hasTime) {
                        session.grantUnlessLate(lease, answer.value());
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

    /** A grant that a renewal lists. Each one does so until the release has run, and must not queue another. */
    void listed(ClaimRules.Granted grant) {
        if (!releasing.contains(grant.claim())) {
            granted(grant);
        }
    }

    void granted(ClaimRules.Granted grant) {
        Lease lease;
        synchronized (this) {
            lease = leases.get(grant.claim());
        }
        if (grant.claim() == ClaimRules.Granted.WHOLE_SESSION) {
            session.lose("an operator has revoked it");
        } else if (lease == null) {
            release(grant.claim()).subscribe();
        } else if (isRevocation(grant)) {
            LOG.warn("session={} has lost {}: an operator has revoked it", id.index(), lease);
            lease.revoke();
            lease.afterCalls(() -> release(grant.claim())).subscribe();
        } else {
            session.grantUnlessLate(lease, grant.token());
        }
    }

    static boolean isRevocation(ClaimRules.Granted grant) {
        return grant.token() == ClaimRules.Granted.REVOKED;
    }

    synchronized void forget(long claim) {
        leases.remove(claim);
    }

    /** Never fails. */
    Mono<Void> release(long claim) {
        forget(claim);
        return session.orByExpiry(session.insist(new ClaimRules.Release(id, claim)))
                .doFirst(() -> releasing.add(claim))
                .doFinally(signal -> releasing.remove(claim));
    }

    /**
     * Likewise, for a consumer that has not begun to handle an item. The session knows the claim until the end.
     * Otherwise it would answer a grant with a plain release, which counts as an attempt.
     */
    Mono<Void> withdraw(Lease lease) {
        return giveBack(lease, session::insist).doFinally(signal -> forget(lease.claim()));
    }

    /** Gives back, with one attempt each, those of a lost session that have still not been granted. */
    Flux<Void> abandon(List<Lease> waiting) {
        return Flux.fromIterable(waiting)
                .filter(lease -> lease.token() == 0)
                .flatMap(lease -> giveBack(lease, command -> client.submit(() -> command)));
    }

    /** Gives back, with one attempt each, those of a closing session under which no blocking call is running. */
    Flux<Void> giveBackIdle() {
        return Flux.fromIterable(all())
                .filter(lease -> lease.calls().running().isEmpty()
                        && lease.tasks().unfinished(true, client.timers()).isEmpty())
                .flatMap(lease -> giveBack(
                        lease, command -> client.submit(() -> command).doOnNext(done -> forget(lease.claim()))));
    }

    private Mono<Void> giveBack(Lease lease, Function<Command<Numeric>, Mono<Numeric>> send) {
        Mono<Numeric> release = send.apply(new ClaimRules.Release(id, lease.claim()));
        return session.orByExpiry(
                lease.isUntried()
                        ? client.newerOrElse(
                                send.apply(new QueueSizeAndRemovalRules.Withdraw(id, lease.claim())), release)
                        : release);
    }

    synchronized List<Lease> all() {
        return List.copyOf(leases.values());
    }
}
