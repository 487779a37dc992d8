package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a sync of a log or a journal has ended. Whatever is invalid or missing before that position is damage, and no
 * torn write. Later syncs may have followed, so it is only a lower bound, unless the log was closed.
 *
 * @param writer the start of a log, or the id of a journal. A release that does not know this record may change the
 *     log, so it says nothing about any other start
 * @param formerWriter the start before that, while the new one may not be durable yet; otherwise the same
 * @param segment the number of the log's segment; 0 for a journal
 * @param position in that segment, or the offset in the journal; 0 if nothing is proven
 * @param closedWith the last entry if the log was closed here, otherwise {@link EntryId#NONE}
 */
public record LastSync(long writer, long formerWriter, long segment, long position, EntryId closedWith) {

    public static final String NAME = "last-sync";
    public static final LastSync NONE = of(0, 0, 0);

    private static final Logger LOG = LoggerFactory.getLogger(LastSync.class);
    private static final long MAGIC = 0x314E_5953_4641_5246L;
    private static final int BODY_BYTES = 48;

    public static LastSync of(long writer, long segment, long position) {
        return new LastSync(writer, writer, segment, position, EntryId.NONE);
    }

    /** Returns {@link #NONE} if the file is missing, damaged or unreadable, or if it is that of another writer. */
    public static LastSync read(Disk disk, String name, long writer) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(ChecksummedBlock.OVERHEAD + BODY_BYTES);
        try (DiskFile file = TolerantFile.open(disk, name)) {
            try {
                file.read(0, block);
            } catch (IOException badSector) {
                LOG.warn("The disk cannot read {}, so it proves nothing: check the device", disk.locate(name));
                return NONE;
            }
            ByteBuffer body = ChecksummedBlock.body(block.flip(), MAGIC, disk.locate(name), 0);
            LastSync found = new LastSync(
                    body.getLong(),
                    body.getLong(),
                    body.getLong(),
                    body.getLong(),
                    new EntryId(body.getLong(), body.getLong()));
            return found.writer == writer || found.formerWriter == writer ? found : NONE;
        } catch (NoSuchFileException | StorageException | BufferUnderflowException | IllegalArgumentException none) {
            // Without a valid record, the log and the journal are judged by their own content.
            return NONE;
        }
    }

    /** The bytes for the file's start. They lie in one sector, so a power cut leaves the old or the new record. */
    ByteBuffer encode() {
        ByteBuffer body = ChecksummedBlock.start(BODY_BYTES);
        body.putLong(writer).putLong(formerWriter).putLong(segment).putLong(position);
        body.putLong(closedWith.term()).putLong(closedWith.index());
        return ChecksummedBlock.finish(body, MAGIC);
    }

    boolean isAtSamePlace(LastSync other) {
        return segment == other.segment && position == other.position;
    }
}
