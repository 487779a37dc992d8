package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Lets operators inspect the recipes and their sessions, and revoke leases. Get it from {@link Recipes#admin}. It opens
 * no session. Thread-safe.
 *
 * <p>A member that knows only command version 1 answers these calls with {@link RaftException.Rejected}.
 */
public final class RecipeAdmin {
    private final RecipeClient client;

    RecipeAdmin(RecipeClient client) {
        this.client = client;
    }

    /**
     * Lists the recipes of all kinds whose names start with a prefix, and that have data, holders or waiters. They are
     * sorted by kind and name. The list is read in pages as the subscriber requests them, so it is not a snapshot of
     * one moment.
     */
    public Flux<NameInfo> names(String prefix) {
        return Flux.fromIterable(RecipeName.kinds())
                .concatMap(kind -> names(kind, prefix))
                .as(UserCodeBoundary::around);
    }

    /** Lists recipes like {@link #names(String)}, but only those of one of the {@link RecipeName#kinds kinds}. */
    public Flux<NameInfo> names(String kind, String prefix) {
        Function<String, Mono<NameListingRules.Names>> page = from -> client.read(
                () -> new NameListingRules.ListNames(RecipeName.of(kind, prefix).stored(), from));
        return page.apply("")
                .expand(last -> last.next().isEmpty() ? Mono.empty() : page.apply(last.next()))
                .<NameInfo>concatMapIterable(NameListingRules.Names::names, 1)
                .as(UserCodeBoundary::around);
    }

    /**
     * Reads the holders and waiters of a lock, semaphore, latch or service. For a queue, these are the consumers that
     * are handling an item, and those that wait for one.
     */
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

    /** Reads how much of their quota the recipes use. */
    public Mono<RecipeUsage> usage() {
        return client.read(QuotaRules.GetShares::new)
                .<RecipeUsage>map(QuotaRules.Shares::used)
                .as(UserCodeBoundary::around);
    }

    /**
     * Revokes the leases of all current holders of a lock or another recipe. The holders are notified at once, and
     * their work is cancelled. The next waiter gets its lease within their session timeout, when even a holder that is
     * cut off from the cluster has stopped trusting its own.
     *
     * <p>The holders keep their other leases, and may request this one again. As an exception, a holder loses its whole
     * session if {@link SessionInfo#openedAt} is empty for that session.
     *
     * @return what was revoked, or empty if there is no holder
     */
    public Mono<Revocation> revoke(RecipeName name) {
        return revoked(() -> new RevocationRules.RevokeHolders(name.stored(), RevocationRules.ANY_TOKEN), 1);
    }

    /**
     * Revokes leases like {@link #revoke(RecipeName)}, but only those with this fencing token, so that a later holder
     * is not affected by mistake.
     */
    public Mono<Revocation> revoke(RecipeName name, long token) {
        return revoked(
                () -> {
                    Limits.check("A token", token, 1, Long.MAX_VALUE);
                    return new RevocationRules.RevokeHolders(name.stored(), token);
                },
                1);
    }

    /**
     * Revokes all leases of a session, in the same way as {@link #revoke(RecipeName)}. If the client's process is still
     * running, its waiting requests, election candidates, service instances and queue consumers continue with a new
     * session.
     *
     * @return what was revoked, or empty if there is no such session
     */
    public Mono<Revocation> revokeSession(long session) {
        return revoked(() -> new RevocationRules.RevokeSession(session, false), 0);
    }

    /**
     * Ends a session, and makes its leases available to others at once. Use it only if you know that the client's
     * process is dead. Otherwise the old and the new holder work at the same time: until the old one is notified, or
     * for two thirds of its session timeout if it is cut off. Only fencing tokens protect against that.
     *
     * @return what was revoked, or empty if there is no such session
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
