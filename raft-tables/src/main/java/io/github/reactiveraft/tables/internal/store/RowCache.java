package io.github.reactiveraft.tables.internal.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The values that were written or read last. Each write of a row first reads the old one, which costs RocksDB more than
 * the write, and its own caches forget a row whenever that moves to another file.
 *
 * <p>Entries are appended to a ring of large arrays, so the garbage collector has nothing to trace or copy. A hash
 * table has their positions. Each of its buckets also knows its latest write, and serves only readers that have seen
 * that.
 */
public final class RowCache {

    /** The version of a reader that sees every write. */
    public static final long LATEST = Long.MAX_VALUE;

    private static final int CHUNK_BYTES = 128 * 1024 - 64;

    /** An entry is the lengths u16 of its key and its value, and then both. */
    private static final int HEAD_BYTES = 2 * Character.BYTES;

    private static final int MAX_ENTRY_BYTES = 32 * 1024;
    private static final int BYTES_PER_BUCKET = 2_048;

    /** A bucket is the version of its latest write, and then its slots. */
    private static final int BUCKET_LONGS = 8;

    /** A slot has the position of its entry, and in these low bits a part of the key's hash. */
    private static final int TAG_BITS = Byte.SIZE;

    private final List<ByteBuffer> chunks = new ArrayList<>();
    private final int chunkCount;
    private final long[] buckets;
    private final CRC32C crc = new CRC32C();
    private long version;

    /** Counts all bytes that were ever appended. It starts high, so that an empty slot looks overwritten. */
    private long end;

    public RowCache(long byteCount) {
        chunkCount = (int) Math.max(1, byteCount / CHUNK_BYTES);
        buckets = new long[(int) (capacity() / BYTES_PER_BUCKET) * BUCKET_LONGS];
        end = 2 * capacity();
    }

    private long capacity() {
        return (long) chunkCount * CHUNK_BYTES;
    }

    /** The version of a reader that sees all writes so far, and no later one. */
    public synchronized long version() {
        return version;
    }

    /** Returns null if the value is unknown. */
    public synchronized byte @Nullable [] get(byte[] key, long readerVersion) {
        long hash = hash(key);
        int slot = buckets[bucket(hash)] > readerVersion ? -1 : find(key, hash);
        if (slot < 0) {
            return null;
        }
        ByteBuffer entry = at(position(slot));
        int start = entry.position() + HEAD_BYTES + entry.getChar();
        return Arrays.copyOfRange(bytes(entry), start, start + entry.getChar());
    }

    /** Keeps what a reader has found in the database, unless it may have been replaced since that version. */
    public synchronized void read(byte[] key, byte[] value, long readerVersion) {
        long hash = hash(key);
        if (buckets[bucket(hash)] <= readerVersion) {
            replace(key, hash, value);
        }
    }

    /** Must follow each write to the database. The value of a removal is null. */
    public synchronized void written(byte[] key, byte @Nullable [] value) {
        long hash = hash(key);
        buckets[bucket(hash)] = ++version;
        replace(key, hash, value);
    }

    private void replace(byte[] key, long hash, byte @Nullable [] value) {
        int old = find(key, hash);
        if (old >= 0) {
            buckets[old] = 0;
        }
        if (value != null && HEAD_BYTES + key.length + value.length <= MAX_ENTRY_BYTES) {
            buckets[oldestSlot(bucket(hash))] = (append(key, value) << TAG_BITS) | Byte.toUnsignedLong((byte) hash);
        }
    }

    private int oldestSlot(int bucket) {
        int oldest = bucket + 1;
        for (int slot = oldest + 1; slot < bucket + BUCKET_LONGS; slot++) {
            oldest = position(slot) < position(oldest) ? slot : oldest;
        }
        return oldest;
    }

    private long append(byte[] key, byte[] value) {
        int length = HEAD_BYTES + key.length + value.length;
        long room = CHUNK_BYTES - end % CHUNK_BYTES;
        long position = room < length ? end + room : end;
        if (position % CHUNK_BYTES == 0 && chunks.size() < chunkCount) {
            chunks.add(ByteBuffer.allocate(CHUNK_BYTES));
        }
        at(position)
                .putChar((char) key.length)
                .putChar((char) value.length)
                .put(key)
                .put(value);
        end = position + length;
        return position;
    }

    /** The slot of a key, or -1. */
    private int find(byte[] key, long hash) {
        int bucket = bucket(hash);
        for (int slot = bucket + 1; slot < bucket + BUCKET_LONGS; slot++) {
            if ((byte) buckets[slot] == (byte) hash && end - position(slot) <= capacity()) {
                ByteBuffer entry = at(position(slot));
                int start = entry.position() + HEAD_BYTES;
                if (Arrays.equals(bytes(entry), start, start + entry.getChar(), key, 0, key.length)) {
                    return slot;
                }
            }
        }
        return -1;
    }

    private long position(int slot) {
        return buckets[slot] >>> TAG_BITS;
    }

    private ByteBuffer at(long position) {
        return chunks.get((int) (position / CHUNK_BYTES % chunkCount)).position((int) (position % CHUNK_BYTES));
    }

    @SuppressWarnings("ByteBufferBackingArray") // Each is allocated here.
    private static byte[] bytes(ByteBuffer chunk) {
        return chunk.array();
    }

    private long hash(byte[] key) {
        crc.reset();
        crc.update(key);
        return StoredRow.mix(crc.getValue());
    }

    private int bucket(long hash) {
        return (int) ((hash >>> TAG_BITS) % (buckets.length / BUCKET_LONGS)) * BUCKET_LONGS;
    }
}
