package io.github.reactiveraft.core.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A directory of the real file system. Does not use memory mapping, which does not report I/O errors. */
public final class SystemDisk implements Disk {

    private static final long IDLE_SECONDS = 10;
    private static final OpenOption[] EXISTING = {StandardOpenOption.READ, StandardOpenOption.WRITE};
    private static final OpenOption[] CREATE_IF_MISSING = {
        StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE
    };

    private final Path root;
    private final Executor background;
    /** Null while nobody has locked the directory. */
    private volatile @Nullable DirectoryLock lock;

    public SystemDisk(Path root) {
        this(root, oneThread());
    }

    /** A directory whose {@link #background} work shares an executor with that of others. */
    public SystemDisk(Path root, Executor background) {
        this.background = background;
        this.root = root.toAbsolutePath().normalize();
    }

    /** Its thread ends when it is idle, so nobody has to close it. */
    private static Executor oneThread() {
        ThreadPoolExecutor executor =
                new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "raft-disk");
                    thread.setDaemon(true);
                    return thread;
                });
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    @Override
    public String locate(String name) {
        return root.resolve(name).toString();
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return DiskFullDetector.opened(() -> files(root.resolve(directory)));
    }

    private static List<String> files(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory)) {
            for (Path file : all) {
                if (isFile(file)) {
                    names.add(String.valueOf(file.getFileName()));
                }
            }
        } catch (NoSuchFileException | NotDirectoryException none) {
            return List.of();
        } catch (DirectoryIteratorException unreadable) {
            throw unreadable.getCause();
        }
        Collections.sort(names);
        return Collections.unmodifiableList(names);
    }

    /** Fails if the attributes cannot be read: otherwise the file would seem to be missing. */
    private static boolean isFile(Path path) throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).isRegularFile();
        } catch (NoSuchFileException deletedMeanwhile) {
            return false;
        }
    }

    @Override
    public void createDirectories(String directory) throws IOException {
        Deque<Path> missing = new ArrayDeque<>();
        for (Path at = root.resolve(directory); at != null && !Files.isDirectory(at); at = at.getParent()) {
            missing.push(at);
        }
        for (Path path : missing) {
            DiskFullDetector.opened(() -> Files.createDirectories(path));
            Path parent = path.getParent();
            if (parent != null) {
                DirectoryLock.forceNames(parent);
            }
        }
    }

    @Override
    public DiskFile open(String name, boolean create) throws IOException {
        OpenOption[] options = create ? CREATE_IF_MISSING : EXISTING;
        return new SystemFile(DiskFullDetector.opened(() -> FileChannel.open(root.resolve(name), options)), root);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        DiskFullDetector.opened(() -> Files.move(root.resolve(from), root.resolve(to), StandardCopyOption.ATOMIC_MOVE));
    }

    @Override
    public void delete(String name) throws IOException {
        Files.delete(root.resolve(name));
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        DirectoryLock open = lock;
        if (open != null && directory.isEmpty()) {
            open.forceNames();
        } else {
            DirectoryLock.forceNames(root.resolve(directory));
        }
    }

    @Override
    public Executor background() {
        return background;
    }

    @Override
    public Optional<Closeable> lock(String name) throws IOException {
        Optional<DirectoryLock> taken = DirectoryLock.take(root.toRealPath().resolve(name));
        taken.ifPresent(directory -> lock = directory);
        return taken.map(directory -> () -> {
            lock = null;
            directory.close();
        });
    }
}
