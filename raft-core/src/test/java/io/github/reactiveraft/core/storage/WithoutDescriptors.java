package io.github.reactiveraft.core.storage;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import java.io.Closeable;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A process of its own, for it uses up its file descriptors: what a log cannot do without one it does once there are
 * some again, and all else meanwhile. Ends with an error if that is not so.
 */
final class WithoutDescriptors {

    private static final int SEGMENT_BYTES = 16 * 1024;

    private final LogStorage storage;
    private final List<Closeable> taken = new ArrayList<>();
    private long lastIndex;

    private WithoutDescriptors(Path directory) {
        storage = RaftStorage.in(directory)
                .with(new StorageSettings(SEGMENT_BYTES))
                .log();
    }

    public static void main(String[] args) throws IOException {
        for (String classes : args[1].split(File.pathSeparator, -1)) {
            loadClasses(Path.of(classes));
        }
        new WithoutDescriptors(Path.of(args[0])).run();
    }

    /** While there are descriptors to load them with; a jar stays open. */
    private static void loadClasses(Path classes) throws IOException {
        if (!Files.isDirectory(classes)) {
            return;
        }
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file :
                    files.filter(file -> file.toString().endsWith(".class")).toList()) {
                String name = classes.relativize(file).toString().replace(File.separatorChar, '.');
                if (name.startsWith("io.github.reactiveraft.api") || name.contains(".storage.")) {
                    Class.forName(
                            name.substring(0, name.length() - ".class".length()),
                            false,
                            WithoutDescriptors.class.getClassLoader());
                }
            }
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private void run() throws IOException {
        useUp();
        requireFull(() -> storage.open(GoldenFiles.IDENTITY));
        giveBack();
        storage.open(GoldenFiles.IDENTITY);
        for (int count = 0; count < 60; count++) {
            append();
        }
        SnapshotMeta first = stage(30);
        adopt(first);
        SnapshotMeta second = stage(50);

        // Work in the background may hold a descriptor, and give it back too late.
        storage.settled();
        useUp();
        adopt(second);
        storage.settled();
        requireFull(() -> {
            for (int count = 0; count < 60; count++) {
                append();
            }
        });
        requireFull(() -> stage(55));
        requireFull(() -> storage.snapshots().open(second.lastIncluded()));
        require(storage.read(lastIndex, 1).lastIndex() == lastIndex, "what was written can be read");

        giveBack();
        for (int count = 0; count < 60; count++) {
            append();
        }
        adopt(stage(lastIndex));
        storage.snapshots().open(second.lastIncluded()).orElseThrow().close();
        storage.close();
        require(storage.open(GoldenFiles.IDENTITY).lastIndex() == lastIndex, "everything is there at the next start");
        storage.close();
    }

    private void append() {
        Proposal command = Proposal.command(Bytes.of(new byte[1_000]));
        storage.write(List.of(new LogWrite(null, 0, EntryBatch.encode(lastIndex + 1, 1, 0, List.of(command)))));
        lastIndex++;
        storage.prepareAhead();
    }

    private SnapshotMeta stage(long index) {
        SnapshotMeta meta = new SnapshotMeta(new EntryId(1, index), 0, GoldenFiles.IDENTITY.founders());
        SnapshotWriter writer = storage.snapshots().create(meta);
        writer.write(ByteBuffer.allocate(100));
        writer.finish();
        return meta;
    }

    private void adopt(SnapshotMeta meta) {
        storage.write(List.of(
                new LogWrite(null, new SnapshotAdoption(meta, meta.lastIncluded(), false), 0, EntryBatch.empty())));
        storage.prepareAhead();
    }

    private void useUp() {
        try {
            while (true) {
                taken.add(new FileInputStream("/dev/null"));
            }
        } catch (IOException none) {
            require(!taken.isEmpty(), "there were some");
        }
    }

    private void giveBack() throws IOException {
        for (Closeable each : taken) {
            each.close();
        }
        taken.clear();
    }

    private static void requireFull(Runnable action) {
        try {
            action.run();
        } catch (StorageException e) {
            if (e.reason() == Reason.FULL) {
                return;
            }
            throw e;
        }
        throw new AssertionError("It took no descriptor");
    }

    private static void require(boolean isSo, String what) {
        if (!isSo) {
            throw new AssertionError("Not so: " + what);
        }
    }
}
