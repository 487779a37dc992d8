package io.github.reactiveraft.core.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Locks a directory for one user until it is closed or the process ends. Also keeps the directory itself open, so that
 * new names can be made durable even when the process has no file descriptors left.
 */
final class DirectoryLock implements Closeable {

    /**
     * The files that this process has locked; guarded by itself. This must be static, because POSIX locks belong to the
     * process: if a second opener closes any channel to a locked file, the lock is dropped, even if that opener was
     * refused. So a second opener must be refused before it opens the file.
     */
    private static final SortedSet<Path> LOCKED = new TreeSet<>();

    private final Path path;
    private final FileChannel file;
    private final @Nullable FileChannel directory;

    private DirectoryLock(Path path, FileChannel file, @Nullable FileChannel directory) {
        this.path = path;
        this.file = file;
        this.directory = directory;
    }

    /**
     * Locks a file, which is created if it is missing.
     *
     * @param path a canonical path, so that all users compare the same one
     * @return empty if the lock is taken
     */
    static Optional<DirectoryLock> take(Path path) throws IOException {
        synchronized (LOCKED) {
            if (!LOCKED.add(path)) {
                return Optional.empty();
            }
        }
        FileChannel file = null;
        FileChannel directory = null;
        boolean isTaken = false;
        try {
            directory = open(path.resolveSibling("."));
            file = DiskFullDetector.opened(
                    () -> FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.CREATE));
            isTaken = isLocked(file);
            return isTaken ? Optional.of(new DirectoryLock(path, file, directory)) : Optional.empty();
        } finally {
            if (!isTaken) {
                release(path, file, directory);
            }
        }
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            // Other code in this process has locked the file without this class. Closing our channel drops that lock,
            // too.
            return false;
        }
    }

    /** Makes file names in the locked directory durable. */
    void forceNames() throws IOException {
        force(directory);
    }

    /** Makes file names durable in a directory that is not locked. */
    static void forceNames(Path path) throws IOException {
        try (FileChannel channel = open(path)) {
            force(channel);
        }
    }

    /** Null on Windows, which cannot open directories; NTFS has file names in its journal. */
    private static @Nullable FileChannel open(Path path) throws IOException {
        return path.getFileSystem().getSeparator().equals("\\")
                ? null
                : DiskFullDetector.opened(() -> FileChannel.open(path, StandardOpenOption.READ));
    }

    private static void force(@Nullable FileChannel channel) throws IOException {
        if (channel != null) {
            channel.force(true);
        }
    }

    @Override
    public void close() throws IOException {
        release(path, file, directory);
    }

    private static void release(Path path, @Nullable FileChannel file, @Nullable FileChannel directory)
            throws IOException {
        try {
            if (file != null) {
                file.close();
            }
        } finally {
            synchronized (LOCKED) {
                LOCKED.remove(path);
            }
            if (directory != null) {
                directory.close();
            }
        }
    }
}
