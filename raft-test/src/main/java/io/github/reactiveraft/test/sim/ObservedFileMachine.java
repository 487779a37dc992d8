package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.test.replicas.ComparedMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The same for a state machine with files. It also releases what the end of a real process would release. */
final class ObservedFileMachine<C, Q, R> extends ObservedBlockingMachine<C, Q, R> implements FileStateMachine<C, Q, R> {

    private final FileStateMachine<C, Q, R> store;
    private final ComparedMachine<C, Q, R> compared;
    private final Consumer<Throwable> failures;
    private final @Nullable PackedCheckpoints packed;
    private @Nullable QueryView<Q, R> view;
    private boolean isOpen;

    ObservedFileMachine(
            FileStateMachine<C, Q, R> store,
            ComparedMachine<C, Q, R> compared,
            CodeTimer code,
            Listener<C> listener,
            Consumer<Throwable> failures) {
        super(compared, code, listener, failures);
        this.store = store;
        this.compared = compared;
        this.failures = failures;
        CheckpointCodec codec = store.checkpointCodec();
        this.packed = CheckpointCodec.archive().getClass().isInstance(codec) ? null : new PackedCheckpoints(codec);
    }

    @Override
    public void open(Path directory) throws IOException {
        if (packed != null) {
            packed.unpack(directory);
        }
        store.open(directory);
        isOpen = true;
        compared.onOpened();
    }

    /** An exception here would cost the node a snapshot and nothing else, so that nobody might ever see it. */
    @Override
    public void checkpoint(Path directory) throws IOException {
        code.onSnapshotWork();
        try {
            if (packed == null) {
                store.checkpoint(directory);
            } else {
                packed.pack(store, directory);
            }
        } catch (IOException | RuntimeException | Error thrown) {
            failures.accept(new IllegalStateException("The state machine failed in its checkpoint: " + thrown, thrown));
            throw thrown;
        }
    }

    @Override
    public void verify(Path checkpoint, List<String> newFiles) throws IOException {
        if (packed == null) {
            store.verify(checkpoint, newFiles);
        }
    }

    @Override
    public boolean takeWishForCheckpoint() {
        return store.takeWishForCheckpoint();
    }

    /** Does nothing if checkpoints are packed: they have no removed data, and the store's threads are not simulated. */
    @Override
    public Mono<Void> eraseRemoved() {
        return packed == null ? store.eraseRemoved() : Mono.empty();
    }

    @Override
    public boolean isImmutable(String fileName) {
        return packed == null && store.isImmutable(fileName);
    }

    @Override
    public CheckpointCodec checkpointCodec() {
        return packed == null ? CheckpointCodec.archive() : packed;
    }

    @Override
    public Optional<QueryView<Q, R>> openView() {
        view = super.openView().orElse(null);
        return Optional.ofNullable(view).map(opened -> new QueryView<Q, R>() {
            @Override
            public R query(Q query) {
                return opened.query(query);
            }

            @Override
            public void close() {
                closeView();
            }
        });
    }

    private void closeView() {
        QueryView<Q, R> closing = view;
        view = null;
        if (closing != null) {
            closing.close();
        }
    }

    /** Closes what the node has left open. */
    void release() {
        closeView();
        close();
    }

    /** A node only logs an exception, but it fails the run. */
    @Override
    public void close() {
        if (isOpen) {
            isOpen = false;
            compared.onClosed();
            try {
                store.close();
            } catch (IOException | RuntimeException thrown) {
                failures.accept(
                        new IllegalStateException("The state machine failed to close its store: " + thrown, thrown));
            }
        }
    }
}
