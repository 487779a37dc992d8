package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.ForwardingDisk;
import io.github.reactiveraft.core.storage.ForwardingFile;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.TolerantFile;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentReadBuffer;
import io.github.reactiveraft.core.storage.internal.log.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a journal has for the last segment of one log. A replay can be repeated, because a log never overwrites a frame
 * before its next start.
 *
 * @param frames in the order of their positions
 * @param isTorn whether the last write of the journal may be incomplete
 */
public record JournalReplay(String segment, List<EncodedFrames> frames, SyncedEnd synced, boolean isTorn) {

    public static final JournalReplay NONE = new JournalReplay("", List.of(), SyncedEnd.NONE, false);

    public static final String TORN =
            "the journal of the host lacks the record that follows its last sync, as after a crash during a write";

    private static final int PAGE_BYTES = 4096;
    private static final int SCAN_BYTES = 256 * 1024;

    JournalReplay withBeyond(@Nullable StorageException why) {
        return new JournalReplay(segment, frames, synced.withBeyond(why), isTorn);
    }

    /** In a reused segment, zeros must follow the last frame, or the old bytes there look like a torn write. */
    JournalReplay withZeros(Disk log, FileOwner owner) throws IOException {
        long end = synced.position();
        if (end == 0) {
            return this;
        }
        try (Segment last = Segment.open(log, segment, owner)) {
            int count = (int) (last.header().blankEnd(end) - end);
            if (count <= 0
                    || new SegmentScan(new SegmentReadBuffer(last, SCAN_BYTES), 0).nextHeader(end, last.size()) != null
                    || last.file().firstUnreadable(end, end + count).isPresent()) {
                return this;
            }
            List<EncodedFrames> all = new ArrayList<>(frames);
            all.add(new EncodedFrames(last.header().number(), end, ByteBuffer.allocate(count), EntryId.NONE));
            return new JournalReplay(segment, all, synced, isTorn);
        }
    }

    /** Makes the frames durable in the segment. It writes whole pages where it can, which replaces bad sectors. */
    public void writeInto(Disk log) throws IOException {
        if (frames.isEmpty()) {
            return;
        }
        try (TolerantFile file = TolerantFile.open(log, segment)) {
            int first = 0;
            for (int next = 1; next <= frames.size(); next++) {
                if (next == frames.size()
                        || frames.get(next).position() != frames.get(next - 1).end()) {
                    writeAdjacent(file, frames.subList(first, next));
                    first = next;
                }
            }
            file.force();
        }
    }

    private static void writeAdjacent(TolerantFile file, List<EncodedFrames> run) throws IOException {
        long start = run.get(0).position();
        ByteBuffer bytes =
                ByteBuffer.allocate(run.stream().mapToInt(EncodedFrames::length).sum());
        run.forEach(each -> bytes.put(each.bytes().duplicate()));
        long end = Math.min(file.size(), start + bytes.capacity());
        for (long page = start - start % PAGE_BYTES; page < end && start < end; page += PAGE_BYTES) {
            long from = Math.max(start, page);
            int length = (int) (Math.min(end, page + PAGE_BYTES) - from);
            try {
                file.write(from, bytes.slice((int) (from - start), length));
            } catch (IOException failure) {
                // A part of an unreadable page cannot be written. The scan of the log reports that page as damage.
                file.read(from, ByteBuffer.allocate(length));
                if (file.firstUnreadable(from, from + length).isEmpty()) {
                    throw failure;
                }
            }
        }
    }

    /** Shows the directory as it would be after {@link #writeInto}, without changing it. */
    public Disk overlay(Disk log) {
        return new ForwardingDisk(log) {
            @Override
            public DiskFile open(String name, boolean create) throws IOException {
                DiskFile file = super.open(name, create);
                return name.equals(segment) ? overlay(file) : file;
            }
        };
    }

    private DiskFile overlay(DiskFile file) {
        return new ForwardingFile(file) {
            @Override
            public int read(long position, ByteBuffer target) throws IOException {
                int start = target.position();
                int count = super.read(position, target);
                for (EncodedFrames each : frames) {
                    long from = Math.max(position, each.position());
                    long to = Math.min(position + count, each.end());
                    if (from < to) {
                        target.put(start + (int) (from - position), each.bytes(), (int) (from - each.position()), (int)
                                (to - from));
                    }
                }
                return count;
            }
        };
    }
}
