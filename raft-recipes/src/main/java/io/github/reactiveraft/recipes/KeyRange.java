package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.util.Collection;
import java.util.List;

/**
 * The keys that start with a prefix and lie between two bounds. The prefix is not turned into a bound before it is
 * sent, because that bound may end in half a surrogate pair, which has no encoding.
 *
 * @param from inclusive
 * @param before exclusive; it counts only if {@code hasEnd}
 */
record KeyRange(String prefix, String from, boolean hasEnd, String before) {
    static final KeyRange ALL = new KeyRange("", "", false, "");

    KeyRange withPrefix(String next) {
        if (prefix.startsWith(next)) {
            return this;
        }
        if (!next.startsWith(prefix)) {
            throw outside("prefix", next);
        }
        return new KeyRange(next, from, hasEnd, before);
    }

    KeyRange from(String key) {
        return key.compareTo(from) > 0 ? new KeyRange(prefix, key, hasEnd, before) : this;
    }

    KeyRange before(String key) {
        return !hasEnd || key.compareTo(before) < 0 ? new KeyRange(prefix, from, true, key) : this;
    }

    boolean contains(String key) {
        return key.startsWith(prefix) && key.compareTo(from) >= 0 && (!hasEnd || key.compareTo(before) < 0);
    }

    /** Returns the key, or throws {@link IllegalArgumentException} if it is not in this range. */
    String checked(String key) {
        if (!contains(key)) {
            throw outside("key", key);
        }
        return key;
    }

    /** No key of the range is less. */
    String least() {
        return prefix.compareTo(from) > 0 ? prefix : from;
    }

    /** The rows of a map in this range, in their order. */
    Collection<MapRules.Stored> rowsOf(RecipeState store, String map) {
        RowKey start = RowKey.of(map, least());
        RowKey end = afterPrefix(map);
        if (hasEnd && RowKey.of(map, before).compareTo(end) < 0) {
            end = RowKey.of(map, before);
        }
        return start.compareTo(end) < 0 ? store.table(MapRules.Stored.class).between(start, end) : List.of();
    }

    private RowKey afterPrefix(String map) {
        for (int i = prefix.length() - 1; i >= 0; i--) {
            if (prefix.charAt(i) < Character.MAX_VALUE) {
                return RowKey.of(map, prefix.substring(0, i) + (char) (prefix.charAt(i) + 1));
            }
        }
        return RowKey.of(map + '\0');
    }

    private IllegalArgumentException outside(String what, String text) {
        return new IllegalArgumentException(LogSanitizer.printable("The " + what + " '" + text
                + "' is outside this part of the map, whose keys start with '" + prefix + "'"
                + (from.isEmpty() ? "" : ", from '" + from + "' on")
                + (hasEnd ? ", before '" + before + "'" : "")
                + ": give the whole " + what + ", or use the whole map"));
    }
}
