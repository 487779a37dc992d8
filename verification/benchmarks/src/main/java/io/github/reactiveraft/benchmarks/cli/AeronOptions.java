package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.processes.CleanupHook;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Prepares a cluster of Aeron, which needs more from the machine than the other systems. */
final class AeronOptions {

    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final long SOCKET_BYTES = 4 * 1024 * 1024;

    private AeronOptions() {}

    /**
     * Returns the options of java for the processes of one cluster. They name a new directory in shared memory, where
     * Aeron keeps its buffers by default. It is deleted when this process ends, because the others end by being killed.
     */
    static List<String> prepare() {
        try {
            warnIfLow("rmem_max");
            warnIfLow("wmem_max");
            Path drivers = Files.createTempDirectory(SHARED_MEMORY, "benchmark-aeron-");
            CleanupHook.add(drivers);
            return List.of(
                    "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "-Daeron.dir=" + drivers.resolve("driver"));
        } catch (IOException refused) {
            throw new UncheckedIOException("Cannot prepare Aeron's buffers in " + SHARED_MEMORY, refused);
        }
    }

    private static void warnIfLow(String limit) throws IOException {
        Path file = Path.of("/proc/sys/net/core", limit);
        // Some containers do not show these limits.
        if (Files.exists(file)) {
            long bytes = Long.parseLong(Files.readAllLines(file).get(0).strip());
            if (bytes < SOCKET_BYTES) {
                System.err.println("Aeron gets smaller socket buffers and may be slower: net.core." + limit + " is "
                        + bytes + ", less than " + SOCKET_BYTES);
            }
        }
    }
}
