package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Writes batches of records into a file of a fixed length, which it uses as a ring. Its methods block. */
final class JournalFile {

    static final Pattern NAME = Pattern.compile("journal-([0-9a-f]{16})(\\.tmp)?");

    private static final byte[] PADDING = new byte[JournalRecord.HEADER_BYTES];

    private final long id;
    private final int size;
    private final DiskFile file;
    private final ByteBuffer buffer;

    private boolean isClosed;

    /** What one log wants to have synced. */
    record Write(long log, EncodedFrames frames, Consumer<Boolean> onEnd) {}

    /** The writes of one sync; see {@link JournalRecord} for the offsets. */
    record Batch(long start, long end, long neededFrom, List<Write> writes) {}

    /** Creates the file durably. It begins with a record, so that a file of zeros counts as damaged. */
    JournalFile(Disk disk, long id, int size) throws IOException {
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
            new JournalRecord(
                            batch.start() + buffer.position(),
                            batch.start(),
                            batch.neededFrom(),
                            write.log(),
                            frames.segment(),
                            Math.toIntExact(frames.position()),
                            frames.length(),
                            JournalRecord.checksumOf(frames.bytes().duplicate()))
                    .write(buffer, id)
                    .put(frames.bytes().duplicate())
                    .put(PADDING, 0, Math.floorMod(-frames.length(), PADDING.length));
        }
        writeBuffer(batch.start());
        file.force();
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
