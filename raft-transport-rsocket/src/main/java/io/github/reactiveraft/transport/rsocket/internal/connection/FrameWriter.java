package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.util.concurrent.Queues;

/**
 * Writes the frames of one connection. Any thread may send some; the event loop writes them in the order of a
 * {@link FrameQueue}, as fast as the socket takes them, and flushes once for all that are there. Frames that are left
 * when the connection closes, or come later, are released.
 *
 * <p>The thread that raises {@link #wip} from 0 owns the queues until it is 0 again. That is the event loop or, if it
 * has ended, the thread that notices this.
 */
final class FrameWriter {

    private static final Logger LOG = LoggerFactory.getLogger(FrameWriter.class);

    private static final int LENGTH_BYTES = 3;
    private static final int SMALL_BYTES = 1024;
    private static final int BATCH_BYTES = 16 * 1024;

    /** Then the event loop does other work: a socket may take a large payload as fast as it is written. */
    private static final int TURN_BYTES = 256 * 1024;

    private final Channel channel;
    private final MemoryBudget budget;
    private final long maxBytes;
    private final Queue<ByteBuf> incoming =
            Queues.<ByteBuf>unboundedMultiproducer().get();
    private final Queue<Integer> cancelled =
            Queues.<Integer>unboundedMultiproducer().get();
    private final FrameQueue queue = new FrameQueue();
    private final AtomicReference<@Nullable ByteBuf> lastFrame = new AtomicReference<>();
    private final AtomicInteger wip = new AtomicInteger();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final Runnable drain = this::drain;
    private final Runnable onChange;
    private @Nullable ByteBuf batch;
    private long writtenBytes;
    private volatile Traffic traffic = Traffic.CLIENT;
    private volatile boolean hasFragments;
    private volatile boolean isClosed;

    /**
     * @param budget counts all frames until the socket has taken them
     * @param maxBytes may wait here; a peer that reads too slowly for that is disconnected
     * @param onChange called on the event loop when the number of queued bytes has changed
     */
    FrameWriter(Channel channel, MemoryBudget budget, long maxBytes, Runnable onChange) {
        this.channel = channel;
        this.budget = budget;
        this.maxBytes = maxBytes;
        this.onChange = onChange;
    }

    /** Sends a frame, and releases it; for any thread. */
    void send(ByteBuf frame) {
        int length = frame.readableBytes();
        if (isClosed || lastFrame.get() != null) {
            frame.release();
            return;
        }
        budget.take(length);
        if (queuedBytes.addAndGet(length) > maxBytes) {
            LOG.warn("Disconnected, reads too slowly: remote={} unsentBytes={}", channel.remoteAddress(), maxBytes);
            isClosed = true;
            var unused = channel.close();
        }
        incoming.add(frame);
        signal();
    }

    /** Sends a last frame, releases it, and closes the connection when everything is written. */
    void sendLast(ByteBuf frame) {
        if (lastFrame.compareAndSet(null, frame)) {
            signal();
        } else {
            frame.release();
        }
    }

    /** Sets the kind of traffic of the following frames, which decides which of them may overtake others. */
    void carries(Traffic kind) {
        traffic = kind;
    }

    boolean hasFragments() {
        return hasFragments;
    }

    /** Drops the rest of a fragmented payload that the other side does not need any more. */
    void cancel(int stream) {
        cancelled.add(stream);
        signal();
    }

    long queuedBytes() {
        return queuedBytes.get();
    }

    /** To be called also when the connection is closed, or its socket takes data again. */
    void signal() {
        if (wip.getAndIncrement() != 0) {
            return;
        }
        try {
            channel.eventLoop().execute(drain);
        } catch (RejectedExecutionException loopIsGone) {
            drainClosed();
        }
    }

    private void drain() {
        long turnEnd = writtenBytes + TURN_BYTES;
        int missed = 1;
        do {
            try {
                step();
            } catch (RuntimeException | Error broken) {
                LOG.error("Disconnected, cannot send: remote={}", channel.remoteAddress(), broken);
                isClosed = true;
                releaseAll();
                var unused = channel.close();
            }
            missed = wip.addAndGet(-missed);
        } while (missed != 0 && writtenBytes < turnEnd);
        if (missed != 0) {
            YieldingExecutor.yieldThen(channel.eventLoop(), drain, this::drainClosed);
        }
    }

    private void drainClosed() {
        isClosed = true;
        drain();
    }

    private void step() {
        for (ByteBuf frame = incoming.poll(); frame != null; frame = incoming.poll()) {
            queue.add(frame, traffic);
        }
        for (Integer stream = cancelled.poll(); stream != null; stream = cancelled.poll()) {
            dequeued(queue.cancel(stream));
        }
        if (isClosed || !channel.isOpen()) {
            isClosed = true;
            releaseAll();
        } else {
            write();
        }
        hasFragments = queue.hasFragments();
        onChange.run();
    }

    private void dequeued(long bytes) {
        queuedBytes.addAndGet(-bytes);
        budget.release(bytes);
    }

    private void write() {
        long written = 0;
        try {
            while (channel.isWritable()) {
                ByteBuf frame = queue.poll();
                if (frame == null) {
                    break;
                }
                written += frame.readableBytes();
                write(frame);
            }
        } finally {
            dequeued(written);
            writtenBytes += written;
        }
        writeBatch();
        if (written > 0) {
            channel.flush();
        }
        ByteBuf frame = lastFrame.get();
        if (frame != null && queue.isEmpty() && incoming.isEmpty()) {
            isClosed = true;
            lastFrame.set(Unpooled.EMPTY_BUFFER);
            write(frame);
            writeBatch();
            var unused = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    /** Copies small frames into one buffer, which costs less than writing each by itself. */
    private void write(ByteBuf frame) {
        int length = frame.readableBytes();
        try {
            if (length <= SMALL_BYTES) {
                batch = batch == null ? channel.alloc().buffer() : batch;
                batch.writeMedium(length).writeBytes(frame);
            } else {
                writeBatch();
                ByteBuf header = channel.alloc().buffer(LENGTH_BYTES).writeMedium(length);
                var unused = channel.write(header, channel.voidPromise());
                budget.take(length);
                unused = channel.write(frame.retain()).addListener(sent -> budget.release(length));
            }
        } finally {
            frame.release();
        }
        if (batch != null && batch.readableBytes() >= BATCH_BYTES) {
            writeBatch();
        }
    }

    private void writeBatch() {
        ByteBuf full = batch;
        batch = null;
        if (full != null) {
            var unused = channel.write(full, channel.voidPromise());
        }
    }

    private void releaseAll() {
        ByteBuf pending = batch;
        batch = null;
        if (pending != null) {
            pending.release();
        }
        dequeued(queue.releaseAll());
        ByteBuf frame = lastFrame.getAndSet(Unpooled.EMPTY_BUFFER);
        if (frame != null) {
            frame.release();
        }
    }
}
