package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Reads a file around its bad sectors, so that they cost no more than other damage. They read as zeros, which match no
 * checksum. Code that gives zeros a meaning must ask {@link #firstUnreadable}.
 */
public class TolerantFile extends ForwardingFile {

    private static final int SECTOR_BYTES = 512;

    /** If more than this is unreadable, or the whole file, the device has failed. Its data may be back later. */
    private static final int MAX_UNREADABLE_BYTES = 1 << 20;

    private final String path;

    /** Where the bad sectors begin. They are not tried again, because a disk can take seconds to give up. */
    private final NavigableSet<Long> unreadable = new TreeSet<>();

    private boolean hasBadSectors;
    private boolean isStrict;

    public TolerantFile(DiskFile file, String path) {
        super(file);
        this.path = path;
    }

    public static TolerantFile open(Disk disk, String name) throws IOException {
        return new TolerantFile(disk.open(name, false), disk.locate(name));
    }

    /** The first byte in this range that an earlier read has failed to get. */
    public OptionalLong firstUnreadable(long from, long before) {
        Long sector = unreadable.ceiling(startOfSector(from));
        return sector != null && Math.max(from, sector) < before
                ? OptionalLong.of(Math.max(from, sector))
                : OptionalLong.empty();
    }

    /** Whether a read has ever met a bad sector, even if that was replaced since. */
    public boolean hasBadSectors() {
        return hasBadSectors;
    }

    /** From now on, a read that fails although no sector is bad throws, even if its repetition succeeds. */
    public void reportTransientFailures() {
        isStrict = true;
    }

    protected final boolean touchesBadSector(long from, long before) {
        return hasBadSectors && !unreadable.subSet(startOfSector(from), before).isEmpty();
    }

    @Override
    public int read(long position, ByteBuffer target) throws IOException {
        if (touchesBadSector(position, position + target.remaining())) {
            return readBySector(position, target);
        }
        int start = target.position();
        try {
            return super.read(position, target);
        } catch (IOException somewhere) {
            int count = readBySector(position, target.position(start));
            if (isStrict && !touchesBadSector(position, position + count)) {
                throw somewhere;
            }
            return count;
        }
    }

    private int readBySector(long position, ByteBuffer target) throws IOException {
        long end = Math.min(size(), position + target.remaining());
        long at = position;
        while (at < end) {
            long sector = startOfSector(at);
            int length = (int) (Math.min(end, sector + SECTOR_BYTES) - at);
            target.put(readSector(sector), (int) (at - sector), length);
            at += length;
        }
        return (int) (at - position);
    }

    private byte[] readSector(long sector) throws IOException {
        byte[] bytes = new byte[SECTOR_BYTES];
        try {
            if (!unreadable.contains(sector)) {
                super.read(sector, ByteBuffer.wrap(bytes));
            }
            return bytes;
        } catch (IOException failure) {
            long byteCount = (unreadable.size() + 1L) * SECTOR_BYTES;
            if (byteCount >= size() || byteCount > MAX_UNREADABLE_BYTES) {
                throw new IOException(path + " cannot be read: " + failure.getMessage(), failure);
            }
            unreadable.add(sector);
            hasBadSectors = true;
            return new byte[SECTOR_BYTES];
        }
    }

    /** Writes, and forgets the bad sectors in that range, because a disk replaces a bad sector when it is written. */
    @Override
    public void write(long position, ByteBuffer source) throws IOException {
        long end = position + source.remaining();
        super.write(position, source);
        if (hasBadSectors()) {
            unreadable.subSet(startOfSector(position), end).clear();
        }
    }

    private static long startOfSector(long position) {
        return position - position % SECTOR_BYTES;
    }
}
