package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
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

    private static final int SCAN_BYTES = 256 * 1024;

    /** Opens any segment of the log as it is with these frames, and changes nothing. */
    public ReplayedFile open(Disk log, String name) throws IOException {
        return new ReplayedFile(log, name, name.equals(segment) ? frames : List.of());
    }

    /** Makes the frames durable in a log. Any loss that its inspection has found must be recorded durably before. */
    public void writeInto(Disk log) throws IOException {
        if (!frames.isEmpty()) {
            try (ReplayedFile file = open(log, segment)) {
                // Reading the whole file finds its bad sectors again, which persist() has to know.
                file.read(0, ByteBuffer.allocate(Math.toIntExact(file.size())));
                file.persist();
            }
        }
    }

    JournalReplay withBeyond(@Nullable StorageException why) {
        return new JournalReplay(segment, frames, synced.withBeyond(why), isTorn);
    }

    /** Takes into account what the segment itself has behind the end of the journal's records. */
    JournalReplay fittedTo(Disk log, FileOwner owner, boolean isMarked) throws IOException {
        long end = synced.position();
        if (end == 0) {
            return this;
        }
        try (Segment last = Segment.open(log, segment, owner, open(log, segment))) {
            SegmentScan scan = new SegmentScan(new SegmentReadBuffer(last, SCAN_BYTES), 0);
            if (scan.nextHeader(end, last.size()) != null) {
                // A later frame shows that the log has left its journal. Without a mark, no gap there concerns it.
                return isMarked ? this : withBeyond(null);
            }
            long framesEnd =
                    frames.isEmpty() ? end : frames.get(frames.size() - 1).end();
            return withZeros(last, scan.nextHeader(framesEnd, end) == null ? framesEnd : end);
        }
    }

    /** Adds zeros behind the last frame. In a reused segment, the old bytes there would look like a torn write. */
    private JournalReplay withZeros(Segment last, long from) {
        long before = last.header().blankEnd(synced.position());
        if (before <= from || last.file().firstUnreadable(from, before).isPresent()) {
            return this;
        }
        List<EncodedFrames> all = new ArrayList<>(frames);
        all.add(new EncodedFrames(
                last.header().number(), from, ByteBuffer.allocate((int) (before - from)), EntryId.NONE));
        return new JournalReplay(segment, all, synced, isTorn);
    }
}
