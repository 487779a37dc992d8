package io.github.reactiveraft.tables.internal.store;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map, as a B+ tree (ADR 0089). A change copies the few nodes from the root to one leaf, and shares
 * all others. Nothing is ever changed in place, so any thread may keep and read any version.
 *
 * @param <K> keys, which nobody may change
 */
public final class WideTree<K, V> {

    private final TreeNode<K, V> root;

    /** Where a key is, or would be, in one version of a tree. A change there needs no second search. */
    public static final class Slot<K, V> {

        private final TreeNode<K, V> root;
        private final K key;
        private final long path;
        private final @Nullable V value;

        private Slot(TreeNode<K, V> root, K key, long path, @Nullable V value) {
            this.root = root;
            this.key = key;
            this.path = path;
            this.value = value;
        }

        /** Null if the tree does not have the key. */
        public @Nullable V value() {
            return value;
        }
    }

    private WideTree(TreeNode<K, V> root) {
        this.root = root;
    }

    public static <K, V> WideTree<K, V> empty(SortOrder<K> order) {
        return new WideTree<>(TreeNode.empty(order));
    }

    public int size() {
        return root.size;
    }

    public @Nullable V get(K key) {
        TreeNode<K, V> node = root;
        while (!node.isLeaf()) {
            node = node.child(node.childFor(key));
        }
        int found = node.keys.search(key);
        return found < 0 ? null : node.value(found);
    }

    /** The least key, in constant time; null if it is empty. */
    public @Nullable K firstKey() {
        return root.size == 0 ? null : root.keys.get(0);
    }

    public Slot<K, V> find(K key) {
        TreeNode<K, V> node = root;
        long path = 0;
        while (!node.isLeaf()) {
            int position = node.childFor(key);
            path |= node.step(position);
            node = node.child(position);
        }
        int found = node.keys.search(key);
        return found < 0
                ? new Slot<>(root, key, path | node.step(-found - 1), null)
                : new Slot<>(root, key, path | node.step(found), node.value(found));
    }

    public WideTree<K, V> with(K key, V value) {
        return with(find(key), key, value);
    }

    /**
     * Adds or replaces a value.
     *
     * @param slot what this version has found for an equal key
     * @param key the object that the tree keeps
     */
    public WideTree<K, V> with(Slot<K, V> slot, K key, V value) {
        if (root.keys.order().compare(key, slot.key) != 0) {
            throw new IllegalArgumentException("The slot is that of another key");
        }
        return changed(slot, key, value);
    }

    public WideTree<K, V> without(K key) {
        return withoutKeyAt(find(key));
    }

    /** Removes the key for which this version has found a slot, if it has that key. */
    public WideTree<K, V> withoutKeyAt(Slot<K, V> slot) {
        return changed(slot, slot.key, null);
    }

    private WideTree<K, V> changed(Slot<K, V> slot, K key, @Nullable V value) {
        if (slot.root != root) {
            throw new IllegalArgumentException("The slot is that of another version of the tree");
        }
        boolean isNew = slot.value == null;
        return isNew && value == null
                ? this
                : new WideTree<>(root.changed(slot.path, isNew, key, value).asRoot());
    }

    /** All values in the order of their keys, as an immutable collection. */
    public Collection<V> values() {
        return new TreeRange<>(root, 0, root.size, false);
    }

    /**
     * The values of a range of keys, as an immutable collection that takes logarithmic time to make and to count.
     *
     * @param before null for no end
     */
    public Collection<V> values(K from, @Nullable K before, boolean isDescending) {
        int start = rank(from);
        return new TreeRange<>(root, start, before == null ? root.size : Math.max(start, rank(before)), isDescending);
    }

    /** The number of keys that are less than this one. */
    private int rank(K key) {
        TreeNode<K, V> node = root;
        int rank = 0;
        while (!node.isLeaf()) {
            int position = node.childFor(key);
            rank += node.sizeBefore(position);
            node = node.child(position);
        }
        int found = node.keys.search(key);
        return rank + (found < 0 ? -found - 1 : found);
    }
}
