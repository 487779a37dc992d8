package io.github.reactiveraft.examples.kv;

import io.github.reactiveraft.examples.kv.KvOutput.Entries;
import io.github.reactiveraft.examples.kv.KvOutput.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The keys and their values, with an index by expiry and a digest that every change updates. */
final class KvStore {

    private static final int PAGE_COUNT = 1000;

    /**
     * The most characters of a page, keys and values together. Each takes up to three bytes, so a page fits into a log
     * entry.
     */
    private static final int PAGE_CHARS = 256 * 1024;

    private final NavigableMap<String, Item> items = new TreeMap<>();
    private final NavigableSet<Item> expiring = new TreeSet<>(Item.BY_EXPIRY);
    private long digest;

    Optional<Item> find(String key) {
        return Optional.ofNullable(items.get(key));
    }

    void put(Item item) {
        removed(items.put(item.key(), item));
        digest += item.hash();
        if (item.isExpiring()) {
            expiring.add(item);
        }
    }

    void remove(String key) {
        removed(items.remove(key));
    }

    private void removed(@Nullable Item item) {
        if (item != null) {
            digest -= item.hash();
            expiring.remove(item);
        }
    }

    /** Removes and returns the expired items, the earliest first. */
    List<Item> removeExpired(long now) {
        List<Item> expired = new ArrayList<>();
        while (!expiring.isEmpty() && expiring.first().expiresAt() <= now) {
            Item next = expiring.first();
            remove(next.key());
            expired.add(next);
        }
        return expired;
    }

    /** The next keys with a prefix after a key, as many as fit into one page. */
    Entries page(String prefix, String after) {
        List<Stored> entries = new ArrayList<>();
        int charCount = 0;
        boolean isFromPrefix = prefix.compareTo(after) > 0;
        for (Item item :
                items.tailMap(isFromPrefix ? prefix : after, isFromPrefix).values()) {
            if (!item.key().startsWith(prefix)) {
                break;
            }
            charCount += item.key().length() + item.value().length();
            boolean isFull = entries.size() == PAGE_COUNT || charCount > PAGE_CHARS;
            if (isFull && !entries.isEmpty()) {
                return new Entries(entries, false);
            }
            entries.add(item.stored());
        }
        return new Entries(entries, true);
    }

    /** An immutable copy of all items. */
    List<Item> items() {
        return List.copyOf(items.values());
    }

    /** A sum over all items, so it does not depend on the order of changes. */
    long digest() {
        return digest;
    }
}
