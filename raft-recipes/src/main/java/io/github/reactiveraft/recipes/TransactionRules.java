package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.EphemeralKeyRules.Binding;
import io.github.reactiveraft.recipes.MapRules.Stored;
import io.github.reactiveraft.recipes.MessageTypes.Growth;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Transactions over the keys of maps. One checks all its conditions and limits before its first write. Its writes emit
 * the same events as single ones, so that clients that know only command version 1 can watch them.
 */
final class TransactionRules {

    private TransactionRules() {}

    /** A condition or a write. */
    interface OnKey {
        String map();

        String key();

        default int valueBytes() {
            return 0;
        }

        default RowKey rowKey() {
            return RowKey.of(map(), key());
        }
    }

    /** A record that is listed in {@link Schema}. */
    interface Condition extends OnKey {
        boolean isMetIn(RecipeState store);
    }

    /** A record that is listed in {@link Schema}. */
    interface Write extends OnKey {
        /** What the key counts as afterwards. */
        long byteCount(long session);

        void apply(RecipeState store, long session);

        default boolean isEphemeral() {
            return false;
        }
    }

    /** @param version {@link MapRules#ABSENT} for no value, or {@link MapRules#ANY} for a value of any version */
    record HasVersion(String map, String key, long version) implements Condition {
        @Override
        public boolean isMetIn(RecipeState store) {
            long actual = MapRules.find(store, map, key).map(Stored::version).orElse(MapRules.ABSENT);
            return version == MapRules.ANY ? actual != MapRules.ABSENT : actual == version;
        }
    }

    record HasValue(String map, String key, EncodedValue value) implements Condition {
        @Override
        public boolean isMetIn(RecipeState store) {
            return MapRules.find(store, map, key)
                    .filter(stored -> stored.value().equals(value))
                    .isPresent();
        }

        @Override
        public int valueBytes() {
            return value.length();
        }
    }

    /** @param name what the lease is for; it is compared too, because the caller's roles are checked against it */
    record Held(String name, SessionRules.Id session, long claim, long token) {
        Held {
            Limits.checkName(name);
            Limits.check("A token", token, 1, Long.MAX_VALUE);
        }

        /** False from a revocation on, though the lease passes on only later. */
        boolean isMetIn(RecipeState store) {
            return session.usableIn(store).isPresent()
                    && ClaimRules.find(store, session, claim)
                            .filter(found -> found.token() == token)
                            .filter(found -> found.resource().name().equals(name))
                            .filter(found -> !RevocationRules.isEvicted(store, found.key()))
                            .isPresent();
        }
    }

    /** @param timeToLive in milliseconds; 0 for none */
    record Put(String map, String key, EncodedValue value, long timeToLive, boolean isEphemeral) implements Write {
        Put {
            // So an expiry never has to unbind a key.
            Limits.check("A time to live", timeToLive, 0, isEphemeral ? 0 : Limits.LONGEST_TIME.toMillis());
        }

        @Override
        public int valueBytes() {
            return value.length();
        }

        @Override
        public long byteCount(long session) {
            return Table.bytes(rowKey(), new Stored(map, key, value, 0, Row.NEVER))
                    + (isEphemeral ? new Binding(map, key, session).byteCount() : 0);
        }

        @Override
        public void apply(RecipeState store, long session) {
            MapRules.put(store, map, key, value, timeToLive);
            if (isEphemeral) {
                EphemeralKeyRules.bind(store, new Binding(map, key, session));
            }
        }
    }

    record Remove(String map, String key) implements Write {
        @Override
        public long byteCount(long session) {
            return 0;
        }

        @Override
        public void apply(RecipeState store, long session) {
            if (MapRules.find(store, map, key).isPresent()) {
                MapRules.remove(store, map, key, false);
            }
        }
    }

    /**
     * Answers with the version of its writes; with 0 if a condition is not met; with {@link #NO_SESSION}; or with
     * {@link #FIRST_LEASE_LOST} minus the place of a lease that is not held.
     *
     * @param session the owner of its ephemeral keys; it does not matter if there are none
     */
    record Commit(SessionRules.Id session, List<Held> leases, List<Condition> conditions, List<Write> writes)
            implements MessageTypes.SecondVersion<Numeric> {
        static final long NO_SESSION = -1;
        static final long FIRST_LEASE_LOST = -2;

        Commit {
            Limits.check(
                    "The number of conditions and writes in a transaction",
                    (long) leases.size() + conditions.size() + writes.size(),
                    0,
                    Limits.TRANSACTION_STEPS);
            steps(conditions, writes).forEach(step -> {
                Limits.checkName(step.map());
                Limits.checkText(step.key());
            });
            Limits.check(
                    "The size of a transaction's names, keys and values in bytes",
                    bytes(conditions, writes),
                    0,
                    Limits.TRANSACTION_BYTES);
            Set<RowKey> written = new HashSet<>();
            for (Write write : writes) {
                if (!written.add(write.rowKey())) {
                    throw new IllegalArgumentException(LogSanitizer.printable("The transaction writes the key '"
                            + write.key() + "' of " + write.map() + " twice: put or remove each key once"));
                }
            }
        }

        @Override
        public Numeric apply(RecipeState store) {
            boolean bindsKeys = writes.stream().anyMatch(Write::isEphemeral);
            if (bindsKeys && session.usableIn(store).isEmpty()) {
                return new Numeric(NO_SESSION);
            }
            // Leases come first, so that a caller who tries again after a conflict learns of a loss.
            for (int i = 0; i < leases.size(); i++) {
                if (!leases.get(i).isMetIn(store)) {
                    return new Numeric(FIRST_LEASE_LOST - i);
                }
            }
            if (!conditions.stream().allMatch(condition -> condition.isMetIn(store))) {
                return Numeric.NONE;
            }
            if (bindsKeys) {
                requireSpaceInSession(store);
            }
            QuotaRules.requireSpaceToGrow(store, growth(store));
            writes.forEach(write -> write.apply(store, session.index()));
            return new Numeric(store.index());
        }

        private void requireSpaceInSession(RecipeState store) {
            long count = EphemeralKeyRules.keysOf(store, session.index()).size();
            for (Write write : writes) {
                boolean isOwn = EphemeralKeyRules.bindingOf(store, write.rowKey())
                        .filter(binding -> binding.session() == session.index())
                        .isPresent();
                count += (write.isEphemeral() ? 1 : 0) - (isOwn ? 1 : 0);
            }
            if (count > Limits.KEYS_PER_SESSION) {
                throw RecipeState.refusal("The session would have " + count + " ephemeral keys, but "
                        + Limits.KEYS_PER_SESSION + " are its limit: remove some, or use a time to live");
            }
        }

        private long growth(RecipeState store) {
            long growth = 0;
            for (Write write : writes) {
                growth += write.byteCount(session.index());
                growth -= MapRules.find(store, write.map(), write.key())
                        .map(old -> Table.bytes(old.key(), old))
                        .orElse(0L);
                growth -= EphemeralKeyRules.bindingOf(store, write.rowKey())
                        .map(Binding::byteCount)
                        .orElse(0L);
            }
            return growth;
        }

        @Override
        public List<String> touched() {
            return Stream.concat(
                            leases.stream().map(Held::name),
                            steps(conditions, writes).map(OnKey::map))
                    .distinct()
                    .toList();
        }

        @Override
        public int valueBytes() {
            return (int) bytes(conditions, writes);
        }

        private static long bytes(List<Condition> conditions, List<Write> writes) {
            return steps(conditions, writes)
                    .mapToLong(step -> 2L * (step.map().length() + step.key().length()) + step.valueBytes())
                    .sum();
        }

        private static Stream<OnKey> steps(List<Condition> conditions, List<Write> writes) {
            return Stream.concat(conditions.stream(), writes.stream());
        }

        @Override
        public Growth growth() {
            return writes.stream().anyMatch(Put.class::isInstance) ? Growth.DATA : Growth.NONE;
        }
    }
}
