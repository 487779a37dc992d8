package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import java.io.IOException;
import java.util.List;

/**
 * The identity file of an open directory. Its format version is raised only when a write needs that, so that earlier
 * releases can open the directory for as long as possible.
 */
final class OpenIdentityFile {

    private final Disk disk;
    private IdentityFile file;

    OpenIdentityFile(Disk disk, IdentityFile file) {
        this.disk = disk;
        this.file = file;
    }

    IdentityFile file() {
        return file;
    }

    /** Raises the version, durably, if these writes are the first that need it. Call before any of them is written. */
    void prepare(List<LogWrite> writes) throws IOException {
        if (file.version() < IdentityFile.CLUSTER_ID) {
            for (LogWrite write : writes) {
                replace(file.atLeast(versionFor(write)));
            }
        }
    }

    private static int versionFor(LogWrite write) {
        if (write.entries().hasMembership()) {
            return write.entries().clusterIdentities().isEmpty()
                    ? IdentityFile.CHANGED_MEMBERS
                    : IdentityFile.CLUSTER_ID;
        }
        SnapshotAdoption adoption = write.adoption();
        return adoption == null || adoption.snapshot().membership().isPlain()
                ? IdentityFile.PLAIN
                : IdentityFile.CHANGED_MEMBERS;
    }

    /** Replaces the file durably, unless nothing changes. */
    void replace(IdentityFile next) throws IOException {
        if (!next.equals(file)) {
            next.create(disk);
            disk.forceDirectory("");
            file = next;
        }
    }
}
