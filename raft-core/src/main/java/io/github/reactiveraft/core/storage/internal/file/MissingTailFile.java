package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;

/**
 * The file {@code doubt}, which records that damage removed entries from the log: a {@link ChecksummedBlock} of term
 * and index (i64 each) of the last entry that may have been acknowledged. The start that finds the damage writes it,
 * because the evidence may disappear later. It is deleted when the log reaches that entry again. If the file itself is
 * damaged, the log may have had any entry up to the current term.
 */
public final class MissingTailFile {

    public static final String NAME = "doubt";

    private static final long MAGIC = 0x3154_4244_4641_5246L;
    private static final int BODY_BYTES = 16;

    private MissingTailFile() {}

    /** The recorded entry, {@link EntryId#NONE} if there is no such file. */
    public static EntryId read(Disk disk, List<String> names, long term) throws IOException {
        if (!names.contains(NAME)) {
            return EntryId.NONE;
        }
        String path = disk.locate(NAME);
        try {
            ByteBuffer body = ChecksummedBlock.body(
                    AtomicFile.read(disk, NAME, ChecksummedBlock.OVERHEAD + BODY_BYTES), MAGIC, path, 0);
            return new EntryId(body.getLong(), body.getLong());
        } catch (StorageException damaged) {
            if (damaged.reason() != Reason.CORRUPT) {
                throw damaged;
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            // The checksum matches by accident: treat the file as damaged.
        }
        return endOfTerm(term);
    }

    /** An entry that is later than any that a log can have in this term. */
    public static EntryId endOfTerm(long term) {
        return term == 0 ? EntryId.NONE : new EntryId(term, Long.MAX_VALUE);
    }

    /** The latest of these entries; {@link EntryId#NONE} if the log or its snapshot reaches as far. */
    public static EntryId latestMissing(List<EntryId> candidates, EntryId lastEntry, EntryId snapshot) {
        EntryId latest = Collections.max(candidates);
        return latest.compareTo(lastEntry) <= 0 || latest.compareTo(snapshot) <= 0 ? EntryId.NONE : latest;
    }

    /** Deletes the file, if it exists, and makes that durable. */
    public static void delete(Disk disk) throws IOException {
        if (AtomicFile.deleteIfExists(disk, NAME)) {
            disk.forceDirectory("");
        }
    }

    public static void write(Disk disk, EntryId lastKnown) throws IOException {
        ByteBuffer buffer = ChecksummedBlock.start(BODY_BYTES);
        buffer.putLong(lastKnown.term()).putLong(lastKnown.index());
        ByteBuffer block = ChecksummedBlock.finish(buffer, MAGIC);
        AtomicFile.create(disk, NAME, block, block.limit());
        disk.forceDirectory("");
    }
}
