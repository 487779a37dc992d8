package io.github.reactiveraft.tables.internal.store;

import java.util.zip.CRC32C;

/** A row as bytes, so that no handler can change it in place. Nobody changes its arrays. */
public final class StoredRow {

    /** About what a row takes on the heap beside its key and value. It decides the quota, so it never changes. */
    public static final int OVERHEAD_BYTES = 120;

    static final int INDEX_ENTRY_BYTES = 70;
    private static final int EXPIRY_ENTRY_BYTES = 40;

    private final byte[] key;

    /** One array, or {@link ValueChunks}. A second field would add eight bytes to every row. */
    private final Object value;

    private final long expiresAt;
    private final byte[][] indexKeys;

    public StoredRow(byte[] key, byte[] value, long expiresAt, byte[][] indexKeys) {
        this.key = key;
        this.value = value.length > ValueChunks.CHUNK_BYTES ? ValueChunks.split(value) : value;
        this.expiresAt = expiresAt;
        this.indexKeys = indexKeys;
    }

    public byte[] key() {
        return key;
    }

    /** A large value is copied by each call. */
    public byte[] value() {
        return value instanceof byte[] whole ? whole : ValueChunks.join(valueChunks());
    }

    public byte[][] valueChunks() {
        return value instanceof byte[] whole ? new byte[][] {whole} : (byte[][]) value;
    }

    public int valueLength() {
        return value instanceof byte[] whole ? whole.length : ValueChunks.length(valueChunks());
    }

    /** In milliseconds of log time, or {@link SortedRows#NEVER}. */
    public long expiresAt() {
        return expiresAt;
    }

    /**
     * For each index of the table, the indexed fields followed by the key; empty if the row is not in it. They are
     * derived from the value, and kept so that a removal runs no code of the user.
     */
    public byte[][] indexKeys() {
        return indexKeys;
    }

    /** What it takes on the heap, with its entries in the indexes. */
    public long heapBytes() {
        long bytes = byteCount() + (expiresAt == SortedRows.NEVER ? 0 : EXPIRY_ENTRY_BYTES);
        for (byte[] entry : indexKeys) {
            bytes += INDEX_ENTRY_BYTES + entry.length;
        }
        return bytes;
    }

    /** What it counts as for the quota. */
    public long byteCount() {
        return (long) OVERHEAD_BYTES + key.length + valueLength();
    }

    /** The hash whose sum over all rows is the digest. */
    public long hash() {
        CRC32C crc = new CRC32C();
        crc.update(key);
        long ofKey = crc.getValue();
        for (byte[] chunk : valueChunks()) {
            crc.update(chunk);
        }
        return mix(((ofKey << Integer.SIZE) | crc.getValue()) + mix(expiresAt));
    }

    /** Spreads each bit of a number over all bits, as SplitMix64 does. */
    public static long mix(long number) {
        long mixed = (number ^ (number >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
