package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.DiskFullException;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates segments before they are needed: in full length, but without a header and under a temporary name. So a full
 * disk is noticed before a group of writes has changed anything, and the group then needs no more space.
 *
 * <p>Obsolete segments are reused. If there are none, the next segment is filled with zeros in the background while the
 * current one is in use, chunk by chunk, so that no write waits long.
 */
final class SpareSegments implements Closeable {

    /** Each chunk costs a sync, and delays the syncs of the log by its length. */
    private static final int MAX_CHUNK_BYTES = 256 * 1024;

    private static final int MIN_CHUNK_COUNT = 32;

    private static final int MIN_CHUNK_BYTES = 4096;

    /** At most this many files are kept for reuse: one snapshot may free several, and the next one none. */
    private static final int MAX_RETIRED = 2;

    private final Disk disk;
    private final BackgroundWork background;
    private final int segmentBytes;
    private final Deque<Spare> ready = new ArrayDeque<>();
    /** Files to reuse, all of the usual length. Used by background work, otherwise only while none runs. */
    private final Deque<String> retired = new ArrayDeque<>();
    /** The next spare file, still incomplete. Used by background work, otherwise only while none runs. */
    private @Nullable Growing growing;

    private long createdCount;
    private long firstReusable;

    SpareSegments(Disk disk, BackgroundWork background, int segmentBytes) {
        this.disk = disk;
        this.background = background;
        this.segmentBytes = segmentBytes;
    }

    /** A complete file. It is open, so that using it takes no more file descriptors. */
    private record Spare(String name, DiskFile file, long size, boolean isReused) {}

    private static final class Growing {

        private final String name;
        private @Nullable DiskFile file;
        private long filled;
        /** If set, the file is created when it is needed, and only then a full disk is reported. */
        private boolean hasNoRoom;

        private Growing(String name) {
            this.name = name;
        }
    }

    /**
     * Keeps a closed, obsolete segment for reuse, or deletes it. Its old name must be durably gone before the content
     * changes: otherwise a power cut could bring back the name with new content.
     */
    void retire(Segment gone) {
        boolean isErased = gone.header().number() < firstReusable;
        background.run(() -> {
            boolean isDamaged = gone.damage() != null || gone.file().hasBadSectors();
            if (gone.size() != segmentBytes || isDamaged || isErased || retired.size() == MAX_RETIRED) {
                disk.delete(gone.name());
                return;
            }
            String name = gone.name() + AtomicFile.TEMPORARY;
            try {
                disk.rename(gone.name(), name);
                disk.forceDirectory("");
                retired.add(name);
            } catch (DiskFullException e) {
                // Renaming may need disk space, too. The file has one of the two names.
                AtomicFile.deleteIfExists(disk, gone.name());
                AtomicFile.deleteIfExists(disk, name);
            }
        });
    }

    /**
     * Extends the next segment, unless one is ready.
     *
     * @param upTo the length that it should have by now; growth by less than a chunk is postponed
     */
    void grow(long upTo) {
        if (background.isBusy() || !ready.isEmpty() || !retired.isEmpty()) {
            return;
        }
        Growing file = growing();
        long wanted = Math.min(upTo, segmentBytes);
        if (wanted - file.filled >= Math.max(MIN_CHUNK_BYTES, Math.min(MAX_CHUNK_BYTES, segmentBytes / MIN_CHUNK_COUNT))
                && !file.hasNoRoom) {
            background.run(() -> {
                try {
                    fill(file, wanted);
                } catch (DiskFullException e) {
                    file.hasNoRoom = true;
                    discard();
                }
            });
        }
    }

    private Growing growing() {
        Growing begun = growing;
        if (begun == null) {
            begun = new Growing("spare-" + Segment.padded(++createdCount, 10) + AtomicFile.TEMPORARY);
            growing = begun;
        }
        return begun;
    }

    private DiskFile fill(Growing growth, long upTo) throws IOException {
        DiskFile file = growth.file;
        if (file == null) {
            file = disk.open(growth.name, true);
            growth.file = file;
            // A failed start may have left such a file.
            file.truncate(0);
        }
        if (growth.filled < upTo) {
            AtomicFile.fillWithZeros(file, growth.filled, upTo);
            file.force();
            growth.filled = upTo;
        }
        return file;
    }

    /**
     * Creates files of these lengths, in the order in which they will be used.
     *
     * @throws DiskFullException if there is no room for all of them; then none is left
     */
    void prepare(List<Long> sizes) throws IOException {
        if (sizes.isEmpty()) {
            return;
        }
        background.await();
        try {
            for (long size : sizes) {
                ready.add(spare(size));
            }
        } catch (DiskFullException e) {
            discard();
            throw e;
        }
    }

    /**
     * Like {@link #prepare} for one file that has only zeros, but fills one chunk at most, so that writes get their
     * turn. Deletes the files that are kept for reuse.
     *
     * @return whether the file is ready
     */
    boolean prepareUnused(long size) throws IOException {
        background.await();
        if (!ready.isEmpty()) {
            discard();
        }
        discardRetired();
        Growing begun = growing();
        if (size - begun.filled <= MAX_CHUNK_BYTES) {
            prepare(List.of(size));
            return true;
        }
        try {
            fill(begun, begun.filled + MAX_CHUNK_BYTES);
        } catch (DiskFullException e) {
            discard();
            throw e;
        }
        return false;
    }

    /** From now on, segments with a lower number are deleted instead of reused when they become obsolete. */
    void reuseFrom(long number) {
        firstReusable = number;
    }

    private Spare spare(long size) throws IOException {
        String again = retired.peek();
        if (size == segmentBytes && again != null) {
            Spare spare = new Spare(again, disk.open(again, false), size, true);
            retired.remove();
            return spare;
        }
        Growing begun = growing();
        DiskFile file = fill(begun, size);
        if (begun.filled > size) {
            file.truncate(size);
        }
        growing = null;
        return new Spare(begun.name, file, size, false);
    }

    /** Turns the next file into the segment that a header describes. The caller must sync the directory. */
    Segment take(SegmentHeader header) throws IOException {
        Spare next = ready.peek();
        if (next == null || next.size != header.fileBytes()) {
            throw new IllegalStateException("No file was prepared for " + header + ", only " + ready);
        }
        SegmentHeader described = next.isReused ? header.reused() : header;
        next.file.write(0, described.encode());
        AtomicFile.fillWithZeros(next.file, described.byteCount(), described.blankEnd(described.byteCount()));
        next.file.force();
        disk.rename(next.name, Segment.name(header));
        ready.remove();
        return Segment.created(disk, described, next.file);
    }

    /** Deletes the files that are kept for reuse, because their space is needed. */
    void freeRetired() {
        background.run(this::discardRetired);
    }

    /** Deletes all spare files. */
    void discard() throws IOException {
        List<String> names = new ArrayList<>();
        ready.forEach(spare -> names.add(spare.name));
        if (growing != null && growing.file != null) {
            names.add(growing.name);
        }
        close();
        for (String name : names) {
            disk.delete(name);
        }
        discardRetired();
    }

    private void discardRetired() throws IOException {
        while (!retired.isEmpty()) {
            disk.delete(retired.remove());
        }
    }

    /** Leaves the files on disk; the next start deletes them. */
    @Override
    public void close() throws IOException {
        while (!ready.isEmpty()) {
            ready.remove().file.close();
        }
        Growing begun = growing;
        if (begun != null && begun.file != null) {
            begun.file.close();
            begun.file = null;
            begun.filled = 0;
        }
    }
}
