package io.github.reactiveraft.core.backup.internal.file;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.internal.backup.BackupHeader;
import io.github.reactiveraft.core.runtime.internal.history.FirstSnapshotWriter;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.recovery.RestoredDirectory;
import io.github.reactiveraft.core.storage.internal.recovery.RestoredMembership;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Instant;
import java.util.random.RandomGenerator;

/** Fills an empty directory with a {@link FirstSnapshotWriter} that begins with the state of a backup. */
public final class BackupRestorer {

    private final Backup backup;
    private final NodeId node;
    private final Beginning beginning;
    private boolean isPaused;

    /** What the new history does not take from the backup. */
    public record Beginning(ClusterId id, long index, long eraChance, Membership membership) {}

    /** @throws IllegalArgumentException if the new history would not begin after the backup */
    public BackupRestorer(Backup backup, NodeId node, Beginning beginning) {
        if (beginning.index() <= backup.index()) {
            throw new IllegalArgumentException(backup.file() + " is from after the time of this restore, so the new"
                    + " indexes would not be above the old ones: check the clock");
        }
        // The names of a cluster and a group follow the rules for those of nodes.
        NodeId.of(backup.cluster());
        NodeId.of(backup.group());
        this.backup = backup;
        this.node = node;
        this.beginning = beginning;
    }

    /**
     * A restore on one node, which the other members join with empty directories.
     *
     * @throws IllegalArgumentException if the node is not one of the voters, or the clock is behind the backup
     */
    public static BackupRestorer onOneNode(
            Backup backup, NodeId node, Members members, Instant now, RandomGenerator random) {
        long data = random.nextLong(1, Long.MAX_VALUE);
        long index = FirstSnapshotWriter.indexAt(now.toEpochMilli());
        Membership membership = RestoredMembership.of(node, data, members);
        return new BackupRestorer(backup, node, new Beginning(ClusterId.random(random), index, data, membership));
    }

    /** Makes the restored service start paused, and returns this. */
    public BackupRestorer paused() {
        isPaused = true;
        return this;
    }

    /** Reads the backup's file, and returns the identity of the new cluster. Blocks. */
    public ClusterIdentity into(Disk disk, BackupProgress progress) {
        try (InputStream content = Files.newInputStream(backup.file())) {
            return into(disk, content, progress);
        } catch (IOException e) {
            throw BackupFiles.failed("Reading the backup " + backup.file(), e);
        }
    }

    /** The same with the bytes of the backup from a stream, which the caller closes. */
    public ClusterIdentity into(Disk disk, InputStream content, BackupProgress progress) {
        try {
            BackupReader reader = new BackupReader(backup.file(), content);
            ClusterIdentity parent = reader.identity();
            ClusterIdentity identity = ClusterIdentity.restored(beginning.id(), parent == null ? null : parent.id());
            FileOwner owner = new FileOwner(
                    backup.cluster(),
                    backup.group(),
                    node.value(),
                    beginning.membership().dataOf(node));
            RestoredDirectory.create(
                    disk,
                    owner,
                    identity,
                    firstSnapshot(reader.header()),
                    writer -> copy(reader, identity, writer, progress));
            return identity;
        } catch (IOException e) {
            throw BackupFiles.failed("Restoring " + backup.file() + " into " + disk.locate(""), e);
        }
    }

    private SnapshotMeta firstSnapshot(BackupHeader header) {
        long term = Era.of(header.last().term()).next(beginning.eraChance()).firstTerm();
        if (term < 0) {
            throw BackupHeader.damaged(
                    backup.file(), "no term can follow " + header.last().term());
        }
        return new SnapshotMeta(new EntryId(term, beginning.index()), header.timestamp(), beginning.membership());
    }

    private void copy(BackupReader reader, ClusterIdentity identity, SnapshotWriter writer, BackupProgress progress)
            throws IOException {
        if (isPaused) {
            PauseMark state = new PauseMark(backup.file(), writer);
            copy(reader, FirstSnapshotWriter.ofPausedService(identity, writer, state), progress);
            state.requireService();
        } else {
            copy(reader, new FirstSnapshotWriter(identity, writer, true), progress);
        }
    }

    private void copy(BackupReader reader, FirstSnapshotWriter history, BackupProgress progress) throws IOException {
        try {
            Backup read = reader.read(backup.byteCount(), history::write, progress);
            if (!read.checksum().equals(backup.checksum())) {
                throw StorageErrors.identity(backup.file() + " was replaced after it was verified: begin again");
            }
            history.finish();
        } catch (IllegalArgumentException invalid) {
            throw BackupHeader.damaged(backup.file(), "its state is invalid (" + invalid.getMessage() + ")");
        }
    }
}
