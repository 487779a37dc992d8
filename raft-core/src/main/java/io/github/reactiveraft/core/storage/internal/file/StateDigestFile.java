package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a {@link StoredDigest}. Like the {@link LastSync}, it names the start that has written it, so it is void after
 * any start that has not written it again. The file is open only while it is used. One call at a time.
 */
public final class StateDigestFile {

    public static final String NAME = "state-digest";

    private static final Logger LOG = LoggerFactory.getLogger(StateDigestFile.class);
    private static final long MAGIC = 0x3147_4944_4641_5246L;
    private static final int BODY_BYTES = 49;

    private final Disk disk;
    private final long writer;
    private volatile @Nullable StoredDigest stored;
    private boolean hasWarned;

    /** @param writer stands for the present start */
    public StateDigestFile(Disk disk, long writer) {
        this.disk = disk;
        this.writer = writer;
    }

    /**
     * Takes over the digest of the former start. Call it before the present start is durable: the file then counts for
     * both. Any other file is deleted, because a bad sector in it would fail every write. The file loses its
     * {@link StoredDigest#appliedLimit}, because this run may apply more; {@link #stored} still has it.
     */
    public void takeOver(long formerWriter) throws IOException {
        StoredDigest found = read(formerWriter);
        if (found == null) {
            AtomicFile.deleteIfExists(disk, NAME);
        } else {
            write(found.withMarks(found.isUnchecked(), 0), formerWriter);
            stored = found;
        }
    }

    private @Nullable StoredDigest read(long formerWriter) {
        try {
            ByteBuffer block = AtomicFile.read(disk, NAME, ChecksummedBlock.OVERHEAD + BODY_BYTES);
            ByteBuffer body = ChecksummedBlock.body(block, MAGIC, disk.locate(NAME), 0);
            List<Long> writers = List.of(body.getLong(), body.getLong());
            EntryId entry = new EntryId(body.getLong(), body.getLong());
            StoredDigest found = new StoredDigest(entry, body.getLong(), body.get() != 0, body.getLong());
            return writers.contains(formerWriter) ? found : null;
        } catch (IOException | StorageException | BufferUnderflowException | IllegalArgumentException lost) {
            LOG.info("{} is incomplete or unreadable, so this start does not check its replay", disk.locate(NAME));
            return null;
        }
    }

    /** The stored digest, if there is one; from any thread. */
    public Optional<StoredDigest> stored() {
        return Optional.ofNullable(stored);
    }

    /** Stores a digest. If that fails, the file has the former digest, which is still true, or none. */
    public void store(StoredDigest digest) {
        write(digest, writer);
    }

    private void write(StoredDigest digest, long formerWriter) {
        stored = digest;
        ByteBuffer body = ChecksummedBlock.start(BODY_BYTES).putLong(writer).putLong(formerWriter);
        body.putLong(digest.entry().term()).putLong(digest.entry().index()).putLong(digest.value());
        body.put((byte) (digest.isUnchecked() ? 1 : 0)).putLong(digest.appliedLimit());
        try (DiskFile file = disk.open(NAME, true)) {
            file.write(0, ChecksummedBlock.finish(body, MAGIC));
            hasWarned = false;
        } catch (IOException failure) {
            if (!hasWarned) {
                LOG.warn(
                        "Cannot write {} for now, so a restart may not check its replay: {}",
                        disk.locate(NAME),
                        failure.toString());
            }
            hasWarned = true;
        }
    }

    /** Deletes the file durably. That works on a full disk too. */
    public void delete() throws IOException {
        if (stored != null) {
            AtomicFile.deleteIfExists(disk, NAME);
            disk.forceDirectory("");
            stored = null;
        }
    }
}
