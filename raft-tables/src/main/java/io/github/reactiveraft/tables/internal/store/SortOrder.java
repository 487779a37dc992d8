package io.github.reactiveraft.tables.internal.store;

import java.util.Arrays;
import java.util.Comparator;

/**
 * The order of the keys in a {@link WideTree}. It may sum up a key in one number, its head, so that a search can decide
 * most comparisons without reading the key from memory.
 */
public interface SortOrder<K> extends Comparator<K> {

    /** Compares arrays as unsigned bytes, as {@link KeyRange#ORDER} does. */
    SortOrder<byte[]> BYTES = new SortOrder<>() {
        @Override
        public int compare(byte[] one, byte[] other) {
            return Arrays.compareUnsigned(one, other);
        }

        @Override
        public int sharedLength(byte[] one, byte[] other) {
            int mismatch = Arrays.mismatch(one, other);
            return mismatch < 0 ? one.length : mismatch;
        }

        @Override
        public long head(byte[] key, int prefixLength) {
            long head = 0;
            for (int i = prefixLength; i < prefixLength + Long.BYTES; i++) {
                head = (head << Byte.SIZE) | (i < key.length ? Byte.toUnsignedLong(key[i]) : 0);
            }
            return head ^ Long.MIN_VALUE;
        }
    };

    /** The length of the prefix that two keys have in common. All keys between them must have it too. */
    default int sharedLength(K one, K other) {
        return 0;
    }

    /**
     * Among keys with the same prefix of this length, a smaller head means a smaller key. Equal heads say nothing. It
     * is also called for keys that are shorter than the prefix.
     */
    default long head(K key, int prefixLength) {
        return 0;
    }
}
