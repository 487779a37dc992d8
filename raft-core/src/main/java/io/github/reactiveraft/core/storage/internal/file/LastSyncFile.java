package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a {@link LastSync} in a file of its own, so that the damage which takes the end of a log or a journal does not
 * take the proof of it too. The file is open only while it is written, because a host has thousands of them. One call
 * at a time.
 */
public final class LastSyncFile {

    private static final Logger LOG = LoggerFactory.getLogger(LastSyncFile.class);

    private static final int PAGE_BYTES = 4096;

    private final Disk disk;
    private final String name;
    private boolean isNameDurable;

    /** Whether the file is from an earlier start. Only a write of a whole page can replace a bad sector in it. */
    private boolean isOld;

    private boolean hasWarned;
    private LastSync durable = LastSync.NONE;

    /** @param isNameDurable whether the file exists, and its directory was synced since it was created */
    public LastSyncFile(Disk disk, String name, boolean isNameDurable) {
        this.disk = disk;
        this.name = name;
        this.isNameDurable = isNameDurable;
        this.isOld = isNameDurable;
    }

    /** Stores a sync that has completed. If there is no room for that, the former record stays, and is still true. */
    public void store(LastSync sync) throws IOException {
        boolean hasMoved = !sync.isAtSamePlace(durable);
        if (sync.position() == 0 || (!hasMoved && sync.closedWith().equals(EntryId.NONE))) {
            return;
        }
        try (DiskFile file = disk.open(name, true)) {
            file.write(
                    0,
                    isOld ? ByteBuffer.allocate(PAGE_BYTES).put(sync.encode()).clear() : sync.encode());
            // The close of an idle log is not synced. If that record is lost, damage only seems to have cost more.
            if (hasMoved) {
                file.force();
            }
            if (!isNameDurable) {
                disk.forceDirectory("");
            }
            isNameDurable = true;
            isOld = false;
            hasWarned = false;
            durable = sync;
        } catch (DiskFullException | NoSuchFileException noRoomOrMoved) {
            if (!hasWarned) {
                LOG.warn(
                        "Cannot write {} for now, so damage to the latest entries could pass for a torn write: {}",
                        disk.locate(name),
                        noRoomOrMoved.toString());
            }
            hasWarned = true;
        }
    }
}
