package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.SystemDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices that files of an open directory were deleted or replaced, which causes no error when they are written. */
final class DeletedFilesCheck {

    private static final Logger LOG = LoggerFactory.getLogger(DeletedFilesCheck.class);

    private final Disk disk;
    private @Nullable Object lockKey;

    DeletedFilesCheck(Disk disk) {
        this.disk = disk;
    }

    /** False for a simulated disk. */
    boolean isWatched() {
        return disk instanceof SystemDisk;
    }

    /** The directory was just locked. */
    void locked() throws IOException {
        lockKey = lockKey();
    }

    /** Whether the directory is still at its path: false if it was moved away, or replaced by a copy. */
    boolean isInPlace() throws IOException {
        try {
            return Objects.equals(lockKey, lockKey());
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    /** Throws if the next start would not find this log. */
    void requireFiles(OpenLog open) {
        try {
            for (String name : open.neededFiles()) {
                Files.readAttributes(Path.of(disk.locate(name)), BasicFileAttributes.class);
            }
            if (!isInPlace()) {
                throw new NoSuchFileException(disk.locate(FileLogStorage.LOCK));
            }
        } catch (NoSuchFileException gone) {
            throw new StorageException(
                    Reason.IO,
                    gone.getFile()
                            + " was deleted, moved or replaced while the node ran, so a restart would lose what it acknowledges. Put the directory back if it was moved. Otherwise re-add the member with an empty one, or restore a backup if it was the only member",
                    gone);
        } catch (IOException unknown) {
            LOG.debug("The files in {} cannot be checked now", disk.locate(""), unknown);
        }
    }

    /** What tells the lock file from a copy of it; null if the system has no such thing. */
    private @Nullable Object lockKey() throws IOException {
        return isWatched()
                ? Files.readAttributes(Path.of(disk.locate(FileLogStorage.LOCK)), BasicFileAttributes.class)
                        .fileKey()
                : null;
    }
}
