package io.github.reactiveraft.tables.internal.store;

import java.util.Arrays;

/**
 * The sorted keys of a {@link TreeNode}, with their {@linkplain SortOrder#head heads} side by side in one array. It is
 * immutable, so all versions of a node share it while only values change.
 */
final class NodeKeys<K> {

    private final SortOrder<K> order;
    private final Object[] keys;
    private final long[] heads;

    /** The length of a prefix that all keys have in common. The heads begin after it. */
    private final int prefixLength;

    private NodeKeys(SortOrder<K> order, Object[] keys, long[] heads, int prefixLength) {
        this.order = order;
        this.keys = keys;
        this.heads = heads;
        this.prefixLength = prefixLength;
    }

    /** Computes the heads by reading every key. Other methods avoid that, as each read may be a cache miss. */
    @SuppressWarnings("unchecked") // The array holds only keys.
    static <K> NodeKeys<K> of(SortOrder<K> order, Object[] sorted) {
        int prefixLength = sorted.length == 0 ? 0 : order.sharedLength((K) sorted[0], (K) sorted[sorted.length - 1]);
        long[] heads = new long[sorted.length];
        for (int i = 0; i < heads.length; i++) {
            heads[i] = order.head((K) sorted[i], prefixLength);
        }
        return new NodeKeys<>(order, sorted, heads, prefixLength);
    }

    SortOrder<K> order() {
        return order;
    }

    @SuppressWarnings("unchecked") // The array holds only keys.
    K get(int position) {
        return (K) keys[position];
    }

    /** Answers as {@link Arrays#binarySearch(Object[], Object)} does. */
    int search(K key) {
        int found = searchByHeads(key);
        // The result is right if the key has the common prefix. Any other key sorts before or after all keys.
        if (found >= 0 || hasPrefix(key)) {
            return found;
        }
        return keys.length == 0 || order.compare(key, get(0)) < 0 ? -1 : -keys.length - 1;
    }

    /** A binary search by heads. Its insertion point is right only for a key that has the common prefix. */
    private int searchByHeads(K key) {
        long head = order.head(key, prefixLength);
        int low = 0;
        int high = heads.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int sign = heads[middle] == head ? order.compare(get(middle), key) : Long.compare(heads[middle], head);
            if (sign == 0) {
                return middle;
            } else if (sign < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    private boolean hasPrefix(K key) {
        return keys.length > 0 && (prefixLength == 0 || order.sharedLength(get(0), key) >= prefixLength);
    }

    /** A copy with this key at a position. Even an equal key is replaced, as it could keep an old row in memory. */
    @SuppressWarnings("ReferenceEquality")
    NodeKeys<K> replaced(int position, K key) {
        if (keys[position] == key) {
            return this;
        }
        Object[] next = NodeArrays.replaced(keys, position, key);
        if (!hasPrefix(key)) {
            return of(order, next);
        }
        long head = order.head(key, prefixLength);
        long[] nextHeads = heads;
        if (heads[position] != head) {
            nextHeads = heads.clone();
            nextHeads[position] = head;
        }
        return new NodeKeys<>(order, next, nextHeads, prefixLength);
    }

    NodeKeys<K> inserted(int position, K key) {
        Object[] next = NodeArrays.inserted(keys, position, key);
        if (!hasPrefix(key)) {
            return of(order, next);
        }
        long[] nextHeads = Arrays.copyOf(heads, next.length);
        System.arraycopy(heads, position, nextHeads, position + 1, heads.length - position);
        nextHeads[position] = order.head(key, prefixLength);
        return new NodeKeys<>(order, next, nextHeads, prefixLength);
    }

    NodeKeys<K> removed(int position) {
        long[] nextHeads = Arrays.copyOf(heads, heads.length - 1);
        System.arraycopy(heads, position + 1, nextHeads, position, nextHeads.length - position);
        return new NodeKeys<>(order, NodeArrays.removed(keys, position), nextHeads, prefixLength);
    }

    NodeKeys<K> slice(int from, int before) {
        return of(order, Arrays.copyOfRange(keys, from, before));
    }

    NodeKeys<K> followedBy(NodeKeys<K> greater) {
        return of(order, NodeArrays.joined(keys, greater.keys));
    }
}
