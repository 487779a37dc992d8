package io.github.reactiveraft.test.search;

import java.util.Arrays;

/** The states that were seen. It is a hash table of plain longs, because boxed ones need four times the memory. */
final class FingerprintSet {

    private static final long FREE = 0;

    private long[] slots = new long[1024];
    private int size;

    /** Returns whether the fingerprint is new. */
    boolean add(long fingerprint) {
        if (!insert(slots, fingerprint == FREE ? 1 : fingerprint)) {
            return false;
        }
        if (++size > slots.length / 4 * 3) {
            long[] larger = new long[Math.multiplyExact(slots.length, 2)];
            Arrays.stream(slots).filter(slot -> slot != FREE).forEach(slot -> insert(larger, slot));
            slots = larger;
        }
        return true;
    }

    int size() {
        return size;
    }

    private static boolean insert(long[] table, long fingerprint) {
        int mask = table.length - 1;
        int at = (int) fingerprint & mask;
        while (table[at] != FREE) {
            if (table[at] == fingerprint) {
                return false;
            }
            at = (at + 1) & mask;
        }
        table[at] = fingerprint;
        return true;
    }
}
