package io.github.reactiveraft.tables.internal.store;

import java.util.AbstractCollection;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;

/** The values of a {@link WideTree} between two ranks. The rank of a value is the number of values before it. */
final class TreeRange<V> extends AbstractCollection<V> {

    private final TreeNode<?, V> root;
    private final int from;
    private final int before;
    private final boolean isDescending;

    TreeRange(TreeNode<?, V> root, int from, int before, boolean isDescending) {
        this.root = root;
        this.from = from;
        this.before = before;
        this.isDescending = isDescending;
    }

    @Override
    public int size() {
        return before - from;
    }

    @Override
    public Spliterator<V> spliterator() {
        return Spliterators.spliterator(this, Spliterator.ORDERED);
    }

    @Override
    public Iterator<V> iterator() {
        return new Values();
    }

    private final class Values implements Iterator<V> {

        private int rank = isDescending ? before - 1 : from;

        /** The leaf of the latest value, or at first the root. */
        private TreeNode<?, V> node = root;

        private int firstRankOfNode;

        @Override
        public boolean hasNext() {
            return rank >= from && rank < before;
        }

        @Override
        public V next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            if (rank < firstRankOfNode || rank >= firstRankOfNode + node.size) {
                node = root;
                firstRankOfNode = 0;
            }
            while (!node.isLeaf()) {
                int position = 0;
                while (rank >= firstRankOfNode + node.child(position).size) {
                    firstRankOfNode += node.child(position++).size;
                }
                node = node.child(position);
            }
            V value = node.value(rank - firstRankOfNode);
            rank += isDescending ? -1 : 1;
            return value;
        }
    }
}
