package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.LogEntry;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.FileSnapshotReader;
import io.github.reactiveraft.core.internal.files.ManifestEntry;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.group.MachineUse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Finds the kind that a single node has run. Its files do not say, so a new state machine of each kind reads the
 * beginning of the data, and exactly one must be able to. Blocks.
 */
public record KindFinder(Path directory, LogStorage storage, Recovered found, Checkpoints checkpoints) {

    /** Each start of a node deletes this directory. */
    static final String SCRATCH = "store.tmp";

    private static final int LOG_BYTES = 1 << 20;
    private static final int MAX_ENTRIES = 100;
    private static final int MAX_CHUNKS = 256;

    /** Tells how the host reads snapshots of files for a state machine. */
    public interface Checkpoints {
        Optional<CheckpointCodec> codecFor(StateMachine<?, ?, ?> machine);
    }

    /** @param isProven false if only the kind's codec has seen the data */
    private record Fit(String kind, boolean isProven) {}

    /** @param refusal how the message of the {@link IllegalStateException} begins */
    Mono<String> kindAmong(Map<String, Function<GroupId, ? extends StateMachine<?, ?, ?>>> kinds, String refusal) {
        return Mono.defer(() -> {
            List<String> reasons = new ArrayList<>();
            return Flux.fromIterable(kinds.entrySet())
                    .concatMap(kind -> Mono.defer(() ->
                                    read(() -> kind.getValue().apply(GroupId.of(kind.getKey(), 0))))
                            .map(isProven -> new Fit(kind.getKey(), isProven))
                            .onErrorResume(
                                    KindFinder::isAboutTheKind,
                                    unfit -> Mono.fromRunnable(
                                            () -> reasons.add(kind.getKey() + ": " + unfit.getMessage()))))
                    .collectList()
                    .map(fitting -> theOnly(fitting, reasons, refusal));
        });
    }

    private static boolean isAboutTheKind(Throwable failure) {
        return !(failure instanceof StorageException || failure instanceof UncheckedIOException);
    }

    private static String theOnly(List<Fit> fitting, List<String> reasons, String refusal) {
        String doubt;
        if (fitting.isEmpty()) {
            doubt = "none of its kinds can read the data " + reasons;
        } else if (fitting.size() > 1) {
            doubt = "the data could be of any of the kinds "
                    + fitting.stream().map(Fit::kind).toList();
        } else if (!fitting.get(0).isProven() && !reasons.isEmpty()) {
            doubt = "nothing proves that the data is of the kind "
                    + fitting.get(0).kind() + ", and the others cannot read it " + reasons;
        } else {
            return fitting.get(0).kind();
        }
        throw new IllegalStateException(
                refusal + doubt
                        + ". Start the hosts once with only the state machine that the nodes have run, and add the others afterwards");
    }

    /** A state machine that blocks may keep its state elsewhere, so only its codec is used, and the result is false. */
    private Mono<Boolean> read(Supplier<StateMachine<?, ?, ?>> kind) {
        StateMachine<?, ?, ?> machine = kind.get();
        SnapshotMeta snapshot = found.snapshot();
        Mono<Void> reading = Mono.using(
                () -> MachineUse.claim(machine),
                use -> {
                    if (machine instanceof BlockingStateMachine) {
                        return Mono.fromRunnable(() -> decodeAny(machine.commandCodec()));
                    }
                    if (snapshot == null) {
                        return Mono.fromRunnable(() -> applyFirstEntries(new Replica<>(machine, use::changing)));
                    }
                    return Mono.using(
                            () -> storage.snapshots()
                                    .open(snapshot.lastIncluded())
                                    .orElseThrow(),
                            reader -> reader instanceof FileSnapshotReader files
                                    ? restore(machine, use, codecFor(kind.get()), files)
                                    : restore(new Replica<>(machine, use::changing), reader),
                            SnapshotReader::close);
                },
                MachineUse::end);
        return reading.thenReturn(!(machine instanceof BlockingStateMachine));
    }

    private CheckpointCodec codecFor(StateMachine<?, ?, ?> machine) {
        return checkpoints
                .codecFor(machine)
                .orElseThrow(() -> new IllegalStateException("it cannot read a snapshot of files"));
    }

    private void applyFirstEntries(Replica<?, ?> replica) {
        EntryBatch entries = firstEntries();
        apply(entries, replica);
        while (replica.foreignData().isPresent() && entries.lastIndex() < found.lastIndex()) {
            entries = storage.read(entries.lastIndex() + 1, LOG_BYTES);
            apply(entries, replica);
        }
        replica.requireOwnData();
    }

    private static void apply(EntryBatch entries, Replica<?, ?> replica) {
        entries.entries().forEach(entry -> replica.apply(entries, entry.id().index()));
    }

    private EntryBatch firstEntries() {
        return found.lastIndex() > found.base().index()
                ? storage.read(found.base().index() + 1, LOG_BYTES).limit(MAX_ENTRIES, LOG_BYTES)
                : EntryBatch.empty();
    }

    /** The codec may have dropped some commands that a snapshot covers. */
    private void decodeAny(Codec<?> commands) {
        RuntimeException failure = null;
        for (LogEntry entry : firstEntries().entries()) {
            try {
                if (entry.proposal().type() == EntryType.COMMAND) {
                    commands.decode(entry.proposal().payload().buffer());
                    return;
                }
            } catch (RuntimeException undecodable) {
                failure = undecodable;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private static Mono<Void> restore(Replica<?, ?> replica, SnapshotReader reader) {
        List<ByteBuffer> chunks = Stream.generate(() -> reader.next().buffer())
                .limit(MAX_CHUNKS)
                .takeWhile(ByteBuffer::hasRemaining)
                .toList();
        Flux<ByteBuffer> rest = chunks.size() < MAX_CHUNKS ? Flux.empty() : Flux.never();
        return begin(replica.restore(Flux.fromIterable(chunks).concatWith(rest)));
    }

    private Mono<Void> restore(
            StateMachine<?, ?, ?> machine, MachineUse use, CheckpointCodec codec, FileSnapshotReader snapshot) {
        return Mono.using(
                () -> directory.resolve(SCRATCH),
                scratch -> {
                    unpack(snapshot, scratch);
                    use.changing();
                    return begin(machine.restore(Flux.<ByteBuffer>from(codec.toStream(scratch))
                            .take(MAX_CHUNKS)
                            .concatWith(Flux.never())));
                },
                KindFinder::delete);
    }

    private static void unpack(FileSnapshotReader snapshot, Path scratch) {
        delete(scratch);
        try {
            Files.createDirectory(scratch);
            for (ManifestEntry file : snapshot.manifest().files()) {
                Path target = scratch.resolve(file.name());
                int blockCount = snapshot.link(file, target) ? 0 : file.blockCount();
                for (int block = 0; block < blockCount; block++) {
                    Files.write(
                            target, snapshot.read(file, block), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot unpack the snapshot into " + scratch + ": " + failed, failed);
        }
    }

    private static void delete(Path scratch) {
        try {
            HostDirectory.deleteTree(scratch);
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot delete " + scratch + ": " + failed, failed);
        }
    }

    /** A long snapshot is cut off, so this waits for nothing: only an error that comes at once counts. */
    private static Mono<Void> begin(Mono<Void> restore) {
        return restore.or(Mono.empty()).onErrorMap(thrown -> new IllegalStateException(thrown.getMessage(), thrown));
    }
}
