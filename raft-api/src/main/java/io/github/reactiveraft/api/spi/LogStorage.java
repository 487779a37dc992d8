package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.StrandedRun;
import java.util.List;
import java.util.Optional;

/**
 * The durable log, term and vote of one consensus group on one node.
 *
 * <p>All methods may block. They are called one at a time on the node's {@code io} thread, and never interrupted. Every
 * failure is a {@link StorageException}. After a failed {@link #write}, only {@link #close} may be called, and the next
 * {@link #open} may or may not find the data of that write. The exception is {@link StorageException.Reason#FULL}: the
 * write has changed nothing and may be repeated.
 */
public interface LogStorage {

    /**
     * Locks the data, reads it, or creates it if there is none. An incomplete write at the end, as a power cut leaves
     * it, is dropped.
     *
     * <p>If other damage has destroyed entries, the log ends before the first lost one, and {@link Recovered#lastKnown}
     * names the last entry that it had, or a later one, at every open until the log reaches that far again. Damage that
     * the other members cannot repair is refused, with file and offset. The opening is counted on disk before this
     * returns, see {@link io.github.reactiveraft.api.model.Incarnation}.
     *
     * @throws StorageException if the data is in use, belongs to another node, was superseded, is damaged beyond repair
     *     or cannot be read
     */
    Recovered open(StorageIdentity identity);

    /**
     * Performs the writes in order and makes them durable: once this returns, all of them survive a power cut. If the
     * power fails before that, only a prefix of the writes may survive, possibly with some entries of the next write. A
     * write never survives without all those before it.
     *
     * @throws StorageException {@link StorageException.Reason#FULL} if there is no room for all of them: nothing was
     *     changed, and the same writes may be repeated; after any other reason, only {@link #close} may follow
     */
    void write(List<LogWrite> writes);

    /**
     * Prepares for later writes, for example by creating the next file, so that they take less time. Called after each
     * write, once that was reported as done. Changes nothing that can be read.
     *
     * @throws StorageException if the disk fails; only {@link #close} may follow. A full disk is not an error here
     */
    default void prepareAhead() {}

    /**
     * Records how far the log is durable, apart from the log itself, so that the next {@link #open} can tell damage to
     * its end from an incomplete write. Called within about a second after each write, and at most once a second,
     * possibly after {@link #close}. The next write waits for it, so it should leave slow work to another thread.
     *
     * @throws StorageException if the disk fails; only {@link #close} may follow. A full disk is not an error here
     */
    default void recordLastSync() {}

    /**
     * Reads entries from an index on, as many as fit into {@code maxBytes} but at least one. An implementation may
     * return fewer than would fit.
     *
     * @throws IllegalArgumentException if the log does not have the index (any more)
     * @throws StorageException if they cannot be read or are damaged
     */
    EntryBatch read(long fromIndex, int maxBytes);

    /**
     * Reads entries that follow a damaged part of the log, like {@link #read}. Any write may delete them; this method
     * then returns an empty batch.
     *
     * @param run one of {@link Recovered#stranded}
     * @param fromIndex an index in that run
     * @throws StorageException if they cannot be read or are damaged
     */
    default EntryBatch readStranded(StrandedRun run, long fromIndex, int maxBytes) {
        return EntryBatch.empty();
    }

    /**
     * Durably marks the data as outdated, because the other members know a newer copy of it: no later {@link #open}
     * succeeds. Without the mark, the next start would get a new incarnation, and the others might accept it.
     *
     * @throws StorageException if it cannot be made durable; only {@link #close} may follow
     */
    void supersede();

    /**
     * Durably records that a leader has replaced the entries that damage had destroyed: the next {@link #open} no
     * longer reports them as lost, unless there is new damage.
     *
     * @throws StorageException if it cannot be made durable; only {@link #close} may follow
     */
    default void settled() {}

    /**
     * Durably records that the state built from this data differs from that of the majority. No later {@link #open}
     * succeeds until an operator has repaired it. By default it does nothing, so a restart serves the wrong state until
     * the next comparison.
     *
     * @throws StorageException if it cannot be made durable; only {@link #close} may follow
     */
    default void markDiverged() {}

    /** The snapshots that belong to this log. */
    SnapshotStorage snapshots();

    /**
     * Where the cluster id is kept. Empty, the default, if this storage cannot keep one: then a cluster with this node
     * gets no id, and one that has an id does not admit this node. A storage that wraps another one passes this on.
     */
    default Optional<ClusterIdentityStorage> clusterIdentity() {
        return Optional.empty();
    }

    /** Releases the lock. Idempotent; never fails. */
    void close();

    /**
     * Frees buffers until they are needed again. It is called when the group has become idle, possibly after
     * {@link #close}.
     */
    default void releaseBuffers() {}
}
