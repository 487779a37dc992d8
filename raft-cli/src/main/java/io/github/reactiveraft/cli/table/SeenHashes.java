package io.github.reactiveraft.cli.table;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/**
 * Remembers in which line each hash has occurred first, to find the rows of a file that have the same key. It is a hash
 * table in a temporary file, so that a file of any length takes no more heap.
 */
final class SeenHashes implements Closeable {

    private static final int FIRST_SLOTS = 1 << 16;

    /** A mapped file has less than 2 GiB, and a slot takes 16 bytes. */
    private static final int MAX_SLOTS = 1 << 26;

    private final MessageDigest sha256;

    /** For each slot a hash and its line, which is 0 if the slot is free. */
    private LongBuffer slots = LongBuffer.allocate(2 * FIRST_SLOTS);

    private @Nullable FileChannel file;
    private int count;

    SeenHashes() {
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError("Every JDK has SHA-256", impossible);
        }
    }

    /** Like {@link #firstLine(long, long)}, for the hash of some bytes. */
    long firstLine(byte[] bytes, long line) throws IOException {
        return firstLine(ByteBuffer.wrap(sha256.digest(bytes)).getLong(), line);
    }

    /** The line in which the hash has occurred first, which is this one if it is new. */
    long firstLine(long hash, long line) throws IOException {
        int slot = find(slots, hash);
        if (slots.get(slot + 1) != 0) {
            return slots.get(slot + 1);
        }
        slots.put(slot, hash).put(slot + 1, line);
        if (++count > slots.capacity() / 8 * 3) {
            grow();
        }
        return line;
    }

    /** The place of the hash, or else of the free slot for it. */
    private static int find(LongBuffer table, long hash) {
        int mask = table.capacity() - 2;
        int slot = (int) hash & mask;
        while (table.get(slot + 1) != 0 && table.get(slot) != hash) {
            slot = (slot + 2) & mask;
        }
        return slot;
    }

    private void grow() throws IOException {
        if (slots.capacity() / 2 == MAX_SLOTS) {
            throw new IllegalArgumentException("A file may have at most " + MAX_SLOTS / 4 * 3 + " keys: split it");
        }
        long byteCount = 2L * slots.capacity() * Long.BYTES;
        close();
        FileChannel larger = FileChannel.open(
                Files.createTempFile("raft-import-", ".tmp"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        file = larger;
        // A full disk must show here, because a write to a mapped file without space is no ordinary exception.
        ByteBuffer zeros = ByteBuffer.allocate(64 << 10);
        for (long written = 0; written < byteCount; ) {
            written += larger.write(zeros.clear(), written);
        }
        LongBuffer next =
                larger.map(FileChannel.MapMode.READ_WRITE, 0, byteCount).asLongBuffer();
        for (int slot = 0; slot < slots.capacity(); slot += 2) {
            if (slots.get(slot + 1) != 0) {
                int place = find(next, slots.get(slot));
                next.put(place, slots.get(slot)).put(place + 1, slots.get(slot + 1));
            }
        }
        slots = next;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
