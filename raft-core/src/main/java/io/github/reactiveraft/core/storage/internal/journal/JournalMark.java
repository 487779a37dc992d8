package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.ChecksummedBlock;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The file which says that a directory may lack acknowledged entries, and which journal has them. It is durable before
 * the log first uses the journal, and is deleted only when the segments have everything.
 */
public record JournalMark(long journalId, int journalBytes, long log) {

    public static final String NAME = "needs-journal";

    private static final long MAGIC = 0x314E_524A_4641_5246L;
    private static final int BODY_BYTES = 20;

    /**
     * Tells the records of one start of one directory from all others. Within a start, no frame is ever overwritten.
     */
    public static long logOf(Incarnation start) {
        return 31 * start.drawn() + start.start();
    }

    static JournalMark read(Disk disk) throws IOException {
        ByteBuffer block = AtomicFile.read(disk, NAME, ChecksummedBlock.OVERHEAD + BODY_BYTES);
        ByteBuffer body = ChecksummedBlock.body(block, MAGIC, disk.locate(NAME), 0);
        if (body.remaining() < BODY_BYTES) {
            throw StorageErrors.corrupt(disk.locate(NAME), 0, "it is too short, though its checksum matches");
        }
        return new JournalMark(body.getLong(), body.getInt(), body.getLong());
    }

    /** Deletes the file durably, if it exists. That works on a full disk too. */
    public static void delete(Disk disk) throws IOException {
        if (AtomicFile.deleteIfExists(disk, NAME)) {
            disk.forceDirectory("");
        }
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
