package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Shows what the recipes hold, and takes leases away. Get it from {@link Recipes#admin}. It opens no session. For any
 * thread.
 *
 * <p>A member that knows only command version 1 answers these calls with {@link RaftException.Rejected}.
 */
public final class RecipeAdmin {
    private final RecipeClient client;

    RecipeAdmin(RecipeClient client) {
        this.client = client;
    }

    /**
     * The names of all kinds that start with a prefix and have data, holders or waiters, sorted by kind and name. They
     * are read in pages as the subscriber requests them, so later ones may be of a later moment.
     */
    public Flux<NameInfo> names(String prefix) {
        return Flux.fromIterable(RecipeName.kinds())
                .concatMap(kind -> names(kind, prefix))
                .as(UserCodeBoundary::around);
    }

    /** Like {@link #names(String)}, for one of {@link RecipeName#kinds}. */
    public Flux<NameInfo> names(String kind, String prefix) {
        Function<String, Mono<NameListingRules.Names>> page = from -> client.read(
                () -> new NameListingRules.ListNames(RecipeName.of(kind, prefix).stored(), from));
        return page.apply("")
                .expand(last -> last.next().isEmpty() ? Mono.empty() : page.apply(last.next()))
                .<NameInfo>concatMapIterable(NameListingRules.Names::names, 1)
                .as(UserCodeBoundary::around);
    }

    /** Who holds a lock, semaphore, latch or service, or handles items of a queue; and who waits for that. */
    public Mono<Claims> claims(RecipeName name) {
        return client.read(() -> new SessionInspectionRules.ListClaims(name.stored()))
                .cast(Claims.class)
                .as(UserCodeBoundary::around);
    }

    /** All sessions, the oldest first, read in pages. */
    public Flux<SessionInfo> sessions() {
        Function<Long, Mono<SessionInspectionRules.Sessions>> page =
                from -> client.read(() -> new SessionInspectionRules.ListSessions(from));
        return page.apply(0L)
                .expand(last -> last.next() == 0 ? Mono.empty() : page.apply(last.next()))
                .<SessionInfo>concatMapIterable(SessionInspectionRules.Sessions::sessions, 1)
                .as(UserCodeBoundary::around);
    }

    /** How full the state is. */
    public Mono<RecipeUsage> usage() {
        return client.read(QuotaRules.GetShares::new)
                .<RecipeUsage>map(QuotaRules.Shares::used)
                .as(UserCodeBoundary::around);
    }

    /**
     * Takes a name away from all its present holders. They are told at once, and their work is cancelled. The name
     * passes on within their session timeout, when even a holder that is cut off has stopped trusting its lease.
     *
     * <p>The holders keep their other leases, and may get in line again. A holder whose session has no
     * {@link SessionInfo#openedAt} loses the whole session.
     *
     * @return empty if nobody holds it
     */
    public Mono<Revocation> revoke(RecipeName name) {
        return revoked(() -> new RevocationRules.RevokeHolders(name.stored(), RevocationRules.ANY_TOKEN), 1);
    }

    /** Like {@link #revoke(RecipeName)}, but only for holders with this token, so that no successor is hit. */
    public Mono<Revocation> revoke(RecipeName name, long token) {
        return revoked(
                () -> {
                    Limits.check("A token", token, 1, Long.MAX_VALUE);
                    return new RevocationRules.RevokeHolders(name.stored(), token);
                },
                1);
    }

    /**
     * Takes all leases from a session, as {@link #revoke(RecipeName)} does. If its process lives, its waiters,
     * candidates, instances and consumers go on with a new session.
     *
     * @return empty if there is no such session
     */
    public Mono<Revocation> revokeSession(long session) {
        return revoked(() -> new RevocationRules.RevokeSession(session, false), 0);
    }

    /**
     * Ends a session, and passes its leases on at once. Use it only if you know that its process is dead: otherwise the
     * holder works beside its successor until it is told, or for two thirds of its session timeout if it is cut off.
     * Only the fencing tokens protect against that.
     *
     * @return empty if there is no such session
     */
    public Mono<Revocation> unsafeEndSession(long session) {
        return revoked(() -> new RevocationRules.RevokeSession(session, true), 0);
    }

    private Mono<Revocation> revoked(Supplier<Command<RevocationRules.Revoked>> command, int leastCount) {
        return client.submit(command)
                .filter(answer -> answer.leaseCount() >= leastCount)
                .cast(Revocation.class)
                .as(UserCodeBoundary::around);
    }
}
