package io.github.reactiveraft.core.storage.internal.snapshot;

import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

/**
 * Writes another version of an adopted snapshot. It has the same length, so an offer to a peer stays valid. A peer that
 * gets parts of both versions notices that by the checksums, and begins again.
 *
 * @param isAdopted whether the original is still in its place
 */
record SnapshotRewriter(Disk disk, SnapshotFile original, StagedSnapshotWriter copy, BooleanSupplier isAdopted)
        implements SnapshotWriter {

    @Override
    public void write(ByteBuffer chunk) {
        copy.write(chunk);
    }

    @Override
    public void finish() {
        copy.finish();
        if (!isAdopted.getAsBoolean() || copy.file().size() != original.byteCount()) {
            copy.discard();
            throw new StorageException(
                    StorageException.Reason.IO,
                    disk.locate(original.name()) + " is gone, or has another length than its new version",
                    null);
        }
        try {
            copy.file().adopt();
            disk.forceDirectory("");
        } catch (IOException e) {
            throw copy.file().abandoned(e);
        }
    }

    @Override
    public void discard() {
        copy.discard();
    }
}
