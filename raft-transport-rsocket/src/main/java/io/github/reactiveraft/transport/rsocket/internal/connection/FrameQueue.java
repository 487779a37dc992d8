package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The frames that wait to be written, and their order. Frames of one stream are never reordered. The fragments of large
 * payloads alternate with all other frames, one payload after the other. Frames about the connection itself come first.
 * For one thread at a time.
 */
final class FrameQueue {

    /** Frames about the connection itself: keep-alives and errors. */
    private final Deque<ByteBuf> urgent = new ArrayDeque<>();

    private final Deque<ByteBuf> unfragmented = new ArrayDeque<>();
    private final Map<Integer, Stream> fragmented = new LinkedHashMap<>();

    /** How many frames were ever added to {@link #unfragmented}, and taken from it. */
    private long addedCount;

    private long polledCount;
    private long bytesSinceFragment;

    /** The frames of one stream, from the first fragment of a large payload on. */
    private static final class Stream {

        private final int id;
        private final Deque<ByteBuf> frames = new ArrayDeque<>();
        /** Earlier frames of this stream may be among the unfragmented ones up to this count. */
        private final long unfragmentedBefore;

        private Stream(int id, long unfragmentedBefore) {
            this.id = id;
            this.unfragmentedBefore = unfragmentedBefore;
        }
    }

    void add(ByteBuf frame) {
        int id = FrameHeaderCodec.streamId(frame);
        Stream known = fragmented.isEmpty() ? null : fragmented.get(id);
        if (id == 0) {
            urgent.add(frame);
        } else if (known != null) {
            known.frames.add(frame);
        } else if (FragmentLimit.hasMore(frame)) {
            Stream stream = new Stream(id, addedCount);
            stream.frames.add(frame);
            fragmented.put(id, stream);
        } else {
            unfragmented.add(frame);
            addedCount++;
        }
    }

    boolean isEmpty() {
        return urgent.isEmpty() && unfragmented.isEmpty() && fragmented.isEmpty();
    }

    boolean hasFragments() {
        return !fragmented.isEmpty();
    }

    /** The next frame, which the caller has to release; null if there is none. */
    @Nullable
    ByteBuf poll() {
        if (!urgent.isEmpty()) {
            return urgent.remove();
        }
        ByteBuf fragment = fragmented.isEmpty() ? null : pollFragment();
        if (fragment != null) {
            bytesSinceFragment = 0;
            return fragment;
        }
        ByteBuf frame = unfragmented.poll();
        if (frame != null) {
            polledCount++;
            bytesSinceFragment += frame.readableBytes();
        }
        return frame;
    }

    /** Returns a fragment after as many bytes of other frames as it has itself, or if there are no others. */
    private @Nullable ByteBuf pollFragment() {
        Iterator<Stream> streams = fragmented.values().iterator();
        Stream first = streams.next();
        int length = first.frames.element().readableBytes();
        if (polledCount < first.unfragmentedBefore || (!unfragmented.isEmpty() && bytesSinceFragment < length)) {
            return null;
        }
        ByteBuf fragment = first.frames.remove();
        if (first.frames.isEmpty()) {
            streams.remove();
        } else if (!FragmentLimit.hasMore(fragment)) {
            // The payload is complete: other payloads go before further frames of this stream.
            streams.remove();
            fragmented.put(first.id, first);
        }
        return fragment;
    }

    /**
     * Drops the rest of a fragmented payload, and makes the other side drop what it has received.
     *
     * @return by how many bytes the queue has shrunk
     */
    long cancel(int id) {
        Stream stream = fragmented.remove(id);
        if (stream == null) {
            return 0;
        }
        long bytes = release(stream.frames);
        ByteBuf frame = CancelFrameCodec.encode(WireFormat.BUFFERS, id);
        add(frame);
        return bytes - frame.readableBytes();
    }

    /** Releases all frames, and returns how many bytes they had. */
    long releaseAll() {
        long bytes = release(urgent) + release(unfragmented);
        for (Stream stream : fragmented.values()) {
            bytes += release(stream.frames);
        }
        fragmented.clear();
        return bytes;
    }

    private static long release(Deque<ByteBuf> frames) {
        long bytes = 0;
        for (ByteBuf frame = frames.poll(); frame != null; frame = frames.poll()) {
            bytes += frame.readableBytes();
            frame.release();
        }
        return bytes;
    }
}
