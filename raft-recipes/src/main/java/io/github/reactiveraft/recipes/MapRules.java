package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Event;
import io.github.reactiveraft.recipes.MessageTypes.Growth;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Maps in the replicated state. An atomic value is a map with one key. */
final class MapRules {

    /** As the expected version: the key has no value. */
    static final long ABSENT = 0;

    /** As the expected version: no condition. */
    static final long ANY = -1;

    private static final int PAGE_BYTES = 256 << 10;

    private MapRules() {}

    /** @param version the index of the command that wrote it */
    record Stored(String map, String text, EncodedValue value, long version, long expiresAt) implements Row, Event {
        @Override
        public RowKey key() {
            return RowKey.of(map, text);
        }

        @Override
        public int valueBytes() {
            return value.length();
        }

        @Override
        public void expired(RecipeState store) {
            store.emit(new Removed(map, text, true));
        }

        @Override
        public String topic() {
            return map;
        }

        /** Keys are removed in portions, so a row may outlast its time. */
        boolean isLive(RecipeState store) {
            return expiresAt > store.now();
        }
    }

    record Removed(String topic, String key, boolean isExpired) implements Event {}

    /**
     * Answers with the new version, or with 0 if the key has not the expected one.
     *
     * @param timeToLive in milliseconds; 0 for ever
     */
    record Put(String map, String key, long expected, EncodedValue value, long timeToLive) implements Command<Numeric> {
        Put {
            Limits.checkName(map);
            Limits.checkText(key);
            Limits.checkMillis(timeToLive);
        }

        @Override
        public Numeric apply(RecipeState store) {
            Optional<Stored> old = find(store, map, key);
            if (expected != ANY && expected != old.map(Stored::version).orElse(ABSENT)) {
                return Numeric.NONE;
            }
            if (old.isEmpty() || old.get().valueBytes() < value.length()) {
                QuotaRules.requireSpaceForData(store);
            }
            put(store, map, key, value, timeToLive);
            return new Numeric(store.index());
        }

        @Override
        public List<String> touched() {
            return List.of(map);
        }

        @Override
        public int valueBytes() {
            return value.length();
        }

        @Override
        public Growth growth() {
            return Growth.DATA;
        }
    }

    /** Puts only if the key has a value with these bytes. */
    record PutIfEqual(EncodedValue expected, Put put) implements Command<Numeric> {
        @Override
        public Numeric apply(RecipeState store) {
            return find(store, put.map(), put.key())
                            .filter(old -> old.value().equals(expected))
                            .isPresent()
                    ? put.apply(store)
                    : Numeric.NONE;
        }

        @Override
        public List<String> touched() {
            return List.of(put.map());
        }

        @Override
        public int valueBytes() {
            return expected.length() + put.valueBytes();
        }

        @Override
        public Growth growth() {
            return put.valueBytes() > expected.length() ? Growth.DATA : Growth.NONE;
        }
    }

    /** Answers with the version that it has removed, or with 0. */
    record Remove(String map, String key, long expected) implements Command<Numeric> {
        Remove {
            Limits.checkText(key);
        }

        @Override
        public Numeric apply(RecipeState store) {
            Optional<Stored> old =
                    find(store, map, key).filter(stored -> expected == ANY || expected == stored.version());
            if (old.isEmpty()) {
                return Numeric.NONE;
            }
            remove(store, map, key, false);
            return new Numeric(old.get().version());
        }

        @Override
        public List<String> touched() {
            return List.of(map);
        }
    }

    record Get(String map, String key) implements Query<Page> {
        Get {
            Limits.checkText(key);
        }

        @Override
        public Page answer(RecipeState store) {
            return new Page(
                    store.index(),
                    key,
                    store.table(Stored.class).get(RowKey.of(map, key)).stream()
                            .filter(found -> found.isLive(store))
                            .toList(),
                    false);
        }

        @Override
        public List<String> touched() {
            return List.of(map);
        }
    }

    record Scan(String map, String from) implements Query<Page> {
        @Override
        public Page answer(RecipeState store) {
            return Page.of(store, from, store.table(Stored.class).named(RowKey.of(map, from)), Integer.MAX_VALUE);
        }

        @Override
        public List<String> touched() {
            return List.of(map);
        }
    }

    /** Entries from a key on, as they were at an index. */
    record Page(long index, String from, List<Stored> entries, boolean hasMore) implements RecipeMessage {
        /** The first of these rows: up to a limit, and until they count as 256 KiB. */
        static Page of(RecipeState store, String from, Collection<Stored> rows, int limit) {
            Iterator<Stored> rest = rows.iterator();
            List<Stored> entries = new ArrayList<>();
            long byteCount = 0;
            while (rest.hasNext() && byteCount < PAGE_BYTES && entries.size() < limit) {
                Stored next = rest.next();
                if (next.isLive(store)) {
                    entries.add(next);
                    byteCount += Table.bytes(next.key(), next);
                }
            }
            return new Page(store.index(), from, List.copyOf(entries), rest.hasNext());
        }

        /** The least key after this page. */
        String next() {
            return entries.get(entries.size() - 1).text() + '\0';
        }
    }

    /** The key no longer belongs to a session, if it did. */
    static void put(RecipeState store, String map, String key, EncodedValue value, long timeToLive) {
        Stored stored =
                new Stored(map, key, value, store.index(), timeToLive == 0 ? Row.NEVER : store.now() + timeToLive);
        EphemeralKeyRules.unbind(store, stored.key());
        store.put(stored);
        store.emit(stored);
    }

    /** For a key that has a value. */
    static void remove(RecipeState store, String map, String key, boolean isExpired) {
        EphemeralKeyRules.unbind(store, RowKey.of(map, key));
        store.table(Stored.class).remove(RowKey.of(map, key));
        store.emit(new Removed(map, key, isExpired));
    }

    /** For commands. From version 2 on, a key whose time is over expires now, also if many others are due before it. */
    static Optional<Stored> find(RecipeState store, String map, String key) {
        Optional<Stored> found = store.table(Stored.class).get(RowKey.of(map, key));
        if (found.isEmpty() || found.get().isLive(store) || store.version() == 1) {
            return found;
        }
        store.remove(found.get());
        found.get().expired(store);
        return Optional.empty();
    }
}
