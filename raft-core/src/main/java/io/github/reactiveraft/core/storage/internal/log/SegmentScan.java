package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.MalformedEntriesException;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Finds frames in one segment at a time, and tells a torn write from damage.
 *
 * <p>Frames are written in groups. One sync makes a group durable before the next one begins, and every frame names the
 * start of its group. So a power cut can tear only the last group. As far as the segments can tell, invalid bytes may
 * be a torn write if neither a frame of a later group nor another segment follows. Otherwise they had been synced, and
 * may have been acknowledged. So they are damage, and are never removed.
 */
public final class SegmentScan {

    private final SegmentReadBuffer buffer;
    private final int entryBytes;

    /**
     * The end of a segment's valid frames.
     *
     * @param position right behind the last frame
     * @param groupStart where the group of that frame starts
     * @param isMarkedSynced whether that frame is a {@link Frame#SYNCED} one
     */
    public record End(long position, long groupStart, boolean isMarkedSynced) {

        /** The end of a segment that is to take no more frames. */
        public static End ofFull(Segment segment) {
            return new End(segment.size(), segment.size(), false);
        }

        /**
         * Whether a frame belongs to this log. A frame right behind the end must belong to the same group or begin a
         * new one. Remains of a torn write do neither, even if they look like a valid frame.
         */
        public boolean isFollowedBy(Frame frame) {
            return frame.position() != position || frame.groupStart() == position || frame.groupStart() == groupStart;
        }
    }

    public SegmentScan(SegmentReadBuffer buffer, int entryBytes) {
        this.buffer = buffer;
        this.entryBytes = entryBytes;
    }

    public void switchTo(Segment segment) {
        buffer.reset(segment);
    }

    /**
     * The end of the written bytes, searched from a position where no valid frame starts; that position itself if the
     * log ends there properly. Behind a proper end there are zeros; in a reused file only some, and then frames with
     * another magic. Bytes that cannot be read there may have been written.
     */
    public long endOfWritten(long from) throws IOException {
        Segment segment = buffer.segment();
        long end = segment.header().isReused() ? endOfOwnFrames(from) : buffer.endOfNonZeros(from);
        return Math.max(end, firstUnreadable(from, end).orElse(-1) + 1);
    }

    /** The first unreadable byte in this range, in the rest of a frame that begins there, or in the zeros behind. */
    private OptionalLong firstUnreadable(long from, long before) throws IOException {
        Segment segment = buffer.segment();
        Frame header = headerAt(from);
        long end = Math.max(before, header == null ? from : header.end());
        return segment.file()
                .firstUnreadable(
                        from, Math.max(end + Frame.OVERHEAD, segment.header().blankEnd(from)));
    }

    private long endOfOwnFrames(long from) throws IOException {
        Segment segment = buffer.segment();
        long end = from;
        Frame own = nextHeader(from, segment.size());
        while (own != null) {
            end = Math.max(end, own.end());
            own = nextHeader(own.position() + 1, segment.size());
        }
        return end > from || buffer.isBlank(from) ? end : segment.header().blankEnd(from);
    }

    /** The next frame with a valid header in a range, even if its payload is damaged; or null. */
    @Nullable
    public Frame nextHeader(long from, long before) throws IOException {
        for (long at = buffer.nextMagic(from, before); at < before; at = buffer.nextMagic(at + 1, before)) {
            Frame header = headerAt(at);
            if (header != null) {
                return header;
            }
        }
        return null;
    }

    /** The frame at a position, or null if its header or payload is invalid. */
    @Nullable
    public Frame frameAt(long position) throws IOException {
        Frame frame = headerAt(position);
        if (frame == null) {
            return null;
        }
        int payloadAt = buffer.at(position + Frame.OVERHEAD, frame.payloadBytes());
        CRC32C crc = new CRC32C();
        crc.update(buffer.bytes(), payloadAt, frame.payloadBytes());
        return (int) crc.getValue() == frame.payloadChecksum() ? frame : null;
    }

    /** The frame at a position, even if its payload is damaged; null if its header is invalid. */
    @Nullable
    public Frame headerAt(long position) throws IOException {
        Segment segment = buffer.segment();
        if (segment.size() - position < Frame.OVERHEAD) {
            return null;
        }
        int at = buffer.at(position, Frame.OVERHEAD);
        return Frame.read(buffer.bytes(), at, segment, position);
    }

    /**
     * The entries of a frame, none for other kinds. They share the buffer, so they are valid only until the next call.
     *
     * @throws StorageException if the payload does not match the header
     */
    public EntryBatch decode(Frame frame) throws IOException {
        if (frame.kind() != Frame.ENTRIES) {
            return EntryBatch.empty();
        }
        int at = buffer.at(frame.position() + Frame.OVERHEAD, frame.payloadBytes());
        try {
            EntryBatch entries = EntryBatch.decode(buffer.bytes(), at, at + frame.payloadBytes(), Integer.MAX_VALUE);
            if (entries.firstIndex() != frame.index()
                    || entries.count() != frame.entryCount()
                    || entries.term(entries.firstIndex()) < frame.previousTerm()) {
                throw corrupt(frame, entries + ", which does not match its header");
            }
            requireSmall(entries);
            return entries;
        } catch (MalformedEntriesException e) {
            throw corrupt(frame, e.getMessage());
        }
    }

    /** Refuses entries above the size limit. They are not damaged, but the node could not read them again. */
    private void requireSmall(EntryBatch entries) {
        if (entries.byteCount() - EntryBatch.ENTRY_OVERHEAD > entryBytes) {
            for (long at = entries.firstIndex(); at <= entries.lastIndex(); at++) {
                if (entries.payload(at).remaining() > entryBytes) {
                    throw StorageErrors.tooLarge(
                            buffer.segment().path(), at, entries.payload(at).remaining(), entryBytes);
                }
            }
        }
    }

    /** Why an undamaged frame does not continue the log, or null if it does. */
    @Nullable
    public StorageException mismatch(Frame frame, EntryBatch entries, LogIndex log) {
        boolean isCut = frame.kind() == Frame.TRUNCATION;
        if (isCut && frame.index() <= log.baseIndex()) {
            // It truncated entries in segments that are deleted now.
            return null;
        }
        if (isCut ? log.contains(frame.before()) : log.lastEntry().equals(frame.before())) {
            return null;
        }
        String what = isCut
                ? "a truncation at index " + frame.index()
                : entries.isEmpty() ? "a synced frame" : entries.toString();
        return corrupt(
                frame,
                what + " after entry " + frame.before() + ", but the log before it ends with " + log.lastEntry());
    }

    private StorageException corrupt(Frame frame, @Nullable String what) {
        return StorageErrors.corrupt(
                buffer.segment().path(), frame.position(), "a frame with a valid checksum holds " + what);
    }

    /**
     * Why invalid bytes cannot be a torn write, or null if they can.
     *
     * @param last whether this is the last segment
     */
    @Nullable
    public StorageException provenDamage(long position, long end, boolean last) throws IOException {
        Segment segment = buffer.segment();
        OptionalLong unreadable = firstUnreadable(position, end);
        if (unreadable.isPresent()) {
            return StorageErrors.corrupt(
                    segment.path(),
                    position,
                    "no valid frame, and the disk cannot read byte " + unreadable.getAsLong());
        }
        if (!last) {
            return StorageErrors.corrupt(segment.path(), position, "no valid frame, though another file follows");
        }
        for (Frame behind = nextHeader(position + 1, end); behind != null; ) {
            if (behind.groupStart() > position) {
                return StorageErrors.corrupt(
                        segment.path(),
                        position,
                        "no valid frame, though a later write follows at byte " + behind.position());
            }
            behind = nextHeader(behind.position() + 1, end);
        }
        return segment.damage() == null
                ? null
                : StorageErrors.corrupt(segment.path(), position, "no valid frame, and the file has other damage");
    }
}
