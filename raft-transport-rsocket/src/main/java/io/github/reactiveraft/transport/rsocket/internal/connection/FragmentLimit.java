package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.transport.rsocket.internal.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the fragments of incomplete payloads that one connection has received. RSocket limits the size of each
 * payload, but not how many are incomplete at a time. On the event loop only.
 */
final class FragmentLimit {

    /** The cost of a fragment beside its bytes, so that any number of tiny ones is not free. */
    private static final int FRAGMENT_OVERHEAD = 256;

    private final long maxBytes;
    private final Map<Integer, Long> bytesByStream = new HashMap<>();
    private long byteCount;

    /** @param maxBytes of all payloads together */
    FragmentLimit(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Whether more fragments of the same payload follow. */
    static boolean hasMore(ByteBuf frame) {
        return FrameHeaderCodec.frameType(frame).isFragmentable() && FrameHeaderCodec.hasFollows(frame);
    }

    /**
     * Counts a received frame.
     *
     * @throws MalformedFrameException if it exceeds the limit
     */
    void received(ByteBuf frame) {
        if (hasMore(frame)) {
            long bytes = (long) frame.readableBytes() + FRAGMENT_OVERHEAD;
            bytesByStream.merge(FrameHeaderCodec.streamId(frame), bytes, Long::sum);
            byteCount += bytes;
            if (byteCount > maxBytes) {
                throw new MalformedFrameException("More than " + maxBytes + " bytes of unfinished RSocket payloads");
            }
        } else if (!bytesByStream.isEmpty() && ends(FrameHeaderCodec.frameType(frame))) {
            Long ended = bytesByStream.remove(FrameHeaderCodec.streamId(frame));
            byteCount -= ended == null ? 0 : ended;
        }
    }

    private static boolean ends(FrameType type) {
        return type.isFragmentable() || type == FrameType.CANCEL || type == FrameType.ERROR;
    }
}
