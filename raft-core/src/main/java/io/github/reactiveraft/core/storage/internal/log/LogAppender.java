package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFullException;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes the log. Frames are collected in one buffer, and normally written and synced once for each group.
 *
 * <p>Nothing that was synced is ever overwritten. A truncation is a frame, too, which removes the entries before it
 * from an index on. The same sync makes it and the entries that replace them durable, so a power cut leaves the log as
 * it was before or after it. Old bytes behind the end of the log are never taken for its continuation. There are either
 * zeros, written when the file was created or when a torn write was removed; or frames from an earlier use of the file.
 * Those have another magic, and each group is followed by some zeros.
 */
public final class LogAppender {

    private static final int BUFFER_BYTES = 256 * 1024;

    private final Disk disk;
    private final LogIndex index;
    private final FrameSizes sizes;
    private final SpareSegments spares;
    private final CRC32C crc = new CRC32C();
    private final byte[] frameHeader = new byte[Frame.OVERHEAD];
    private final byte[] blank = new byte[SegmentHeader.MAX_BLANK_BYTES];
    private final List<Segment> segments;
    /** Frames that only a journal has so far. They come before those in the buffer, and its size limits them. */
    private final List<ByteBuffer> unwritten = new ArrayList<>();

    private ByteBuffer buffer;
    private Segment segment;
    private long position;
    private long groupStart;
    private boolean isMarkedSynced;
    private LogPosition synced;

    /** Whether a journal has made frames of the current group durable, so that they may be acknowledged. */
    private boolean isJournaled;

    /**
     * @param end everything up to there is durable
     * @param synced the end of the valid entries, which is earlier if the segment takes no more frames
     */
    public LogAppender(
            Disk disk,
            BackgroundWork background,
            LogIndex index,
            List<Segment> segments,
            SegmentScan.End end,
            LogPosition synced,
            SegmentSizes lengths) {
        this.disk = disk;
        this.index = index;
        this.segments = segments;
        this.spares = new SpareSegments(disk, background, lengths.largest());

        this.segment = segments.get(segments.size() - 1);
        this.sizes = new FrameSizes(lengths, segment.dataStart());
        this.buffer = buffer(lengths.isGrowing() ? 0 : Math.min(BUFFER_BYTES, lengths.largest()));
        this.position = end.position();
        this.groupStart = end.position();
        this.isMarkedSynced = end.isMarkedSynced();
        this.synced = synced;
    }

    /** How far the segments are durable by their own syncs. */
    public LogPosition synced() {
        return synced;
    }

    /** An empty plan of the next writes, for {@link #prepare}. */
    public SegmentPlan plan() {
        return new SegmentPlan(sizes, segment.size(), segment.size() - position);
    }

    /**
     * Creates all segments that the planned writes need.
     *
     * @throws DiskFullException if there is no room for them; then nothing has changed
     */
    public void prepare(SegmentPlan plan) throws IOException {
        spares.prepare(plan.files());
    }

    /** Extends the next segment twice as fast as this one fills, so that it is complete at half of this one. */
    public void prepareAhead() {
        spares.grow(2 * (position - segment.dataStart()));
    }

    /**
     * Fills a little more of a segment that has never been used, and returns whether it is complete. Then
     * {@link #switchToFresh} must follow at once.
     *
     * @throws DiskFullException if there is no room for it; then the log has not changed
     */
    public boolean prepareFresh() throws IOException {
        return spares.prepareUnused(freshBytes());
    }

    private long freshBytes() {
        return sizes.fileFor(FrameSizes.needed(0), 0);
    }

    /** Continues durably in the fresh segment. The earlier ones are never reused, because their frames would stay. */
    public SegmentHeader switchToFresh() throws IOException {
        rollTo(freshBytes());
        spares.reuseFrom(segment.header().number());
        return segment.header();
    }

    /** Keeps an obsolete segment for reuse, or deletes it. */
    public void retire(Segment gone) {
        spares.retire(gone);
    }

    /** Deletes the files that are kept for reuse, to make room for something else. */
    public void freeRetired() {
        spares.freeRetired();
    }

    /** Closes the spare files. Background work must have ended. */
    public void closeSpares() throws IOException {
        spares.close();
    }

    /** Deletes the spare files. Background work must have ended. */
    public void discardSpares() throws IOException {
        spares.discard();
    }

    /** Appends entries, for which {@link #prepare} has made room. They are durable after {@link #force}. */
    public void append(EntryBatch entries) throws IOException {
        EntryBatch rest = entries;
        while (!rest.isEmpty()) {
            EntryBatch part = sizes.first(rest);
            reserve(part.byteCount());
            long at = position;
            put(buffer, Frame.ENTRIES, part.firstIndex(), index.lastTerm(), part);
            index.append(segment, at, part);
            rest = rest.from(part.lastIndex() + 1);
        }
    }

    /**
     * Appends entries without any file work. They stay part of the current group until the next {@link #force}.
     *
     * @return the frames for a journal to make durable; null if they are too large, or need another segment
     */
    public @Nullable EncodedFrames appendInMemory(EntryBatch entries, int maxBytes) {
        long needed = FrameSizes.needed(entries.byteCount());
        if (needed > Math.min(maxBytes, segment.size() - position - Frame.OVERHEAD)) {
            return null;
        }
        // If the last frame is a SYNCED one, a power cut may take it, and would leave a hole before these entries.
        int before = isMarkedSynced && position > groupStart ? Frame.OVERHEAD : 0;
        ByteBuffer bytes = ByteBuffer.allocate(before + (int) needed).put(frameHeader, 0, before);
        long at = position;
        put(bytes, Frame.ENTRIES, entries.firstIndex(), index.lastTerm(), entries);
        index.append(segment, at, entries);
        unwritten.add(bytes.slice(before, (int) needed));
        isJournaled = true;
        return new EncodedFrames(segment.header().number(), at - before, bytes.flip(), index.lastEntry());
    }

    /** Removes this index and everything after it; durable after {@link #force}. */
    public void truncateFrom(long from) throws IOException {
        reserve(0);
        long termBefore = index.termAt(from - 1);
        put(buffer, Frame.TRUNCATION, from, termBefore, EntryBatch.empty());
        index.truncateFrom(from, termBefore);
    }

    /**
     * Starts a new log behind a snapshot's last entry; durable at once. Everything that must survive in the old log
     * must have been synced before.
     */
    public void startNewLog(EntryId last) throws IOException {
        switchTo(segment.header().newLogBehind(last, sizes.segments().first()));
        index.startBehind(last.index(), last.term());
    }

    public void force() throws IOException {
        if (position > groupStart && !isMarkedSynced) {
            sync();
        }
    }

    private void sync() throws IOException {
        flush();
        segment.file().force();
        synced = LogPosition.endOfEntries(segment, position, isMarkedSynced);
        isJournaled = false;
        groupStart = position;
        if (buffer.limit() > BUFFER_BYTES) {
            releaseBuffer();
        }
    }

    /**
     * Makes everything durable, and writes a {@link Frame#SYNCED} frame, so that later damage to the last write is not
     * taken for a torn write. Does not sync that frame: the next group does, or the operating system soon.
     */
    public void markSynced() throws IOException {
        force();
        if (!isMarkedSynced && position > segment.dataStart() && segment.size() - position >= Frame.OVERHEAD) {
            put(buffer, Frame.SYNCED, index.lastIndex() + 1, index.lastTerm(), EntryBatch.empty());
            flush();
            isMarkedSynced = true;
        }
    }

    /** Like {@link #markSynced}, but syncs that frame, too. */
    public void finish() throws IOException {
        markSynced();
        syncAll();
    }

    private void syncAll() throws IOException {
        if (position > groupStart) {
            sync();
        }
    }

    /** Makes room for a frame, in a new segment if necessary. */
    private void reserve(int payloadBytes) throws IOException {
        long needed = FrameSizes.needed(payloadBytes);
        if (segment.size() - position < needed) {
            rollTo(sizes.fileFor(needed, segment.size()));
        } else if (isJournaled && segment.size() - position < needed + Frame.OVERHEAD) {
            // No SYNCED frame fits behind this one, so only a new group can show that the earlier ones are not torn.
            sync();
        }
        if (buffer.remaining() < needed) {
            flush();
            long wanted = sizes.segments().isGrowing()
                    ? Math.max(needed, Math.min(BUFFER_BYTES, 2L * buffer.limit()))
                    : needed;
            if (buffer.remaining() < wanted) {
                buffer = buffer(Math.toIntExact(wanted));
            }
        }
    }

    /**
     * Has extra room for the zeros behind the frames. A buffer that comes and goes is on the heap, where it is freed
     * sooner.
     */
    private ByteBuffer buffer(int bytes) {
        int limit = Math.max(bytes, Frame.OVERHEAD);
        int capacity = limit + SegmentHeader.MAX_BLANK_BYTES;
        return (sizes.segments().isGrowing() ? ByteBuffer.allocate(capacity) : ByteBuffer.allocateDirect(capacity))
                .limit(limit);
    }

    /** Frees the buffer between two groups of writes. */
    public void releaseBuffer() {
        if (sizes.segments().isGrowing() && buffer.position() == 0) {
            buffer = buffer(0);
        }
    }

    /**
     * Switches to a new segment. First syncs the old one, including its {@link Frame#SYNCED} frame, because recovery
     * treats anything invalid before another segment as damage. The new name is durable before anybody waits for a
     * write to the file.
     */
    private void rollTo(long size) throws IOException {
        syncAll();
        SegmentHeader before = segment.header();
        switchTo(new SegmentHeader(
                before.number() + 1, index.lastIndex() + 1, index.lastTerm(), size, false, before.owner()));
    }

    private void switchTo(SegmentHeader header) throws IOException {
        segment = spares.take(header);
        segments.add(segment);
        disk.forceDirectory("");
        position = segment.dataStart();
        groupStart = position;
        isMarkedSynced = false;
    }

    private void put(ByteBuffer target, int kind, long firstIndex, long previousTerm, EntryBatch entries) {
        int start = target.position();
        target.position(start + Frame.OVERHEAD).put(entries.bytes());
        int end = target.position();
        crc.reset();
        crc.update(target.duplicate().position(start + Frame.OVERHEAD).limit(end));
        Frame frame = new Frame(
                position,
                kind,
                entries.byteCount(),
                entries.count(),
                (int) crc.getValue(),
                firstIndex,
                groupStart,
                previousTerm);
        frame.write(frameHeader, segment);
        target.put(start, frameHeader);
        position = frame.end();
        isMarkedSynced = false;
    }

    /** Writes all frames to the segment, so that they can be read. It does not sync them. */
    public void flush() throws IOException {
        int length = buffer.position();
        if (length > 0 || !unwritten.isEmpty()) {
            writeUnwritten(position - length);
            buffer.limit(buffer.capacity());
            buffer.put(blank, 0, (int) (segment.header().blankEnd(position) - position));
            segment.file().write(position - length, buffer.flip());
        }
        buffer.clear().limit(buffer.capacity() - blank.length);
    }

    private void writeUnwritten(long end) throws IOException {
        if (unwritten.isEmpty()) {
            return;
        }
        int total = unwritten.stream().mapToInt(ByteBuffer::remaining).sum();
        ByteBuffer chunk = ByteBuffer.allocate(Math.min(total, BUFFER_BYTES));
        long at = end - total;
        for (int next = 0; next < unwritten.size(); at += chunk.limit()) {
            chunk.clear();
            do {
                chunk.put(unwritten.get(next++));
            } while (next < unwritten.size() && unwritten.get(next).remaining() <= chunk.remaining());
            segment.file().write(at, chunk.flip());
        }
        unwritten.clear();
    }
}
