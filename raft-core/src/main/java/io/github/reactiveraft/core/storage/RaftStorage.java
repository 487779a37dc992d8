package io.github.reactiveraft.core.storage;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.model.LogEntry;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.inspect.DirectoryInspector;
import io.github.reactiveraft.core.storage.internal.inspect.EntryStream;
import io.github.reactiveraft.core.storage.internal.log.SegmentSizes;
import io.github.reactiveraft.core.storage.internal.recovery.FileLogStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import reactor.core.publisher.Flux;

/**
 * The files of one node. Immutable and lazy: files are touched only when a log is opened.
 *
 * <pre>
 * lock                           held while a node has the directory open
 * identity                       the owner: cluster, group, node, incarnation, initial members, cluster id
 * state                          term and vote, known members, how often the directory was opened
 * segment-NUMBER-FIRSTINDEX.log  the log, in append-only segments
 * last-sync                      how far the log was synced, so that damage to its end is noticed
 * state-digest                   the latest digest of the state, with which a start checks its replay
 * snapshot-TERM-INDEX.snap       the state, which replaces the log up to that entry
 * doubt                          where a damaged log had ended, until it is that long again
 * recovery                       that the cluster went on from here alone, see {@link LostMajority}
 * </pre>
 */
public final class RaftStorage {

    private final Disk disk;
    private final StorageSettings settings;

    private RaftStorage(Disk disk, StorageSettings settings) {
        this.disk = Objects.requireNonNull(disk, "disk");
        this.settings = Objects.requireNonNull(settings, "settings");
    }

    /** Storage in a directory, created at the first start. Nothing else may put files there. */
    public static RaftStorage in(Path directory) {
        return on(new SystemDisk(directory));
    }

    /** Storage on another disk, such as a simulated one in tests. */
    public static RaftStorage on(Disk disk) {
        return new RaftStorage(disk, StorageSettings.defaults());
    }

    public RaftStorage with(StorageSettings other) {
        return new RaftStorage(disk, other);
    }

    Disk disk() {
        return disk;
    }

    /** A log in this directory, not open yet. Only one can be open at a time. */
    public LogStorage log() {
        return new FileLogStorage(disk, SegmentSizes.of(settings.segmentBytes(), false));
    }

    /**
     * Like {@link #log}, for one of many groups: segments start at 32 KiB and double, and buffers exist only while it
     * is busy.
     */
    public LogStorage growingLog() {
        return new FileLogStorage(disk, SegmentSizes.of(settings.segmentBytes(), true));
    }

    /**
     * Finds out what a node would find at its next start, and all damage, not only the first. Changes nothing, and need
     * not be told the owner. Reads the log and all snapshots once; memory is a few bytes for every few KiB of log.
     *
     * <p>Blocks. Holds the directory's lock meanwhile, so that no node can start.
     *
     * @throws io.github.reactiveraft.api.spi.StorageException if the directory is in use, cannot be read or holds no
     *     storage; damage is part of the result instead
     */
    public StorageInspection inspect() {
        try (DirectoryInspector inspector = DirectoryInspector.open(disk)) {
            return inspector.inspection();
        } catch (IOException e) {
            throw StorageErrors.unreadable(disk.locate(""), e);
        }
    }

    /**
     * The identity of the cluster that the directory is bound to; empty if it has none yet. Reads one small file, also
     * while a node runs. Blocks.
     *
     * @throws io.github.reactiveraft.api.spi.StorageException if that file is damaged or cannot be read
     */
    public Optional<ClusterIdentity> clusterIdentity() {
        try {
            return disk.list("").contains(IdentityFile.NAME)
                    ? Optional.ofNullable(IdentityFile.read(disk).cluster())
                    : Optional.empty();
        } catch (IOException e) {
            throw StorageErrors.unreadable(disk.locate(""), e);
        }
    }

    /**
     * The valid entries of the log in this range, in order; like {@link #inspect}, without changing a byte. A damaged
     * log emits everything readable, before and after the damage, and then fails, whatever the range: so nobody takes
     * the rest for the whole log. Some of the entries before the damage may have been removed by a later write that is
     * lost.
     *
     * <p>Cold: every subscription reads again, and holds the directory's lock until it ends. Subscribing and requesting
     * block. At most one MiB of entries, or one write if that is larger, is in memory.
     *
     * <p>Fails with a {@link io.github.reactiveraft.api.spi.StorageException} if the directory is in use, cannot be
     * read, is damaged or holds no storage.
     *
     * @param fromIndex from 1; a log that starts after a snapshot begins later
     * @param upToIndex inclusive; {@link Long#MAX_VALUE} for all
     * @throws IllegalArgumentException if {@code fromIndex} is less than 1
     */
    public Flux<LogEntry> entries(long fromIndex, long upToIndex) {
        if (fromIndex < 1) {
            throw new IllegalArgumentException("fromIndex takes 1 and more, but was " + fromIndex);
        }
        return EntryStream.of(disk, fromIndex, upToIndex);
    }

    /**
     * Makes room on a full disk, while no node runs here: checks everything, and deletes the older snapshot and the log
     * that only it needs. Until the next snapshot, the node cannot replace a damaged one by itself. Blocks.
     *
     * @throws io.github.reactiveraft.api.spi.StorageException if the directory is in use or damaged; then nothing was
     *     deleted
     */
    public void compact() {
        try (DirectoryInspector inspector = DirectoryInspector.open(disk)) {
            inspector.compact(disk);
        } catch (IOException e) {
            throw StorageErrors.unreadable(disk.locate(""), e);
        }
    }

    @Override
    public String toString() {
        return "RaftStorage in " + disk.locate("");
    }
}
