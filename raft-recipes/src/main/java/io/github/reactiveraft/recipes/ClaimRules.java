package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Event;
import io.github.reactiveraft.recipes.MessageTypes.Growth;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.internal.Bookkeeping;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Claims in the replicated state. A claim is a session's request for a resource, such as a lock or an item of a queue.
 * It waits in line, is granted once, and ends by a release or with its session.
 */
@Bookkeeping
final class ClaimRules {

    private ClaimRules() {}

    /** What can be claimed: a record that is listed in {@link Schema}. */
    interface Resource {
        /** Claims with the same name wait in one line. */
        String name();

        /** Waiting claims of one owner are granted together, if the resource allows it. Empty for no owner. */
        default String ownerOf(Claim claim) {
            return "";
        }

        /** Throws {@link RecipeState#refusal} if the claim could never be granted. */
        default void check(RecipeState store, Claim claim) {}

        /**
         * Takes the resource if it can.
         *
         * @param isFirst whether nobody has waited longer
         * @return the fencing token; 0 if the claim has to wait
         */
        long take(RecipeState store, Claim claim, boolean isFirst);

        void giveBack(RecipeState store, Claim claim);

        default int byteCount() {
            return 2 * name().length();
        }
    }

    /**
     * @param id chosen by the client, and never used again in this session
     * @param arrival the index of the command that made it
     * @param token 0 while it waits
     */
    record Claim(long session, long id, Resource resource, long arrival, long token) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(session, id);
        }

        @Override
        public int valueBytes() {
            return resource.byteCount();
        }

        Claim granted(long newToken) {
            return new Claim(session, id, resource, arrival, newToken);
        }

        /** Its place in the line of all, and in that of its owner. */
        Stream<Waiter> places() {
            return Stream.of("", resource.ownerOf(this))
                    .map(owner -> new Waiter(resource.name(), owner, arrival, session, id));
        }
    }

    record Waiter(String name, String owner, long arrival, long session, long claim) implements Row {
        @Override
        public RowKey key() {
            return new RowKey(name, owner, arrival, 0);
        }
    }

    /** Also tells of a revocation, by the token {@link #REVOKED}. */
    record Granted(long session, long claim, long token) implements Event {
        static final long REVOKED = -1;

        /** As the claim of a revocation: the session itself. */
        static final long WHOLE_SESSION = 0;

        private static final String TOPIC_PREFIX = "session/";

        static boolean isTopic(String topic) {
            return topic.startsWith(TOPIC_PREFIX);
        }

        @Override
        public String topic() {
            return topicOf(session);
        }

        static String topicOf(long session) {
            return TOPIC_PREFIX + session;
        }
    }

    /** Answers with the token, with 0 if the claim is not granted now, or with {@link #NO_SESSION}. */
    record Acquire(SessionRules.Id session, long id, Resource resource, boolean waits) implements Command<Numeric> {
        static final Numeric NO_SESSION = new Numeric(-1);

        Acquire {
            Limits.check("The number of a claim", id, 1, Long.MAX_VALUE);
        }

        @Override
        public Numeric apply(RecipeState store) {
            if (session.usableIn(store).isEmpty()) {
                return NO_SESSION;
            }
            Optional<Claim> repeated = find(store, session, id);
            if (repeated.isPresent()) {
                return new Numeric(repeated.get().token());
            }
            Claim claim = new Claim(session.index(), id, resource, store.index(), 0);
            QuotaRules.requireSpaceForLeases(store);
            resource.check(store, claim);
            long token = resource.take(
                    store, claim, firstInLine(store, resource.name(), "").isEmpty());
            if (token > 0) {
                store.put(claim.granted(token));
            } else if (waits) {
                store.put(claim);
                claim.places().forEach(store::put);
            }
            return new Numeric(token);
        }

        @Override
        public List<String> touched() {
            return List.of(resource.name());
        }

        @Override
        public Growth growth() {
            return Growth.LEASE;
        }
    }

    record Release(SessionRules.Id session, long id) implements Command<Numeric> {
        @Override
        public Numeric apply(RecipeState store) {
            session.in(store).ifPresent(live -> RevocationRules.acknowledge(store, live.id(), id));
            // A revoked claim stays until its time, so that the cancelled work can stop.
            find(store, session, id)
                    .filter(claim -> !RevocationRules.isEvicted(store, claim.key()))
                    .ifPresent(claim -> release(store, claim));
            return Numeric.NONE;
        }

        @Override
        public List<String> touched() {
            return List.of();
        }
    }

    static Optional<Claim> find(RecipeState store, SessionRules.Id session, long id) {
        return session.in(store).flatMap(live -> store.table(Claim.class).get(RowKey.of(live.id(), id)));
    }

    static List<Granted> heldBy(RecipeState store, long session) {
        return claimsOf(store, session).stream()
                .filter(claim -> claim.token() > 0 && !RevocationRules.isEvicted(store, claim.key()))
                .map(claim -> new Granted(session, claim.id(), claim.token()))
                .toList();
    }

    static void releaseAll(RecipeState store, long session) {
        List.copyOf(claimsOf(store, session)).forEach(claim -> release(store, claim));
    }

    static Collection<Claim> claimsOf(RecipeState store, long session) {
        return store.table(Claim.class).between(RowKey.of(session, 0), RowKey.of(session + 1, 0));
    }

    static void release(RecipeState store, Claim claim) {
        store.remove(claim);
        if (claim.token() > 0) {
            claim.resource().giveBack(store, claim);
        } else {
            claim.places().forEach(store::remove);
        }
        // A session may have taken more items of queues than the heap holds.
        store.commit();
        handOver(store, claim.resource().name());
    }

    /** Grants waiting claims in their order. It stops at one whose session is ending: the release of that goes on. */
    static void handOver(RecipeState store, String name) {
        handOver(store, name, "");
    }

    private static void handOver(RecipeState store, String name, String owner) {
        while (true) {
            Optional<Claim> next = firstInLine(store, name, owner)
                    .filter(claim -> SessionRules.find(store, claim.session()).isPresent());
            long token = next.isEmpty() ? 0 : next.get().resource().take(store, next.get(), owner.isEmpty());
            if (token == 0) {
                return;
            }
            Claim claim = next.get();
            claim.places().forEach(store::remove);
            store.put(claim.granted(token));
            store.emit(new Granted(claim.session(), claim.id(), token));
            store.commit();
            String itsOwner = claim.resource().ownerOf(claim);
            if (!itsOwner.equals(owner)) {
                handOver(store, name, itsOwner);
            }
        }
    }

    /** The claims that hold this name, the oldest first. */
    static List<Claim> holders(RecipeState store, String name) {
        return Stream.concat(
                        store.table(PermitRules.Holder.class).named(RowKey.of(name)).stream()
                                .map(PermitRules.Holder::claimKey),
                        QueueRules.taken(store, name).map(Row::key))
                .flatMap(key -> store.table(Claim.class).get(key).stream())
                .sorted(Comparator.comparingLong(Claim::arrival))
                .toList();
    }

    /** The claims that wait for this name, in their order. */
    static Stream<Claim> waiters(RecipeState store, String name) {
        return store.table(Waiter.class).between(RowKey.of(name), RowKey.of(name, "\0")).stream()
                .flatMap(waiter -> store.table(Claim.class).get(RowKey.of(waiter.session(), waiter.claim())).stream());
    }

    /** @param owner empty for the line of all */
    static Optional<Claim> firstInLine(RecipeState store, String name, String owner) {
        return store.table(Waiter.class)
                .first(RowKey.of(name, owner))
                .flatMap(waiter -> store.table(Claim.class).get(RowKey.of(waiter.session(), waiter.claim())));
    }
}
