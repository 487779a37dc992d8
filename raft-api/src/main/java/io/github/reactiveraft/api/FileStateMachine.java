package io.github.reactiveraft.api;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A state machine whose store lives in files, and whose snapshots are sets of files. A snapshot costs only the files
 * that are new, and a start opens the last one instead of reading it.
 *
 * <p>The node owns the store's directory, and makes it anew from the last snapshot at every start. So the store needs
 * no write-ahead log and no syncs. The methods are called on the state thread, between two batches.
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
     * Opens the store, which replaces the whole state, also what is kept in fields. The node calls it at its start, and
     * again after {@link #close} for each snapshot that it restores. An exception stops the node; {@link #close} does
     * not follow it.
     *
     * @param directory empty for the state of a new cluster, or with the files of a {@link #checkpoint} of any member
     */
    void open(Path directory) throws IOException;

    /**
     * Puts files with the present state into a directory: hard links to the {@link #isImmutable immutable} files, and
     * copies of the others. None of them may change afterwards. Commands wait meanwhile. An exception fails this
     * snapshot, not the node.
     *
     * @param directory empty, and on the store's file system. It takes up to 65,536 files and no subdirectories. A name
     *     has up to 255 ASCII letters, digits and characters of {@code ._-+=}
     */
    void checkpoint(Path directory) throws IOException;

    /**
     * Checks a checkpoint by the store's own checksums before it becomes a snapshot, which other members will trust.
     * Called on a thread of its own, while commands go on. It must not change the files. By default it does nothing.
     *
     * @param newFiles the names of those that no earlier snapshot had
     */
    default void verify(Path checkpoint, List<String> newFiles) throws IOException {}

    /**
     * Returns true once after work that a start should not repeat, such as building an index. The node then takes a
     * snapshot. Called on any thread after commands were applied; must not block.
     */
    default boolean takeWishForCheckpoint() {
        return false;
    }

    /**
     * Whether the store never changes the file of this name, though it may delete it, and notices damage when it reads
     * it. A start links such a file without reading it. It copies and checks all others, which is the default. Called
     * on any thread; must not block.
     */
    default boolean isImmutable(String fileName) {
        return false;
    }

    /**
     * Closes the store, whose directory is then deleted. No view is open, but a batch may be if a command has thrown.
     * An exception is logged.
     */
    void close() throws IOException;

    /**
     * Converts between checkpoints and streams, as for backups. Override it if members may also run a state machine
     * that writes its snapshots as streams, such as an earlier release of this one. Asked once, at the start.
     */
    default CheckpointCodec checkpointCodec() {
        return CheckpointCodec.archive();
    }

    /** Never called by a node, which opens an empty directory instead. */
    @Override
    default void clear() {
        throw wrappedWrongly();
    }

    /** Never called by a node, which takes a {@link #checkpoint} instead. */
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
