package io.github.reactiveraft.core.runtime.internal.files;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.core.internal.files.FileManifest;
import io.github.reactiveraft.core.internal.files.FileSnapshotReader;
import io.github.reactiveraft.core.internal.files.FileSnapshotWriter;
import io.github.reactiveraft.core.internal.files.ManifestEntry;
import io.github.reactiveraft.core.replicated.Replica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/** Opens and closes a {@link FileStateMachine}, and takes its checkpoints. */
public final class FileStore {

    private static final Logger LOG = LoggerFactory.getLogger(FileStore.class);

    private final FileStateMachine<?, ?, ?> machine;
    private final CheckpointCodec codec;
    private final StoreDirectory directory;
    private final CheckpointStager stager;
    private final Scheduler stateScheduler;
    private final FileThread state;
    private final Path live;
    private final AtomicBoolean isConverted = new AtomicBoolean();
    private final AtomicLong openCount = new AtomicLong();

    // On the state thread only.
    private boolean isOpen;
    private boolean hasEnded;

    /** A state that waits in a directory, which is deleted when it was read. */
    private record Checkpoint(Path files, Flux<ByteBuffer> sessions) {}

    FileStore(FileStateMachine<?, ?, ?> machine, CheckpointCodec codec, StoreDirectory directory, Scheduler state) {
        this.machine = machine;
        this.codec = codec;
        this.directory = directory;
        this.stager = new CheckpointStager(directory, machine);
        this.stateScheduler = state;
        this.state = new FileThread(state);
        this.live = directory.root().resolve("live");
    }

    /** Closes the store, and opens it on the files with which an empty directory is filled. */
    Mono<Void> replace(Mono<Void> fill) {
        return state.run(live, () -> {
                    openCount.incrementAndGet();
                    closeMachine();
                })
                .then(directory.delete(live))
                .then(directory.create(live))
                .then(fill)
                .then(state.run(live, () -> {
                    if (!hasEnded) {
                        machine.open(live);
                        isOpen = true;
                    }
                }));
    }

    /** Replaces the state by that of a snapshot of files. */
    public Mono<Void> restore(FileSnapshotReader snapshot) {
        isConverted.set(false);
        return replace(directory
                .extract(snapshot, live, machine::isImmutable)
                .then(stager.remember(live, snapshot.manifest())));
    }

    /**
     * Replaces the state by that of a stream. The codec is called off the thread of the chunks, so it may wait for
     * them.
     */
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        isConverted.set(true);
        LOG.info("Converting a snapshot into the files of {}, which reads the whole state", live);
        return replace(directory
                .thread()
                .call(live, () -> codec.toFiles(chunks, live))
                .flatMap(written -> UserCodeGuard.from(written).then())
                .onErrorMap(UncheckedIOException.class, failure -> FileThread.failure(live, failure)));
    }

    /**
     * Whether each start would repeat long work until there is another snapshot. It is true once for such work.
     *
     * @param keepsFiles whether that snapshot would be one of files
     */
    public boolean takeWishForCheckpoint(boolean keepsFiles) {
        boolean isWished = machine.takeWishForCheckpoint();
        return (keepsFiles && isConverted.getAndSet(false)) || isWished;
    }

    /**
     * Takes a checkpoint before any later change, and returns what stages it; the caller must subscribe to that.
     *
     * @param create is called on the io thread
     */
    public Mono<Void> stageFiles(Replica<?, ?> replica, Function<FileManifest, FileSnapshotWriter> create) {
        return withCheckpoint(replica, taken -> stager.stage(taken.files(), taken.sessions(), create));
    }

    /** Like {@link #stageFiles}, for a snapshot that is a stream. */
    public <T> Mono<T> stageStream(Replica<?, ?> replica, Function<Flux<ByteBuffer>, Mono<T>> write) {
        return withCheckpoint(
                replica,
                taken -> write.apply(
                        directory.thread().read(() -> taken.sessions().concatWith(codec.toStream(taken.files())))));
    }

    private <T> Mono<T> withCheckpoint(Replica<?, ?> replica, Function<Checkpoint, Mono<T>> use) {
        Path target = directory.next("checkpoint");
        Sinks.One<Checkpoint> taken = Sinks.one();
        stateScheduler.schedule(() -> {
            try {
                taken.emitValue(checkpoint(replica, target), FAIL_FAST);
            } catch (IOException | UncheckedIOException e) {
                taken.emitError(FileThread.failure(target, e), FAIL_FAST);
            } catch (Throwable thrown) {
                taken.emitError(new IllegalStateException("The checkpoint failed: " + thrown, thrown), FAIL_FAST);
            }
        });
        return Mono.usingWhen(Mono.just(target), files -> taken.asMono().flatMap(use), directory::delete);
    }

    private Checkpoint checkpoint(Replica<?, ?> replica, Path target) throws IOException {
        Flux<ByteBuffer> sessions = Flux.from(replica.sessions());
        machine.checkpoint(Files.createDirectory(target));
        for (Path file : StoreDirectory.list(target)) {
            String name = CheckpointFile.name(file);
            ManifestEntry.requireName(name);
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new IllegalArgumentException(
                        name + " is a directory or a symbolic link, but a checkpoint takes only files");
            }
            if (!machine.isImmutable(name) && isLive(file)) {
                throw new IllegalArgumentException(
                        name + " is a hard link to a file that the store may change: copy it instead");
            }
        }
        return new Checkpoint(target, sessions);
    }

    private boolean isLive(Path file) throws IOException {
        try {
            return Files.isSameFile(file, live.resolve(CheckpointFile.name(file)));
        } catch (NoSuchFileException none) {
            return false;
        }
    }

    /** Grows whenever the files of the store are replaced; from any thread. */
    public long openCount() {
        return openCount.get();
    }

    /** Closes the store for good. */
    Mono<Void> close() {
        return state.run(live, () -> {
            hasEnded = true;
            closeMachine();
        });
    }

    private void closeMachine() {
        if (isOpen) {
            isOpen = false;
            try {
                machine.close();
            } catch (Throwable thrown) {
                LOG.warn("The state machine could not close its store in {}", live, thrown);
            }
        }
    }
}
