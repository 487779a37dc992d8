package io.github.reactiveraft.benchmarks.trace;

import io.github.reactiveraft.benchmarks.trace.Mark.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps the latest marks of a process in a mapped file, so that they cost no garbage and outlast the process. */
public final class Trace {

    /** The system property with the directory of all traces. It should be in memory, to leave the disk alone. */
    public static final String DIRECTORY = "benchmark.trace";

    private static final int MAX_MARKS = 1 << 19;
    private static final Kind[] KINDS = Kind.values();

    private final LongBuffer ring;
    private final AtomicInteger markCount = new AtomicInteger();
    private final CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
    private long compiledMillis;
    private long collectionCount;
    private long lookedAt = System.nanoTime();

    /** Creates the file. */
    public Trace(Path file) {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ring = channel.map(FileChannel.MapMode.READ_WRITE, 0, 2L * Long.BYTES * MAX_MARKS)
                    .asLongBuffer();
        } catch (IOException refused) {
            throw new UncheckedIOException("Cannot create " + file, refused);
        }
    }

    /** From any thread. */
    @SuppressWarnings("EnumOrdinal") // The same build reads the file.
    public void mark(Kind kind, long value) {
        int slot = 2 * Math.floorMod(markCount.getAndIncrement(), MAX_MARKS);
        ring.put(slot + 1, value * KINDS.length + kind.ordinal()).put(slot, System.nanoTime());
    }

    /** Marks the garbage collections and compilations that have ended since the last call; from one thread. */
    public void markVirtualMachine() {
        long now = System.nanoTime();
        long collections = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            collections += collector.getCollectionCount();
        }
        if (collections > collectionCount) {
            mark(Kind.GARBAGE_COLLECTION, now - lookedAt);
        }
        long compiled = compiler.getTotalCompilationTime();
        if (compiled > compiledMillis) {
            mark(Kind.COMPILATION, TimeUnit.MILLISECONDS.toNanos(compiled - compiledMillis));
        }
        collectionCount = collections;
        compiledMillis = compiled;
        lookedAt = now;
    }

    /** The marks in a file from a time on, the oldest first. */
    public static List<Mark> read(Path file, long from) throws IOException {
        LongBuffer ring = ByteBuffer.wrap(Files.readAllBytes(file)).asLongBuffer();
        List<Mark> marks = new ArrayList<>();
        while (ring.hasRemaining()) {
            long at = ring.get();
            long packed = ring.get();
            if (at >= from) {
                marks.add(new Mark(KINDS[(int) (packed % KINDS.length)], at, packed / KINDS.length));
            }
        }
        marks.sort(Comparator.comparingLong(Mark::at));
        return marks;
    }
}
