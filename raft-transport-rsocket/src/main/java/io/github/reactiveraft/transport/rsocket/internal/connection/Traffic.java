package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.transport.rsocket.internal.wire.RequestLanes;
import io.netty.buffer.ByteBuf;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.RequestResponseFrameCodec;

/** What one side of a connection sends, which tells the {@link FrameQueue} what may overtake what. */
enum Traffic {
    /** The requests of a client, or the answers to them. */
    CLIENT,
    MEMBER_REQUESTS,
    /** The answers to another member's requests. Each is a single payload, so a small one may overtake others. */
    MEMBER_ANSWERS;

    private static final int SMALL_ANSWER_BYTES = 4 * 1024;

    /** Whether this frame goes before bulk data. */
    boolean isControl(ByteBuf frame) {
        return this == MEMBER_ANSWERS
                ? frame.readableBytes() <= SMALL_ANSWER_BYTES && !FragmentLimit.hasMore(frame)
                : beginsMemberRequest(frame) && RequestLanes.isControl(RequestResponseFrameCodec.data(frame));
    }

    /** The group among whose requests this frame must keep its place; empty if there is none. */
    String groupOf(ByteBuf frame) {
        return beginsMemberRequest(frame) ? RequestLanes.orderedGroupOf(RequestResponseFrameCodec.data(frame)) : "";
    }

    private boolean beginsMemberRequest(ByteBuf frame) {
        return this == MEMBER_REQUESTS && FrameHeaderCodec.frameType(frame) == FrameType.REQUEST_RESPONSE;
    }
}
