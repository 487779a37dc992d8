package io.github.reactiveraft.api.model;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A request between members that is opaque to the transport: a type number and bytes. Unlike {@link RaftRequest}, the
 * set of these is open, so a transport carries new ones without being changed. The answer is a
 * {@link RaftResponse.Forwarded} or a {@link RaftResponse.Refused}. Immutable.
 */
public final class PeerMessage {

    private static final int MAX_TYPE = 255;

    private final int type;
    private final Bytes payload;

    /**
     * A message of any type.
     *
     * @param type 0 to 255; type 0 has no payload
     * @throws IllegalArgumentException if the type is out of range, or 0 with a payload
     */
    public PeerMessage(int type, Bytes payload) {
        if (type < 0 || type > MAX_TYPE || (type == 0 && payload.length() > 0)) {
            throw new IllegalArgumentException("No message has type " + type + " and " + payload);
        }
        this.type = type;
        this.payload = payload;
    }

    /** Unwraps the message from a request that {@link #toRequest} has made. Returns empty for any other request. */
    public static Optional<PeerMessage> in(RaftRequest request) {
        if (!(request instanceof RaftRequest.Forward forward) || forward.kind() != RaftRequest.Forward.Kind.MEMBERS) {
            return Optional.empty();
        }
        ByteBuffer bytes = forward.payload().buffer();
        int type = bytes.hasRemaining() ? Byte.toUnsignedInt(bytes.get()) : 0;
        return Optional.of(new PeerMessage(type, type == 0 ? Bytes.empty() : Bytes.copyOf(bytes)));
    }

    /** Wraps this message in a request, for a member or a transport that supports only {@link RaftRequest}s. */
    public RaftRequest toRequest() {
        byte[] bytes = new byte[type == 0 ? 0 : 1 + payload.length()];
        if (type != 0) {
            bytes[0] = (byte) type;
            payload.copyTo(bytes, 1);
        }
        return new RaftRequest.Forward(RaftRequest.Forward.Kind.MEMBERS, Bytes.of(bytes));
    }

    /** What the message is about, 0 to 255. */
    public int type() {
        return type;
    }

    /** The content, which depends on the type. */
    public Bytes payload() {
        return payload;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PeerMessage message && type == message.type && payload.equals(message.payload);
    }

    @Override
    public int hashCode() {
        return 31 * type + payload.hashCode();
    }

    @Override
    public String toString() {
        return "message of type " + type + " with " + payload;
    }
}
