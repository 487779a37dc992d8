package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Writes batches of records into a file of a fixed length, which it uses as a ring. Its methods block. */
final class JournalFile {

    static final Pattern NAME = Pattern.compile("journal-([0-9a-f]{16})(\\.tmp)?");

    private static final int PAGE_BYTES = 4096;
    private static final byte[] PADDING = new byte[JournalRecord.HEADER_BYTES];

    private final long id;
    private final long host;
    private final int size;
    private final DiskFile file;
    private final ByteBuffer buffer;

    /** The last record of each log that has written since {@link #recentFrom}, oldest first. */
    private final Map<Long, JournalRecord> recent = new LinkedHashMap<>();

    private long recentFrom;
    private volatile boolean isClosed;

    /** What one log wants to have synced. */
    record Write(long log, EncodedFrames frames, Consumer<OptionalLong> onEnd) {}

    /** The writes of one sync; see {@link JournalRecord} for the offsets. */
    record Batch(long start, long end, long neededFrom, List<Write> writes) {}

    /** Creates the file durably. It begins with a record, so that a file of zeros counts as damaged. */
    JournalFile(Disk disk, long id, long host, int size) throws IOException {
        this.host = host;
        this.id = id;
        this.size = size;
        this.buffer = ByteBuffer.allocate(batchBytes(size)).order(ByteOrder.LITTLE_ENDIAN);
        AtomicFile.create(
                disk, nameOf(id), JournalRecord.synced(0, 0).write(buffer, id).flip(), size);
        disk.forceDirectory("");
        this.file = disk.open(nameOf(id), false);
    }

    static String nameOf(long id) {
        return "journal-" + HexFormat.of().toHexDigits(id);
    }

    /** The room for one batch, including the record that {@link #markSynced} puts after it. */
    static int batchBytes(int size) {
        return size / 8;
    }

    /**
     * What one bad sector costs: a page, because the kernel reads whole pages. It is less in a simulator's small ring.
     */
    static int blockBytes(int size) {
        return Math.max(JournalRecord.HEADER_BYTES, Math.min(PAGE_BYTES, size / 128));
    }

    /** Where a batch of so many records ends, including its summary, if the records end at this offset. */
    long batchEnd(long recordsEnd, int recordCount) {
        return summaryOffset(recordsEnd) + JournalSummary.sizeFor(copyCount(recordCount));
    }

    private long summaryOffset(long recordsEnd) {
        long earliest = recordsEnd + JournalRecord.HEADER_BYTES;
        return earliest + Math.floorMod(-earliest, blockBytes(size));
    }

    /**
     * How many headers a summary may copy: those of its batch, and less than half a block of earlier ones, in case
     * their summaries are lost too.
     */
    private int copyCount(int recordCount) {
        return recordCount + blockBytes(size) / 128;
    }

    boolean isClosed() {
        return isClosed;
    }

    JournalMark markFor(long log) {
        return new JournalMark(id, size, log);
    }

    String name() {
        return nameOf(id);
    }

    int size() {
        return size;
    }

    synchronized void sync(Batch batch) throws IOException {
        buffer.clear();
        for (Write write : batch.writes()) {
            EncodedFrames frames = write.frames();
            JournalRecord header = new JournalRecord(
                    batch.start() + buffer.position(),
                    batch.start(),
                    batch.neededFrom(),
                    write.log(),
                    frames.segment(),
                    Math.toIntExact(frames.position()),
                    frames.length(),
                    JournalRecord.checksumOf(frames.bytes().duplicate()),
                    frames.last());
            header.write(buffer, id)
                    .put(frames.bytes().duplicate())
                    .put(PADDING, 0, Math.floorMod(-frames.length(), PADDING.length));
            recent.remove(write.log());
            recent.put(write.log(), header);
        }
        putSummary(batch);
        writeBuffer(batch.start());
        file.force();
    }

    /** Adds a batch's summary, inside a record of padding, whose header shows that no log loses anything with it. */
    private void putSummary(Batch batch) {
        Iterator<JournalRecord> oldest = recent.values().iterator();
        while (recent.size() > copyCount(batch.writes().size())) {
            recentFrom = oldest.next().end();
            oldest.remove();
        }
        long offset = batch.start() + buffer.position();
        int end = (int) (batch.end() - batch.start());
        int length = end - buffer.position() - JournalRecord.HEADER_BYTES;
        Arrays.fill(buffer.array(), buffer.position(), end, (byte) 0);
        new JournalRecord(offset, batch.start(), batch.neededFrom(), 0, host, 0, length, 0, EntryId.NONE)
                .write(buffer, id);
        buffer.position((int) (summaryOffset(offset) - batch.start()));
        new JournalSummary(recentFrom, List.copyOf(recent.values())).write(buffer, batch, id);
        buffer.position(end);
    }

    synchronized void markSynced(Batch batch) throws IOException {
        JournalRecord.synced(batch.end(), batch.neededFrom()).write(buffer.clear(), id);
        writeBuffer(batch.end());
    }

    private void writeBuffer(long offset) throws IOException {
        if (isClosed) {
            throw new ClosedChannelException();
        }
        int position = (int) (offset % size);
        int length = buffer.position();
        int beforeWrap = Math.min(length, size - position);
        file.write(position, buffer.slice(0, beforeWrap));
        if (beforeWrap < length) {
            file.write(0, buffer.slice(beforeWrap, length - beforeWrap));
        }
    }

    /** Waits for a write that is under way. Afterwards the file no longer changes, so it can be replayed. */
    synchronized void close() throws IOException {
        if (!isClosed) {
            isClosed = true;
            file.close();
        }
    }
}
