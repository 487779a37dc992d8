package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Growth;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.internal.Bookkeeping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sessions in the replicated state. One that is not renewed in time ends for good, and all its claims with it. */
@Bookkeeping
final class SessionRules {

    /** Above every log index. The transport's {@code ReleasedRecipes} has the same number. */
    private static final long FIRST_NUMBER = 1L << 62;

    private SessionRules() {}

    /** Each cluster counts its sessions from a random place, so neither they nor their topics come again. */
    private static long firstNumberOf(ClusterId cluster) {
        return FIRST_NUMBER + (cluster.high() >>> 3);
    }

    /** How long a client trusts its session after it has sent a renewal. */
    static long trusted(long timeout) {
        return timeout * 2 / 3;
    }

    /** The most that a new leader adds to a session. More than a client trusts, because clocks differ in speed. */
    static long grace(long timeout) {
        return timeout * 3 / 4;
    }

    /** Its first two components are those of its {@link Id}. */
    record Live(long id, long term, long timeout, long expiresAt) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(id, 0);
        }

        @Override
        public void expired(RecipeState store) {
            EphemeralKeyRules.removeAll(store, id);
            ClaimRules.releaseAll(store, id);
            RevocationRules.forget(store, id);
            store.table(Client.class).remove(key());
        }

        void end(RecipeState store) {
            store.remove(this);
            expired(store);
        }

        Live until(long time) {
            return new Live(id, term, timeout, Math.max(expiresAt, time));
        }
    }

    /**
     * What a client has said about itself. Sessions that were opened with command version 1 have no such row.
     *
     * @param openedAt the log's time
     */
    record Client(long session, String description, long openedAt) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(session, 0);
        }

        @Override
        public int valueBytes() {
            return 2 * description.length();
        }
    }

    /**
     * Ends all sessions whose time has come. The log's time may jump ahead with a new leader, for example one that was
     * started with a wrong clock. So a session ends only by time that has passed within terms.
     *
     * @param last the position of the command before the present one
     */
    static void expire(RecipeState store, RecipeState.Position last) {
        Table<Live> sessions = store.table(Live.class);
        if (last.term() != store.position().term()) {
            List.copyOf(sessions.all())
                    .forEach(session -> sessions.put(session.until(store.now() + owed(store, session, last.time()))));
            RevocationRules.prolong(store, last.time());
        }
        sessions.expire(store, Integer.MAX_VALUE);
    }

    /**
     * What a new leader leaves a session at least. What it had left is enough, and lets it end also while leaders keep
     * changing. That is not so in a restored state, which lacks the latest renewals.
     */
    private static long owed(RecipeState store, Live session, long lastTime) {
        Id id = new Id(session.id(), session.term());
        boolean hasAllRenewals = id.isUnique()
                && store.clusterId().filter(own -> !id.isOfOtherCluster(own)).isPresent();
        long grace = grace(session.timeout());
        return store.version() > 1 && hasAllRenewals ? Math.min(grace, session.expiresAt() - lastTime) : grace;
    }

    /** Empty also for a session that the present command is about to end. */
    static Optional<Live> find(RecipeState store, long id) {
        return store.table(Live.class).get(RowKey.of(id, 0)).filter(session -> session.expiresAt() > store.now());
    }

    /**
     * How a client names its session. Clients of all releases repeat both numbers as they got them.
     *
     * @param index the session's number; in a cluster without an id, the index of the command that opened it
     * @param term the index of that command; in a cluster without an id, its term
     */
    record Id(long index, long term) implements RecipeMessage {
        /** Of the session that the present command opens. */
        static Id next(RecipeState store) {
            return store.clusterId()
                    .map(cluster -> new Id(firstNumberOf(cluster) + store.index(), store.index()))
                    .orElseGet(() -> new Id(store.index(), store.position().term()));
        }

        /** The index of the command that opened it. */
        long openedAt() {
            return index < FIRST_NUMBER ? index : term;
        }

        /** Whether no other cluster has a session with this number. */
        boolean isUnique() {
            return index >= FIRST_NUMBER;
        }

        /** False for a session that was opened before its cluster had an id. */
        boolean isOfOtherCluster(ClusterId cluster) {
            return index >= FIRST_NUMBER && index - term != firstNumberOf(cluster);
        }

        /**
         * For a command that would prolong the session or give it a claim. A restored state has the sessions of the
         * cluster before. They only run out, which gives the work of their holders time to stop.
         */
        Optional<Live> usableIn(RecipeState store) {
            return store.clusterId().filter(this::isOfOtherCluster).isPresent()
                    ? Optional.empty()
                    : in(store).filter(session -> !RevocationRules.isRevoked(store, index));
        }

        Optional<Live> in(RecipeState store) {
            return find(store, index).filter(session -> session.term() == term);
        }
    }

    record Open(long timeout) implements Command<Id> {
        Open {
            Limits.check(
                    "A session's timeout",
                    timeout,
                    Limits.SHORTEST_SESSION.toMillis(),
                    Limits.LONGEST_SESSION.toMillis());
        }

        @Override
        public Id apply(RecipeState store) {
            QuotaRules.requireSpaceForLeases(store);
            Id id = Id.next(store);
            store.put(new Live(id.index(), id.term(), timeout, store.now() + timeout));
            return id;
        }

        @Override
        public List<String> touched() {
            return List.of();
        }

        @Override
        public Growth growth() {
            return Growth.LEASE;
        }
    }

    /** Opens a session whose client understands {@link RevocationRules.Notice notices}. */
    record OpenAs(Open open, String description) implements MessageTypes.SecondVersion<Id> {
        OpenAs {
            Limits.check("The length of a description", description.length(), 0, Limits.DESCRIPTION_LENGTH);
        }

        @Override
        public Id apply(RecipeState store) {
            Id id = open.apply(store);
            store.put(new Client(id.index(), description, store.now()));
            return id;
        }

        @Override
        public List<String> touched() {
            return List.of();
        }

        @Override
        public Growth growth() {
            return Growth.LEASE;
        }
    }

    record Renew(Id session) implements Command<Renewed> {
        @Override
        public Renewed apply(RecipeState store) {
            Optional<Live> live = session.usableIn(store);
            if (live.isEmpty()) {
                return new Renewed(false, store.index(), RevocationRules.notices(store, session.index()));
            }
            store.put(live.get().until(store.now() + live.get().timeout()));
            List<ClaimRules.Granted> held = new ArrayList<>(RevocationRules.notices(store, session.index()));
            held.addAll(ClaimRules.heldBy(store, session.index()));
            return new Renewed(true, store.index(), List.copyOf(held));
        }

        @Override
        public List<String> touched() {
            return List.of();
        }
    }

    /**
     * @param held all that the session holds, so that its client finds grants it has missed and releases that got lost;
     *     before them, what was revoked
     */
    record Renewed(boolean isLive, long index, List<ClaimRules.Granted> held) implements RecipeMessage {}

    record Close(Id session) implements Command<Numeric> {
        @Override
        public Numeric apply(RecipeState store) {
            session.in(store).ifPresent(live -> live.end(store));
            return Numeric.NONE;
        }

        @Override
        public List<String> touched() {
            return List.of();
        }
    }
}
