package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.netty.buffer.ByteBuf;

/** Reads from the start of a member's encoded request which others it may overtake. Leaves the buffer unchanged. */
public final class RequestLanes {

    private static final int PING = 7;
    private static final int HEADER_NAMES = 4;

    private RequestLanes() {}

    /** Whether the request has no bulk data and must not wait for any, like a vote or a heartbeat. */
    public static boolean isControl(ByteBuf request) {
        return switch (typeOf(request)) {
            case WireFormat.PRE_VOTE,
                    WireFormat.REQUEST_VOTE,
                    WireFormat.REQUEST_VOTE_HANDED_OVER,
                    WireFormat.TIMEOUT_NOW,
                    WireFormat.GET_STATUS,
                    WireFormat.INSTALL_SNAPSHOT -> true;
            case WireFormat.APPEND_ENTRIES ->
                request.getIntLE(request.readerIndex() + WireFormat.ENTRIES_LENGTH_AT) == 0;
            case WireFormat.MESSAGE -> !isPaddedPing(request);
            default -> false;
        };
    }

    /** The group whose appends and forwarded requests must stay in order; empty for any other request. */
    public static String orderedGroupOf(ByteBuf request) {
        int type = typeOf(request);
        return type == WireFormat.APPEND_ENTRIES || type == WireFormat.FORWARD ? RequestHeader.groupOf(request) : "";
    }

    private static int typeOf(ByteBuf request) {
        return request.readableBytes() < WireFormat.START_BYTES
                ? 0
                : request.getUnsignedByte(request.readerIndex() + WireFormat.TYPE_AT);
    }

    private static boolean isPaddedPing(ByteBuf message) {
        int end = message.writerIndex();
        int at = message.readerIndex() + WireFormat.START_BYTES;
        for (int name = 0; name < HEADER_NAMES && at < end; name++) {
            at += 1 + message.getUnsignedByte(at);
        }
        return at + 1 < end && message.getUnsignedByte(at) == PING;
    }
}
