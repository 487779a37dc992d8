package io.github.reactiveraft.core.backup.internal.file;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFullException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Saves and verifies the backup files of one directory, on a thread that is neither a node's nor a transport's. */
public final class BackupFiles {

    private static final Logger LOG = LoggerFactory.getLogger(BackupFiles.class);

    /** Chunks that are asked for ahead of the disk. */
    private static final int WINDOW = 16;

    private final Path directory;
    private final Disk disk;
    private final IoLane executor;

    public BackupFiles(Path directory) {
        this.directory = directory;
        this.disk = Disk.in(directory);
        this.executor = new IoLane(Schedulers.fromExecutor(disk.background()));
    }

    interface Work<T> {
        T on(Disk disk) throws IOException;
    }

    Path path(String name) {
        return directory.resolve(name);
    }

    <T> Mono<T> call(Work<T> work) {
        return executor.call(() -> {
            try {
                return work.on(disk);
            } catch (IOException e) {
                throw failed("Saving a backup in " + directory, e);
            }
        });
    }

    public Mono<Backup> save(Flux<ByteBuffer> chunks, String name, BackupProgress progress) {
        // The file is opened within the scope, so that no cancellation can come between the two.
        return Mono.usingWhen(
                Mono.fromSupplier(() -> new AtomicReference<PartialBackup>()),
                opened -> call(here -> {
                            PartialBackup partial = create(name, progress);
                            opened.set(partial);
                            return partial;
                        })
                        .flatMap(partial -> write(chunks, partial)),
                opened -> executor.call(() -> close(opened.get())));
    }

    private PartialBackup create(String name, BackupProgress progress) throws IOException {
        if (Files.exists(path(name))) {
            throw exists(path(name));
        }
        disk.createDirectories("");
        // Only the owner may read such a file.
        Path temporary = Files.createTempFile(directory, name + ".", PartialBackup.SUFFIX);
        return new PartialBackup(disk, String.valueOf(temporary.getFileName()), path(name), progress);
    }

    private Mono<Backup> write(Flux<ByteBuffer> chunks, PartialBackup partial) {
        return chunks.concatMap(
                        part -> call(here -> {
                            partial.append(part);
                            return true;
                        }),
                        WINDOW)
                .then(call(here -> partial.finish()));
    }

    /** A failure here must not hide the one that ended the backup. */
    private boolean close(@Nullable PartialBackup partial) {
        try (partial) {
            return true;
        } catch (IOException e) {
            LOG.warn("An unfinished backup in {} could not be deleted", directory, e);
            return false;
        }
    }

    /** Blocks. */
    public static Backup verify(Path file, BackupProgress progress) {
        return read(file, chunk -> {}, progress);
    }

    /** Passes on the chunks of the snapshot, and verifies the file in the end. Blocks. */
    public static Backup read(Path file, Consumer<ByteBuffer> chunks, BackupProgress progress) {
        try (InputStream content = Files.newInputStream(file)) {
            return new BackupReader(file, content).read(Files.size(file), chunks, progress);
        } catch (IOException e) {
            throw failed("Reading the backup " + file, e);
        }
    }

    /** The identity of the cluster whose backup this is; null if it had none. Blocks, and verifies nothing. */
    public static @Nullable ClusterIdentity identity(Path file) {
        return describe(file).identity();
    }

    /** Whether it was taken without a leader. Blocks, and verifies nothing. */
    public static boolean isLocal(Path file) {
        return describe(file).header().isLocal();
    }

    /** Reads only the start of a file, which is not verified. Blocks. */
    static BackupRetention.Part describe(Path file) {
        try (InputStream content = Files.newInputStream(file)) {
            BackupReader reader = new BackupReader(file, content);
            return new BackupRetention.Part(reader.header(), reader.identity());
        } catch (IOException e) {
            throw failed("Reading the backup " + file, e);
        }
    }

    static StorageException exists(Path file) {
        return new StorageException(
                StorageException.Reason.IN_USE,
                file + " exists, and a backup replaces no file: choose another name",
                null);
    }

    static StorageException failed(String what, IOException cause) {
        return new StorageException(
                cause instanceof DiskFullException ? StorageException.Reason.FULL : StorageException.Reason.IO,
                what + " failed: " + reason(cause) + ". Check the path, permissions, free space and the device",
                cause);
    }

    /** The words of the operating system. For some errors, Java leaves them out, and gives only the path. */
    public static String reason(IOException cause) {
        if (cause instanceof FileSystemException ofFile && ofFile.getReason() == null) {
            if (cause instanceof AccessDeniedException) {
                return cause.getMessage() + ": Permission denied";
            }
            if (cause instanceof NoSuchFileException) {
                return cause.getMessage() + ": No such file or directory";
            }
            return cause instanceof FileAlreadyExistsException
                    ? cause.getMessage() + ": File exists"
                    : cause.toString();
        }
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }
}
