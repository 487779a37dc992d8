package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.ChecksummedBlock;
import io.github.reactiveraft.core.storage.internal.file.TolerantFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The file which says that a directory may lack acknowledged entries, and which journal has them. It is durable before
 * the log first uses the journal, and is deleted only when the segments have everything.
 */
public record JournalMark(long journalId, int journalBytes, long log) {

    public static final String NAME = "needs-journal";

    private static final long MAGIC = 0x314E_524A_4641_5246L;
    private static final int BODY_BYTES = 20;

    /** A copy of a directory may have missed so many starts. An unrelated log seems up to billions of starts away. */
    private static final int MAX_MISSED_STARTS = 1_000;

    /**
     * Tells the records of one start of one directory from all others. Within a start, no frame is ever overwritten.
     */
    public static long logOf(Incarnation start) {
        return 31 * start.drawn() + start.start();
    }

    /** Like {@link #logOf}, for the start before this one. */
    public static long logBefore(Incarnation start) {
        return 31 * start.drawn() + start.previous();
    }

    /** Whether a log number belongs to the same data as this copy, but to a start that the copy has missed. */
    static boolean isMissedBy(Incarnation copy, long log) {
        long startsAhead = ((log - 31 * copy.drawn()) >> Integer.SIZE) - (copy.previous() >> Integer.SIZE);
        return log != logOf(copy) && log != logBefore(copy) && startsAhead >= 0 && startsAhead <= MAX_MISSED_STARTS;
    }

    /** Reads the mark of a directory; empty if the file is damaged. */
    static Optional<JournalMark> read(Disk disk) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(ChecksummedBlock.OVERHEAD + BODY_BYTES);
        try (DiskFile file = TolerantFile.open(disk, NAME)) {
            file.read(0, block);
            ByteBuffer body = ChecksummedBlock.body(block.flip(), MAGIC, disk.locate(NAME), 0);
            return body.remaining() < BODY_BYTES
                    ? Optional.empty()
                    : Optional.of(new JournalMark(body.getLong(), body.getInt(), body.getLong()));
        } catch (StorageException refusal) {
            if (refusal.reason() != StorageException.Reason.CORRUPT) {
                throw refusal;
            }
            return Optional.empty();
        }
    }

    /** Deletes the file durably, and returns whether it was found. That works on a full disk too. */
    public static boolean delete(Disk disk) throws IOException {
        boolean wasFound = AtomicFile.deleteIfExists(disk, NAME);
        if (wasFound) {
            disk.forceDirectory("");
        }
        return wasFound;
    }

    public void create(Disk disk) throws IOException {
        ByteBuffer body = ChecksummedBlock.start(BODY_BYTES)
                .putLong(journalId)
                .putInt(journalBytes)
                .putLong(log);
        ByteBuffer block = ChecksummedBlock.finish(body, MAGIC);
        AtomicFile.create(disk, NAME, block, block.limit());
        disk.forceDirectory("");
    }

    String journalName() {
        return JournalFile.nameOf(journalId);
    }
}
