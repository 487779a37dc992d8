package io.github.reactiveraft.benchmarks.limit;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

/** Writes to one file, from its start again when it is full, and forces it once for all waiting writes. */
final class DiskWriter {

    private static final int FILE_BYTES = 64 * 1024 * 1024;
    private static final int FILL_BYTES = 4 * 1024;
    private static final int CHUNK_BYTES = 1024 * 1024;

    private final FileChannel file;
    private final Executor loop;
    private final ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK_BYTES);
    private final Object lock = new Object();
    private List<Write> waiting = new ArrayList<>();
    private long position;
    private final LongAdder forces = new LongAdder();

    private record Write(ByteBuf bytes, Runnable whenDurable) {}

    /** @param loop runs the callbacks of durable writes */
    DiskWriter(Path directory, Executor loop) {
        this.loop = loop;
        try {
            this.file = FileChannel.open(
                    directory.resolve("log"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE);
            fill();
            file.force(true);
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
        Thread thread = new Thread(this::run, "disk");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Fills the file with zeros, because it takes longer to force blocks that were never written. In small pieces,
     * because Linux later rewrites each piece as a whole when one byte of it changes.
     */
    private void fill() throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect(FILL_BYTES);
        for (long at = 0; at < FILE_BYTES; at += FILL_BYTES) {
            file.write(zeros.clear(), at);
        }
    }

    /** Writes the bytes and releases them. */
    void add(ByteBuf bytes, Runnable whenDurable) {
        synchronized (lock) {
            waiting.add(new Write(bytes, whenDurable));
            lock.notify();
        }
    }

    long forceCount() {
        return forces.sum();
    }

    private void run() {
        try {
            while (true) {
                List<Write> writes = take();
                write(writes);
                file.force(false);
                forces.increment();
                loop.execute(() -> writes.forEach(write -> write.whenDurable().run()));
            }
        } catch (IOException | InterruptedException broken) {
            throw new IllegalStateException("The disk writer has failed", broken);
        }
    }

    private List<Write> take() throws InterruptedException {
        synchronized (lock) {
            while (waiting.isEmpty()) {
                lock.wait();
            }
            List<Write> taken = waiting;
            waiting = new ArrayList<>();
            return taken;
        }
    }

    private void write(List<Write> writes) throws IOException {
        chunk.clear();
        for (Write write : writes) {
            ByteBuf bytes = write.bytes();
            while (bytes.isReadable()) {
                if (!chunk.hasRemaining()) {
                    flush();
                }
                ByteBuffer room = chunk.duplicate();
                room.limit(Math.min(room.limit(), room.position() + bytes.readableBytes()));
                int count = room.remaining();
                bytes.readBytes(room);
                chunk.position(chunk.position() + count);
            }
            bytes.release();
        }
        flush();
    }

    private void flush() throws IOException {
        chunk.flip();
        if (position + chunk.remaining() > FILE_BYTES) {
            position = 0;
        }
        while (chunk.hasRemaining()) {
            position += file.write(chunk, position);
        }
        chunk.clear();
    }
}
