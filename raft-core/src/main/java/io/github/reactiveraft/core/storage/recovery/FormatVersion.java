package io.github.reactiveraft.core.storage.recovery;

import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.file.IdentityFile;
import java.io.IOException;
import java.util.List;

/**
 * The format version of an open directory. It stays 1 until the members change, so that the first release can still
 * open the directory.
 */
final class FormatVersion {

    private final Disk disk;
    private IdentityFile identity;

    FormatVersion(Disk disk, IdentityFile identity) {
        this.disk = disk;
        this.identity = identity;
    }

    /** Raises the version, durably, if these writes are the first that need it. Call before any of them is written. */
    void prepare(List<LogWrite> writes) throws IOException {
        if (identity.isChanged() || !changeMembers(writes)) {
            return;
        }
        IdentityFile changed = identity.changed();
        changed.create(disk);
        disk.forceDirectory("");
        identity = changed;
    }

    private static boolean changeMembers(List<LogWrite> writes) {
        for (LogWrite write : writes) {
            if (changesMembers(write)) {
                return true;
            }
        }
        return false;
    }

    private static boolean changesMembers(LogWrite write) {
        SnapshotAdoption adoption = write.adoption();
        return write.entries().hasMembership()
                || (adoption != null && !adoption.snapshot().membership().isPlain());
    }
}
