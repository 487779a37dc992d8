package io.github.reactiveraft.processes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Kills the remaining child processes and deletes the remaining directories when this process ends. */
public final class CleanupHook {

    private static final Map<ChildProcess, Path> PROCESSES = new ConcurrentHashMap<>();
    private static final Set<Path> DIRECTORIES = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(CleanupHook::cleanUp, "cleanup"));
    }

    private CleanupHook() {}

    static void add(ChildProcess process, Path directory) {
        PROCESSES.put(process, directory);
    }

    static void remove(ChildProcess process) {
        PROCESSES.remove(process);
    }

    /** Registers a directory to be deleted at the end. */
    public static void add(Path directory) {
        DIRECTORIES.add(directory);
    }

    /** Cleans up now, and waits until that is done. */
    public static void cleanUp() {
        PROCESSES.keySet().forEach(ChildProcess::kill);
        PROCESSES.keySet().forEach(ChildProcess::close);
        DIRECTORIES.forEach(CleanupHook::delete);
    }

    /** Kills only the processes within a directory, and deletes it. */
    public static void cleanUp(Path directory) {
        PROCESSES.forEach((process, own) -> {
            if (own.startsWith(directory)) {
                process.close();
            }
        });
        delete(directory);
    }

    /** Deletes a directory now. */
    public static void delete(Path directory) {
        DIRECTORIES.remove(directory);
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> found = Files.walk(directory)) {
            List<Path> files = found.sorted(Comparator.reverseOrder()).toList();
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException stillInUse) {
            System.err.println("Cannot delete " + directory + ": " + stillInUse);
        }
    }
}
