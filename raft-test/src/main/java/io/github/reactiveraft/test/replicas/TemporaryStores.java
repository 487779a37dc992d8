package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.StateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Opens the stores of state machines without a node, in a directory that is made at first use and deleted on close. */
public final class TemporaryStores implements AutoCloseable {

    private final @Nullable Path parent;
    private final List<FileStateMachine<?, ?, ?>> open = new ArrayList<>();
    private @Nullable Path root;
    private int directoryCount;

    /** Uses this parent directory, or the system's temporary directory if it is null. */
    public TemporaryStores(@Nullable Path parent) {
        this.parent = parent;
    }

    /** Makes an empty directory. */
    public Path newDirectory() {
        try {
            if (root == null) {
                String prefix = "raft-test-";
                root = parent == null ? Files.createTempDirectory(prefix) : Files.createTempDirectory(parent, prefix);
            }
            return Files.createDirectory(root.resolve(Integer.toString(++directoryCount)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Prepares a state machine of any kind as its node would at the first start. */
    public <C, Q, R> StateMachine<C, Q, R> cleared(StateMachine<C, Q, R> machine) {
        if (machine instanceof FileStateMachine<C, Q, R> store) {
            open(store, newDirectory());
        } else if (machine instanceof BlockingStateMachine<C, Q, R> blocking) {
            blocking.clear();
        }
        return machine;
    }

    /** Opens a store, and closes it first if it is open. */
    @SuppressWarnings("ReferenceEquality")
    public void open(FileStateMachine<?, ?, ?> store, Path directory) {
        try {
            if (open.removeIf(other -> other == store)) {
                store.close();
            }
            store.open(directory);
            open.add(store);
        } catch (IOException e) {
            throw new UncheckedIOException("The store could not be opened: " + e, e);
        }
    }

    /** Takes a checkpoint into a new directory. */
    public Path checkpoint(FileStateMachine<?, ?, ?> store) {
        Path directory = newDirectory();
        try {
            store.checkpoint(directory);
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException("checkpoint() failed: " + e, e);
        }
    }

    /** Closes the stores and deletes all directories. This object can be used again afterwards. */
    @Override
    public void close() {
        try {
            while (!open.isEmpty()) {
                open.remove(0).close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("close() failed: " + e, e);
        } finally {
            if (root != null) {
                delete(root);
                root = null;
            }
        }
    }

    private static void delete(Path directory) {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
