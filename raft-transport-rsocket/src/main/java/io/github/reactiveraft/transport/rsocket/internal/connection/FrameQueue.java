package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.rsocket.frame.FrameHeaderCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The frames that wait to be written, and their order. Frames about the connection itself come first, then the control
 * frames of members, such as votes and heartbeats, and then the {@link BulkFrames}. Frames of one stream are never
 * reordered. For one thread at a time.
 */
final class FrameQueue {

    /**
     * After so many bytes of control frames, a bulk frame has its turn, so that small answers cannot starve bulk data.
     */
    private static final int CONTROL_TURN_BYTES = WireFormat.MAX_FRAGMENT_BYTES;

    /** Frames about the connection itself: keep-alives and errors. */
    private final Deque<ByteBuf> urgent = new ArrayDeque<>();

    private final Deque<ByteBuf> control = new ArrayDeque<>();
    /** How many frames each stream has in {@link #control}; its later ones must follow them there. */
    private final Map<Integer, Integer> controlCounts = new HashMap<>();

    private final BulkFrames bulk = new BulkFrames();
    private long controlBytesInARow;

    void add(ByteBuf frame, Traffic traffic) {
        int id = FrameHeaderCodec.streamId(frame);
        if (id == 0) {
            urgent.add(frame);
        } else if ((!control.isEmpty() && controlCounts.containsKey(id))
                || (!bulk.holds(id) && traffic.isControl(frame))) {
            control.add(frame);
            controlCounts.merge(id, 1, Integer::sum);
        } else {
            bulk.add(id, frame, traffic);
        }
    }

    boolean isEmpty() {
        return urgent.isEmpty() && control.isEmpty() && bulk.isEmpty();
    }

    boolean hasFragments() {
        return bulk.hasFragments();
    }

    /** The next frame, which the caller has to release; null if there is none. */
    @Nullable
    ByteBuf poll() {
        if (!urgent.isEmpty()) {
            return urgent.remove();
        }
        if (control.isEmpty() || (controlBytesInARow >= CONTROL_TURN_BYTES && !bulk.isEmpty())) {
            controlBytesInARow = 0;
            return bulk.poll();
        }
        ByteBuf frame = control.remove();
        controlBytesInARow += frame.readableBytes();
        int id = FrameHeaderCodec.streamId(frame);
        controlCounts.merge(id, -1, Integer::sum);
        controlCounts.remove(id, 0);
        return frame;
    }

    /** See {@link BulkFrames#cancel}. */
    long cancel(int id) {
        return bulk.cancel(id);
    }

    /** Releases all frames, and returns how many bytes they had. */
    long releaseAll() {
        controlCounts.clear();
        return release(urgent) + release(control) + bulk.releaseAll();
    }

    /** Empties a queue, and returns how many bytes its frames had. */
    static long release(Deque<ByteBuf> frames) {
        long bytes = 0;
        for (ByteBuf frame = frames.poll(); frame != null; frame = frames.poll()) {
            bytes += frame.readableBytes();
            frame.release();
        }
        return bytes;
    }
}
