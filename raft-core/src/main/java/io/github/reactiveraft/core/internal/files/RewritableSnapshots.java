package io.github.reactiveraft.core.internal.files;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.SnapshotStorage;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import java.util.List;

/** A storage that can change some bytes of its adopted snapshots. */
public interface RewritableSnapshots extends SnapshotStorage {

    /** The adopted snapshots, the newest first. */
    List<EntryId> adopted();

    /**
     * Starts another version of an adopted snapshot, which the caller keeps open meanwhile; discards an earlier one
     * that is not finished. The writer takes as many bytes as the snapshot has, or as its sessions have if it consists
     * of files. Its {@link SnapshotWriter#finish} replaces the snapshot, atomically and durably.
     */
    SnapshotWriter rewrite(EntryId lastIncluded);
}
