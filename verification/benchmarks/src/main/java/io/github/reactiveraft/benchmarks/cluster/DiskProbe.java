package io.github.reactiveraft.benchmarks.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/** Measures the idle disk, because some machines share theirs with others. */
final class DiskProbe {

    private static final int COUNT = 40;
    private static final int BYTES = 4096;
    private static final double MICRO = 1_000;

    private DiskProbe() {}

    /** The median time to force a few bytes to disk, in microseconds. Uses a temporary file. */
    static double forceMicros(Path directory) {
        double[] micros = new double[COUNT];
        try {
            Path file = Files.createTempFile(directory, "probe", "");
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                ByteBuffer chunk = ByteBuffer.allocateDirect(BYTES);
                for (int i = 0; i < COUNT; i++) {
                    channel.write(chunk.clear(), (long) i * BYTES);
                }
                channel.force(true);
                for (int i = 0; i < COUNT; i++) {
                    long begunAt = System.nanoTime();
                    channel.write(chunk.clear(), (long) i * BYTES);
                    channel.force(false);
                    micros[i] = (System.nanoTime() - begunAt) / MICRO;
                }
            } finally {
                Files.delete(file);
            }
        } catch (IOException refused) {
            throw new UncheckedIOException("The disk of " + directory + " cannot be measured", refused);
        }
        Arrays.sort(micros);
        return micros[COUNT / 2];
    }
}
