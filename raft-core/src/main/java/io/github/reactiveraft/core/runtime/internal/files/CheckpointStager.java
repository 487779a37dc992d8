package io.github.reactiveraft.core.runtime.internal.files;

import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.FileManifest;
import io.github.reactiveraft.core.internal.files.FileSnapshotWriter;
import io.github.reactiveraft.core.internal.files.HardLinks;
import io.github.reactiveraft.core.internal.files.ManifestEntry;
import io.github.reactiveraft.core.runtime.IoLane;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Turns checkpoints into staged snapshots, and reads only the files that are new. A file is known if it is the very
 * file that the previous checkpoint had. Links to those are kept, so that the system cannot reuse their identity.
 */
final class CheckpointStager {

    private final StoreDirectory directory;
    private final FileThread thread;
    private final IoLane io;
    private final FileStateMachine<?, ?, ?> machine;

    // On the thread of the directory only.
    private final SortedMap<String, ManifestEntry> known = new TreeMap<>();
    private Path previous;

    private record Found(Path path, ManifestEntry entry, boolean isKnown) {}

    CheckpointStager(StoreDirectory directory, FileStateMachine<?, ?, ?> machine) {
        this.directory = directory;
        this.thread = directory.thread();
        this.io = directory.io();
        this.machine = machine;
        this.previous = directory.next("previous");
    }

    /** Stages a snapshot of a checkpoint and of the sessions of the same moment. */
    Mono<Void> stage(Path checkpoint, Flux<ByteBuffer> sessions, Function<FileManifest, FileSnapshotWriter> create) {
        return thread.call(checkpoint, () -> StoreDirectory.list(checkpoint))
                .flatMapIterable(files -> files)
                .concatMap(this::describe)
                .collectList()
                .delayUntil(files -> verify(checkpoint, files))
                .flatMap(files -> {
                    FileManifest manifest =
                            new FileManifest(files.stream().map(Found::entry).toList());
                    return io.call(() -> create.apply(manifest))
                            .flatMap(writer -> write(files, sessions, writer)
                                    .then(remember(checkpoint, manifest))
                                    .onErrorResume(
                                            failure -> io.run(writer::discard).then(Mono.error(failure))));
                });
    }

    /** After the checksums were taken, so that no damage from before can pass for sound with them. */
    private Mono<Void> verify(Path checkpoint, List<Found> files) {
        List<String> names = files.stream()
                .filter(file -> !file.isKnown())
                .map(file -> file.entry().name())
                .toList();
        return thread.run(checkpoint, () -> machine.verify(checkpoint, names));
    }

    private Mono<Found> describe(Path file) {
        Mono<Found> read = thread.call(file, () -> new CheckpointFile(file))
                .flatMap(reader -> thread.call(file, reader::step)
                        .repeat()
                        .filter(Optional::isPresent)
                        .next())
                .map(entry -> new Found(file, entry.orElseThrow(), false));
        return thread.call(file, () -> known(file))
                .flatMap(entry -> entry.isPresent() ? Mono.just(new Found(file, entry.get(), true)) : read);
    }

    private Optional<ManifestEntry> known(Path file) throws IOException {
        ManifestEntry entry = known.get(CheckpointFile.name(file));
        if (entry == null || !Files.isSameFile(file, previous.resolve(entry.name()))) {
            return Optional.empty();
        }
        if (Files.size(file) != entry.byteCount()) {
            throw new StorageException(
                    StorageException.Reason.CORRUPT,
                    "The store's file " + entry.name() + " has changed since the last snapshot, which shares it."
                            + " Check the device, and that isImmutable() is right for this file",
                    null);
        }
        return Optional.of(entry);
    }

    private Mono<Void> write(List<Found> files, Flux<ByteBuffer> sessions, FileSnapshotWriter writer) {
        return Flux.fromIterable(files)
                .concatMap(file -> add(file, writer))
                .thenMany(thread.read(() -> sessions))
                .concatMap(chunk -> io.run(() -> writer.write(chunk.duplicate())))
                .then(io.run(writer::finish));
    }

    private Mono<Void> add(Found file, FileSnapshotWriter writer) {
        ManifestEntry entry = file.entry();
        return io.call(() -> (file.isKnown() && writer.has(entry)) || writer.link(entry, file.path()))
                .flatMapMany(isThere -> Flux.range(0, isThere ? 0 : entry.blockCount()))
                .concatMap(block -> read(file, block))
                .concatMap(bytes -> io.run(() -> writer.append(entry, bytes)))
                .then();
    }

    private Mono<ByteBuffer> read(Found file, int block) {
        int length = ManifestEntry.blockBytes(file.entry().byteCount(), block);
        return thread.call(file.path(), () -> CheckpointFile.read(file.path(), block, ByteBuffer.allocate(length)));
    }

    /** From now on, the immutable files of this directory are the known ones. */
    Mono<Void> remember(Path source, FileManifest manifest) {
        return thread.call(source, () -> {
                    Path former = previous;
                    previous = Files.createDirectory(directory.next("previous"));
                    known.clear();
                    for (ManifestEntry file : manifest.files()) {
                        if (machine.isImmutable(file.name())
                                && HardLinks.tryCreate(previous.resolve(file.name()), source.resolve(file.name()))) {
                            known.put(file.name(), file);
                        }
                    }
                    return former;
                })
                .flatMap(directory::delete);
    }
}
