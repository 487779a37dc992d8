package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;

/** Reads and writes whole files. A new file gets its name only when it is complete. */
public final class AtomicFile {

    public static final String TEMPORARY = ".tmp";

    private static final int CHUNK_BYTES = 16 * 1024;

    private AtomicFile() {}

    /**
     * Writes and syncs a file under a temporary name, then renames it. The name is durable only when the caller has
     * synced the directory, so that one sync can serve several files.
     */
    public static void create(Disk disk, String name, ByteBuffer content, long size) throws IOException {
        String temporary = name + TEMPORARY;
        try (DiskFile file = disk.open(temporary, true)) {
            // A failed start may have left such a file.
            file.truncate(0);
            long end = content.remaining();
            file.write(0, content);
            fillWithZeros(file, end, size);
            file.force();
        }
        disk.rename(temporary, name);
    }

    /** Returns whether the file existed. Does not list the directory, because that takes a file descriptor. */
    public static boolean deleteIfExists(Disk disk, String name) throws IOException {
        try {
            disk.delete(name);
            return true;
        } catch (NoSuchFileException none) {
            return false;
        }
    }

    /** Reads a file from its start, up to a limit. */
    public static ByteBuffer read(Disk disk, String name, int maxBytes) throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            ByteBuffer content = ByteBuffer.allocate((int) Math.min(maxBytes, file.size()));
            file.read(0, content);
            return content.flip();
        }
    }

    /**
     * Writes zeros over a range. A hole would be faster, but then each later sync would also write file system
     * metadata. Writes in chunks: a page cache may keep the data of one call together, and write all of it again
     * whenever a sync finds one byte changed.
     */
    public static void fillWithZeros(DiskFile file, long from, long to) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect(CHUNK_BYTES);
        for (long at = from; at < to; ) {
            long next = Math.min(to, at - at % CHUNK_BYTES + CHUNK_BYTES);
            zeros.clear().limit((int) (next - at));
            file.write(at, zeros);
            at = next;
        }
    }
}
