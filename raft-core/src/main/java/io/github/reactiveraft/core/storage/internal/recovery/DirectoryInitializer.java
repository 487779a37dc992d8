package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentHeader;
import io.github.reactiveraft.core.storage.internal.log.SegmentReadBuffer;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import java.io.IOException;
import java.util.List;

/**
 * Creates the files of a new directory. Term, vote and an empty log are made durable first, the identity last. Without
 * an identity nothing was ever acknowledged, so the next start begins again. But if there are votes or entries, the
 * identity was lost, and the directory is not taken for a new one.
 */
public final class DirectoryInitializer {

    private final Disk disk;
    private final StorageIdentity identity;
    private final int segmentBytes;

    public DirectoryInitializer(Disk disk, StorageIdentity identity, int segmentBytes) {
        this.disk = disk;
        this.identity = identity;
        this.segmentBytes = segmentBytes;
    }

    public void run(List<String> names) throws IOException {
        requireUntouched(names);
        FileOwner owner = FileOwner.of(identity, identity.newIncarnation());
        HardStateFile.create(disk, owner.incarnation());
        Segment.create(disk, new SegmentHeader(1, 1, 0, segmentBytes, false, owner))
                .close();
        disk.forceDirectory("");
        new IdentityFile(owner, identity.founders()).create(disk);
        disk.forceDirectory("");
    }

    /** Refuses to overwrite the data of an earlier start, unless that was interrupted. */
    private void requireUntouched(List<String> names) throws IOException {
        if (!isUntouched(disk, names)) {
            throw StorageErrors.corrupt(
                    disk.locate(IdentityFile.NAME), 0, "it is missing, though there are votes or entries beside it");
        }
    }

    /** Whether files without an identity come from an interrupted first start. */
    public static boolean isUntouched(Disk disk, List<String> names) throws IOException {
        boolean untouched = !names.contains(HardStateFile.NAME) || HardStateFile.isUntouched(disk);
        for (String name : names) {
            if (Segment.number(name) >= 0) {
                untouched = untouched && isEmpty(disk, name);
            }
            untouched = untouched && SnapshotName.id(name).isEmpty();
        }
        return untouched;
    }

    private static boolean isEmpty(Disk disk, String name) throws IOException {
        try (Segment segment = Segment.open(disk, name, Segment.ownerOf(disk, name))) {
            return segment.damage() == null
                    && segment.header().number() == 1
                    && new SegmentReadBuffer(segment, LogRecovery.SCAN_BYTES).endOfNonZeros(segment.dataStart())
                            == segment.dataStart();
        }
    }
}
