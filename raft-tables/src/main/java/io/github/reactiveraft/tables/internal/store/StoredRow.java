package io.github.reactiveraft.tables.internal.store;

import java.util.zip.CRC32C;

/**
 * A row as bytes, so that no handler can change it in place. Nobody changes its arrays.
 *
 * @param expiresAt in milliseconds of log time, or {@link SortedRows#NEVER}
 * @param indexKeys for each index of the table, the indexed fields followed by the key; empty if the row is not in it.
 *     They are derived from the value, and kept so that a removal runs no code of the user
 */
@SuppressWarnings("ArrayRecordComponent") // Rows are compared by their keys only.
public record StoredRow(byte[] key, byte[] value, long expiresAt, byte[][] indexKeys) {

    /** About what a row takes on the heap beside its key and value. It decides the quota, so it never changes. */
    public static final int OVERHEAD_BYTES = 120;

    static final int INDEX_ENTRY_BYTES = 70;
    private static final int EXPIRY_ENTRY_BYTES = 40;

    /** Of the G1 collector in a small heap. No array spans two regions, unless it has them to itself. */
    private static final int REGION_BYTES = 1 << 20;

    private static final boolean HAS_SMALL_REGIONS = Runtime.getRuntime().maxMemory() <= 2L << 30;

    /** What it takes on the heap, with its entries in the indexes. */
    public long heapBytes() {
        long bytes =
                byteCount() + padding(value.length + 16) + (expiresAt == SortedRows.NEVER ? 0 : EXPIRY_ENTRY_BYTES);
        for (byte[] entry : indexKeys) {
            bytes += INDEX_ENTRY_BYTES + entry.length;
        }
        return bytes;
    }

    private static int padding(int arrayBytes) {
        if (arrayBytes < REGION_BYTES / 8 || !HAS_SMALL_REGIONS) {
            return 0;
        }
        return arrayBytes > REGION_BYTES
                ? Math.floorMod(-arrayBytes, REGION_BYTES)
                : REGION_BYTES / (REGION_BYTES / arrayBytes) - arrayBytes;
    }

    /** What it counts as for the quota. */
    public long byteCount() {
        return (long) OVERHEAD_BYTES + key.length + value.length;
    }

    /** The hash whose sum over all rows is the digest. */
    public long hash() {
        CRC32C crc = new CRC32C();
        crc.update(key);
        long ofKey = crc.getValue();
        crc.update(value);
        return mix(((ofKey << Integer.SIZE) | crc.getValue()) + mix(expiresAt));
    }

    /** Spreads each bit of a number over all bits, as SplitMix64 does. */
    public static long mix(long number) {
        long mixed = (number ^ (number >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
