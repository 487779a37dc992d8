package io.github.reactiveraft.api;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A state machine whose store lives in files, and whose snapshots are sets of files. Snapshots are incremental: each
 * adds only the files that are new. A starting node opens the last snapshot instead of reading all of it.
 *
 * <p>The node owns the store's directory, and recreates it from the last snapshot at every start. So the store needs no
 * write-ahead log and no syncs. The methods are called on the thread that applies commands, between two batches, unless
 * they say otherwise.
 *
 * <p>A store that finds its files damaged throws a {@link io.github.reactiveraft.api.spi.StorageException} with the
 * reason {@code CORRUPT}, also from a query or a checkpoint. The node then stops. Its next start checks all files, and
 * fetches a snapshot from the leader if it has to.
 *
 * @param <C> commands, which change the state
 * @param <Q> queries, which only read it
 * @param <R> results of commands, answers to queries, and change events
 */
public interface FileStateMachine<C, Q, R> extends BlockingStateMachine<C, Q, R> {

    /**
     * Opens the store in the given directory. This must replace the whole state, including any that is kept in fields.
     * The node calls it at its start, and again after {@link #close} for each snapshot that it restores. An exception
     * stops the node; {@link #close} is not called in that case.
     *
     * @param directory empty for the state of a new cluster, or with the files of a {@link #checkpoint} of any member
     */
    void open(Path directory) throws IOException;

    /**
     * Puts files with the present state into a directory: hard links to the {@link #isImmutable immutable} files, and
     * copies of the others. None of them may change afterwards. Commands wait meanwhile. An exception fails this
     * snapshot, not the node.
     *
     * @param directory an empty directory on the store's file system. Put at most 65,536 files into it, and no
     *     subdirectories. A file name may have up to 255 ASCII letters, digits and characters of {@code ._-+=}
     */
    void checkpoint(Path directory) throws IOException;

    /**
     * Checks a checkpoint by the store's own checksums before it becomes a snapshot, which other members will trust.
     * Called on a thread of its own, while commands go on. It must not change the files. By default it does nothing.
     *
     * @param newFiles the names of the files that were not part of an earlier snapshot
     */
    default void verify(Path checkpoint, List<String> newFiles) throws IOException {}

    /**
     * Returns whether the state machine wants the node to take a snapshot now, and clears that request. Return true
     * once after expensive work that a restart should not repeat, such as building an index. This method is called on
     * any thread after commands were applied, and must not block.
     */
    default boolean takeWishForCheckpoint() {
        return false;
    }

    /**
     * Returns whether a file is immutable: the store may delete it but never modifies it, and detects damage when it
     * reads it. A starting node hard-links immutable files without reading them, and copies and checks all others. The
     * default returns false. This method is called on any thread, and must not block.
     */
    default boolean isImmutable(String fileName) {
        return false;
    }

    /**
     * Closes the store, whose directory is then deleted. No view is open, but a batch may be unfinished if a command
     * has thrown. An exception is logged.
     */
    void close() throws IOException;

    /**
     * Returns the codec that converts between checkpoints and streams, for example for backups. Override it if members
     * may also run a state machine that writes its snapshots as streams, such as an earlier release of this one. The
     * node calls this once, when it starts.
     */
    default CheckpointCodec checkpointCodec() {
        return CheckpointCodec.archive();
    }

    /** Never called by a node, which opens an empty directory instead. */
    @Override
    default void clear() {
        throw wrappedWrongly();
    }

    /**
     * Never called by a node, which takes a {@link #checkpoint} instead.
     *
     * @return a stream that no node subscribes to
     */
    @Override
    default Publisher<ByteBuffer> snapshot() {
        return Flux.error(wrappedWrongly());
    }

    /** Never called by a node, which calls {@link #open} instead. */
    @Override
    default Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Mono.error(wrappedWrongly());
    }

    private UnsupportedOperationException wrappedWrongly() {
        return new UnsupportedOperationException(
                getClass().getName() + " is a FileStateMachine, so a class that wraps it must be one too");
    }
}
