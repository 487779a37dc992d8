package io.github.reactiveraft.recipes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Revocations in the replicated state. A holder may be cut off, so nothing passes on before the time that its session
 * had at the revocation. Each renewal from then on tells the client, so it cannot trust the lease beyond that time.
 */
final class RevocationRules {
    /** As a token: whoever holds. */
    static final long ANY_TOKEN = 0;

    private RevocationRules() {}

    /** Each renewal repeats it until the client has released the claim, or the session has ended. */
    record Notice(long session, long claim) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(session, claim);
        }

        ClaimRules.Granted told() {
            return new ClaimRules.Granted(session, claim, ClaimRules.Granted.REVOKED);
        }
    }

    /** A revoked claim that has not passed on yet. */
    record Eviction(long session, long claim, long timeout, long expiresAt) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(session, claim);
        }

        @Override
        public void expired(RecipeState store) {
            store.table(ClaimRules.Claim.class).get(key()).ifPresent(held -> ClaimRules.release(store, held));
        }
    }

    record Revoked(int leaseCount, long millis) implements RecipeMessage, Revocation {
        @Override
        public Duration passesOnIn() {
            return Duration.ofMillis(millis);
        }
    }

    /** Revokes the holders of a name. Answers with a count of 0 if there is none. */
    record RevokeHolders(String name, long token)
            implements MessageTypes.SecondVersion<Revoked>, MessageTypes.Administrative {
        @Override
        public Revoked apply(RecipeState store) {
            List<ClaimRules.Claim> holders = ClaimRules.holders(store, name).stream()
                    .filter(claim -> token == ANY_TOKEN || claim.token() == token)
                    .toList();
            long last = store.now();
            for (ClaimRules.Claim claim : holders) {
                last = Math.max(last, evict(store, claim));
            }
            return new Revoked(holders.size(), last - store.now());
        }

        @Override
        public List<String> touched() {
            return List.of(name);
        }
    }

    /** Answers with a count of -1 if there is no such session. */
    record RevokeSession(long session, boolean isImmediate)
            implements MessageTypes.SecondVersion<Revoked>, MessageTypes.Administrative {
        @Override
        public Revoked apply(RecipeState store) {
            Optional<SessionRules.Live> live = SessionRules.find(store, session);
            if (live.isEmpty()) {
                return new Revoked(-1, 0);
            }
            int count = (int) ClaimRules.claimsOf(store, session).stream()
                    .filter(claim -> claim.token() > 0)
                    .count();
            revoke(store, session);
            if (isImmediate) {
                // An expiry in this very entry may have granted it a lease, and its successor gets the same token.
                store.withdraw(event ->
                        event instanceof ClaimRules.Granted grant && grant.session() == session && grant.token() > 0);
                live.get().end(store);
            }
            return new Revoked(count, isImmediate ? 0 : live.get().expiresAt() - store.now());
        }

        @Override
        public List<String> touched() {
            return List.of(RecipeAccess.ALL_NAMES);
        }
    }

    /** Returns when the claim passes on. */
    private static long evict(RecipeState store, ClaimRules.Claim claim) {
        SessionRules.Live session = SessionRules.find(store, claim.session()).orElseThrow();
        if (!understandsNotices(store, session.id())) {
            // A session of command version 1 gets no notices, so its client can only learn that it has ended.
            revoke(store, session.id());
            return session.expiresAt();
        }
        Optional<Eviction> earlier = store.table(Eviction.class).get(claim.key());
        if (earlier.isPresent()) {
            return earlier.get().expiresAt();
        }
        store.put(new Eviction(session.id(), claim.id(), session.timeout(), session.expiresAt()));
        tell(store, new Notice(session.id(), claim.id()));
        return session.expiresAt();
    }

    /** The session cannot be renewed any more, and leaves all lines. */
    private static void revoke(RecipeState store, long session) {
        if (isRevoked(store, session)) {
            return;
        }
        tell(store, new Notice(session, ClaimRules.Granted.WHOLE_SESSION));
        List<ClaimRules.Claim> waiting = ClaimRules.claimsOf(store, session).stream()
                .filter(claim -> claim.token() == 0)
                .toList();
        // All at once, or the departure of one could grant another.
        waiting.forEach(claim -> claim.places().forEach(store::remove));
        waiting.forEach(claim -> ClaimRules.release(store, claim));
    }

    private static void tell(RecipeState store, Notice notice) {
        store.put(notice);
        if (understandsNotices(store, notice.session())) {
            store.emit(notice.told());
        }
    }

    private static boolean understandsNotices(RecipeState store, long session) {
        return store.table(SessionRules.Client.class).get(RowKey.of(session, 0)).isPresent();
    }

    static boolean isRevoked(RecipeState store, long session) {
        return store.table(Notice.class)
                .get(RowKey.of(session, ClaimRules.Granted.WHOLE_SESSION))
                .isPresent();
    }

    static boolean isEvicted(RecipeState store, RowKey claim) {
        return store.table(Eviction.class).get(claim).isPresent();
    }

    static List<ClaimRules.Granted> notices(RecipeState store, long session) {
        return rowsOf(store, Notice.class, session).stream().map(Notice::told).toList();
    }

    /** The client has given the claim up. */
    static void acknowledge(RecipeState store, long session, long claim) {
        if (claim != ClaimRules.Granted.WHOLE_SESSION) {
            store.table(Notice.class).remove(RowKey.of(session, claim));
        }
    }

    /** A new leader's time may have jumped, see {@link SessionRules#expire}. */
    static void prolong(RecipeState store, long lastTime) {
        for (Eviction old : List.copyOf(store.table(Eviction.class).all())) {
            long least = store.now() + Math.min(SessionRules.grace(old.timeout()), old.expiresAt() - lastTime);
            store.put(new Eviction(old.session(), old.claim(), old.timeout(), Math.max(old.expiresAt(), least)));
        }
    }

    /** The session has ended. */
    static void forget(RecipeState store, long session) {
        rowsOf(store, Notice.class, session).forEach(store::remove);
        rowsOf(store, Eviction.class, session).forEach(store::remove);
    }

    private static <R extends Row> List<R> rowsOf(RecipeState store, Class<R> type, long session) {
        return List.copyOf(
                store.table(type).between(RowKey.of(session, 0), new RowKey("", "", session, Long.MAX_VALUE)));
    }
}
