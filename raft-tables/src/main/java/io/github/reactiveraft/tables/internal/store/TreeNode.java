package io.github.reactiveraft.tables.internal.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An immutable node of a {@link WideTree}. The items of a leaf are values. Those of a branch are nodes, each under the
 * very object that is its own first key, so no node keeps a key that was removed.
 *
 * <p>A path names one position on each level, with that in the leaf in its lowest bits.
 */
final class TreeNode<K, V> {

    private static final int POSITION_BITS = 5;

    /** The most items in a node. It leaves room in a path for the position after the last item. */
    private static final int MOST_ITEMS = (1 << POSITION_BITS) - 1;

    /** The fewest items in a node other than the root. So a tree has at most 11 levels, and a path fits into a long. */
    private static final int LEAST_ITEMS = 8;

    final NodeKeys<K> keys;

    /** The number of values in and below this node. */
    final int size;

    private final Object[] items;

    /** The number of levels below this node; 0 for a leaf. */
    private final int height;

    private TreeNode(NodeKeys<K> keys, Object[] items, int size, int height) {
        this.keys = keys;
        this.items = items;
        this.size = size;
        this.height = height;
    }

    static <K, V> TreeNode<K, V> empty(SortOrder<K> order) {
        return new TreeNode<>(NodeKeys.of(order, new Object[0]), new Object[0], 0, 0);
    }

    boolean isLeaf() {
        return height == 0;
    }

    @SuppressWarnings("unchecked") // A leaf holds only values.
    V value(int position) {
        return (V) items[position];
    }

    @SuppressWarnings("unchecked") // A branch holds only nodes.
    TreeNode<K, V> child(int position) {
        return (TreeNode<K, V>) items[position];
    }

    /** The position of the child that has a key, or would get it. */
    int childFor(K key) {
        int found = keys.search(key);
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    /** The part of a path that names a position in this node. */
    long step(int position) {
        return (long) position << (height * POSITION_BITS);
    }

    private int positionIn(long path) {
        return (int) (path >>> (height * POSITION_BITS)) & MOST_ITEMS;
    }

    /** The number of values below the children before a position. */
    int sizeBefore(int position) {
        int sum = 0;
        for (int i = 0; i < position; i++) {
            sum += child(i).size;
        }
        return sum;
    }

    /**
     * Returns a copy in which the key at the end of the path is inserted, replaced or removed. Only the nodes on the
     * path are copied. The result may have too many or too few items, which its parent or {@link #asRoot} corrects.
     *
     * @param path the position on each level, as an earlier search for the key has found it
     * @param isNew whether the key is absent, so that the path ends where it belongs
     * @param value null to remove the key
     */
    TreeNode<K, V> changed(long path, boolean isNew, K key, @Nullable V value) {
        int position = positionIn(path);
        if (isLeaf()) {
            if (value == null) {
                return removed(position, size - 1);
            }
            return isNew ? inserted(position, key, value, size + 1) : replaced(position, key, value, size);
        }
        TreeNode<K, V> child = child(position).changed(path, isNew, key, value);
        int nextSize = Math.addExact(size, child.size - child(position).size);
        if (child.items.length >= LEAST_ITEMS) {
            return withChild(position, child, nextSize);
        }
        int left = Math.max(0, position - 1);
        TreeNode<K, V> merged =
                position == 0 ? child.followedBy(child(1)) : child(left).followedBy(child);
        return removed(left + 1, nextSize).withChild(left, merged, nextSize);
    }

    /** Adds a level above a node that is too wide, and removes one that has a single child. */
    TreeNode<K, V> asRoot() {
        if (items.length > MOST_ITEMS) {
            NodeKeys<K> first = keys.slice(0, 1);
            return new TreeNode<K, V>(first, new Object[] {this}, size, height + 1).withChild(0, this, size);
        }
        return !isLeaf() && items.length == 1 ? child(0) : this;
    }

    /** A copy with another child at a position. The child is split in two if it is too wide. */
    private TreeNode<K, V> withChild(int position, TreeNode<K, V> child, int nextSize) {
        int width = child.items.length;
        if (width <= MOST_ITEMS) {
            return replaced(position, child.keys.get(0), child, nextSize);
        }
        TreeNode<K, V> right = child.slice(width / 2, width);
        return withChild(position, child.slice(0, width / 2), nextSize)
                .inserted(position + 1, right.keys.get(0), right, nextSize);
    }

    private TreeNode<K, V> replaced(int position, K key, Object item, int nextSize) {
        return new TreeNode<>(
                keys.replaced(position, key), NodeArrays.replaced(items, position, item), nextSize, height);
    }

    private TreeNode<K, V> inserted(int position, K key, Object item, int nextSize) {
        return new TreeNode<>(
                keys.inserted(position, key), NodeArrays.inserted(items, position, item), nextSize, height);
    }

    private TreeNode<K, V> removed(int position, int nextSize) {
        return new TreeNode<>(keys.removed(position), NodeArrays.removed(items, position), nextSize, height);
    }

    private TreeNode<K, V> slice(int from, int before) {
        int partSize = isLeaf() ? before - from : sizeBefore(before) - sizeBefore(from);
        return new TreeNode<>(keys.slice(from, before), Arrays.copyOfRange(items, from, before), partSize, height);
    }

    private TreeNode<K, V> followedBy(TreeNode<K, V> greater) {
        return new TreeNode<>(
                keys.followedBy(greater.keys), NodeArrays.joined(items, greater.items), size + greater.size, height);
    }
}
