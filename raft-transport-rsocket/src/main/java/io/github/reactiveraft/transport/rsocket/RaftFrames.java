package io.github.reactiveraft.transport.rsocket;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.transport.rsocket.internal.wire.FrameFieldReader;
import io.github.reactiveraft.transport.rsocket.internal.wire.MalformedFrameException;
import io.github.reactiveraft.transport.rsocket.internal.wire.RequestCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.RequestHeader;
import io.github.reactiveraft.transport.rsocket.internal.wire.ResponseCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes frames for simulators and tools: the bytes that {@link RSocketRaftTransport} would send and
 * receive for a node, without a connection. Both use the same codec, so they accept and refuse the same frames.
 *
 * <p>Immutable, for any thread, and never blocks. Arrays that are passed in are not kept, and no decoded message refers
 * to them; a returned array belongs to the caller. Limits outside of the frame, such as those of RSocket frames and
 * connections, are not checked.
 */
public final class RaftFrames {

    private final LocalNode local;
    private final ByteBufAllocator heap = new UnpooledByteBufAllocator(false);

    /** What a node has received. */
    public sealed interface Received {

        /**
         * An undamaged request that is addressed to this node, its cluster and its group. Its size is checked against
         * the highest limits that a member can have, not against this node's settings, because the sender's may differ.
         *
         * @param from the sender
         */
        record Request(Sender from, RaftRequest request) implements Received {}

        /**
         * A frame that is not a valid request for this node. The node answers with a refusal, and its handler never
         * sees the frame.
         *
         * @param refused the answer
         * @param from the sender; null if the frame could not be read that far
         */
        record Refusal(Refused refused, @Nullable Sender from) implements Received {}
    }

    private RaftFrames(LocalNode local) {
        this.local = local;
    }

    /**
     * Creates the codec of one node, with its names and limits.
     *
     * @throws IllegalArgumentException if its names or limits do not fit into frames, as when a transport starts
     */
    public static RaftFrames of(LocalNode local) {
        WireFormat.check(local);
        return new RaftFrames(local);
    }

    /**
     * Encodes a request from this node as a whole frame.
     *
     * @param target the member to ask
     * @throws PeerException if the request exceeds this node's limits; it says that nothing was delivered
     */
    public byte[] encode(NodeId target, RaftRequest request) {
        String problem = RequestCodec.sizeProblem(request, local);
        if (problem != null) {
            throw new PeerException("Not sent to " + target + ": " + problem, false, null);
        }
        return bytes(RequestCodec.encode(heap, RequestHeader.of(local, target).bytes(), request));
    }

    /**
     * Decodes a frame that was received as a request. Never throws, whatever the bytes are: a frame that is damaged,
     * beyond the limits, of another version, cluster or group, or for another node is a {@link Received.Refusal}.
     */
    public Received decodeRequest(byte[] frame) {
        return RequestCodec.receive(Unpooled.wrappedBuffer(frame), local, Received.Request::new, Received.Refusal::new);
    }

    /**
     * Encodes an answer from this node as a whole frame. Does not check limits: no member reads a result, or a chunk of
     * a snapshot, of more than 16 MiB.
     */
    public byte[] encode(RaftResponse response) {
        return bytes(ResponseCodec.encode(heap, local.self(), response));
    }

    /**
     * Decodes a frame that was received as an answer. The caller must check that the right member sent it.
     *
     * @throws PeerException if the frame is damaged or beyond the limits; it says that the request may have been
     *     delivered
     */
    public PeerReply decodeResponse(byte[] frame) {
        try {
            return ResponseCodec.decode(new FrameFieldReader(Unpooled.wrappedBuffer(frame)));
        } catch (MalformedFrameException e) {
            throw new PeerException("Unreadable answer: " + Objects.requireNonNull(e.getMessage()), true, e);
        }
    }

    private static byte[] bytes(ByteBuf frame) {
        try {
            return ByteBufUtil.getBytes(frame);
        } finally {
            frame.release();
        }
    }
}
