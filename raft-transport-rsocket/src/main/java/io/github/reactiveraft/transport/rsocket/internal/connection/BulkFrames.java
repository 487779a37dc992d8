package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.rsocket.frame.CancelFrameCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The frames of a {@link FrameQueue} that have no priority. The fragments of large payloads alternate with all other
 * frames. Each group has a line, in which its requests wait behind its large ones, and the lines take turns. Large
 * payloads without a group share one line, and hold no small ones up.
 */
final class BulkFrames {

    /** So many payloads may be partly sent; the receiver accepts four of the largest size. */
    private static final int MAX_ACTIVE_LINES = 3;

    private final Deque<ByteBuf> unfragmented = new ArrayDeque<>();
    private final Map<String, Line> lines = new LinkedHashMap<>();
    /** All streams that are in a line. */
    private final Map<Integer, Stream> streams = new HashMap<>();
    /** The groups of payloads whose next fragment another thread has yet to add. */
    private final Map<Integer, String> unfinished = new HashMap<>();

    /** How many frames were ever added to {@link #unfragmented}, and taken from it. */
    private long addedCount;

    private long polledCount;
    private long bytesSinceFragment;
    private long turnCount;

    /**
     * The frames of one stream.
     *
     * @param unfragmentedBefore the stream waits until so many unfragmented frames have been taken, because earlier
     *     frames of its own or of its group may be among them
     */
    private record Stream(int id, boolean isLarge, long unfragmentedBefore, Deque<ByteBuf> frames) {}

    /** The streams of one group that wait in their order. The first one always has a large payload. */
    private static final class Line {

        private final String group;
        private final Deque<Stream> waiting = new ArrayDeque<>();
        /** The line waits until so many unfragmented frames are taken, as its own small requests are among them. */
        private long unfragmentedBefore;

        private long lastTurn;

        private Line(String group) {
            this.group = group;
        }
    }

    /** Whether the stream is in the middle of a large payload, or waits for one. */
    boolean holds(int id) {
        return (!streams.isEmpty() && streams.containsKey(id)) || (!unfinished.isEmpty() && unfinished.containsKey(id));
    }

    void add(int id, ByteBuf frame, Traffic traffic) {
        boolean isLarge = FragmentLimit.hasMore(frame);
        if (!isLarge && streams.isEmpty() && unfinished.isEmpty()) {
            addUnfragmented(frame);
            return;
        }
        Stream stream = streams.get(id);
        if (stream == null) {
            String begun = unfinished.remove(id);
            String group = begun == null ? traffic.groupOf(frame) : begun;
            if (!isLarge && (group.isEmpty() || !lines.containsKey(group))) {
                addUnfragmented(frame);
                return;
            }
            stream = new Stream(id, isLarge, addedCount, new ArrayDeque<>());
            streams.put(id, stream);
            lines.computeIfAbsent(group, Line::new).waiting.add(stream);
        }
        stream.frames().add(frame);
    }

    private void addUnfragmented(ByteBuf frame) {
        unfragmented.add(frame);
        addedCount++;
    }

    boolean isEmpty() {
        return unfragmented.isEmpty() && lines.isEmpty();
    }

    boolean hasFragments() {
        return !lines.isEmpty();
    }

    /** The next frame, or null. A fragment goes after as many bytes of other frames as it has, or if none wait. */
    @Nullable
    ByteBuf poll() {
        Line line = lines.isEmpty() ? null : nextLine();
        if (line != null) {
            int length = line.waiting.element().frames().element().readableBytes();
            if (unfragmented.isEmpty() || bytesSinceFragment >= length) {
                bytesSinceFragment = 0;
                return pollFragment(line);
            }
        }
        ByteBuf frame = unfragmented.poll();
        if (frame != null) {
            polledCount++;
            bytesSinceFragment += frame.readableBytes();
        }
        return frame;
    }

    /** The active line that has waited longest, of those that need not wait for unfragmented frames. */
    private @Nullable Line nextLine() {
        Line next = null;
        Iterator<Line> all = lines.values().iterator();
        for (int count = 0; count < MAX_ACTIVE_LINES && all.hasNext(); count++) {
            Line line = all.next();
            long before =
                    Math.max(line.unfragmentedBefore, line.waiting.element().unfragmentedBefore());
            if (polledCount >= before && (next == null || line.lastTurn < next.lastTurn)) {
                next = line;
            }
        }
        return next;
    }

    private ByteBuf pollFragment(Line line) {
        line.lastTurn = ++turnCount;
        Stream stream = line.waiting.element();
        ByteBuf fragment = stream.frames().remove();
        boolean hasMore = FragmentLimit.hasMore(fragment);
        if (hasMore && !stream.frames().isEmpty()) {
            return fragment;
        }
        line.waiting.remove();
        if (stream.frames().isEmpty()) {
            streams.remove(stream.id());
        } else {
            // The payload is complete: other payloads go before further frames of this stream.
            line.waiting.add(stream);
        }
        if (hasMore && !line.group.isEmpty()) {
            unfinished.put(stream.id(), line.group);
        }
        advance(line);
        return fragment;
    }

    /** Lets the small requests go that have waited for a large one, and moves the line behind the others. */
    private void advance(Line line) {
        while (!line.waiting.isEmpty() && !line.waiting.element().isLarge()) {
            Stream small = line.waiting.remove();
            streams.remove(small.id());
            small.frames().forEach(this::addUnfragmented);
            line.unfragmentedBefore = addedCount;
        }
        lines.remove(line.group);
        if (!line.waiting.isEmpty()) {
            lines.put(line.group, line);
        }
    }

    /**
     * Drops the rest of a fragmented payload, and makes the other side drop what it has received.
     *
     * @return by how many bytes the queue has shrunk
     */
    long cancel(int id) {
        Stream stream = streams.get(id);
        if (stream == null) {
            return 0;
        }
        long bytes = FrameQueue.release(stream.frames());
        ByteBuf frame = CancelFrameCodec.encode(WireFormat.BUFFERS, id);
        stream.frames().add(frame);
        return bytes - frame.readableBytes();
    }

    /** Releases all frames, and returns how many bytes they had. */
    long releaseAll() {
        long bytes = FrameQueue.release(unfragmented);
        for (Stream stream : streams.values()) {
            bytes += FrameQueue.release(stream.frames());
        }
        streams.clear();
        lines.clear();
        unfinished.clear();
        return bytes;
    }
}
