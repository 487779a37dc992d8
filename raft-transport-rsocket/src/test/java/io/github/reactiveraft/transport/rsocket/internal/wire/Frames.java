package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.PeerReply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Encodes and decodes messages, as both ends of a connection do. */
public final class Frames {

    record Inbound(RequestHeader header, RaftRequest request) {}

    private Frames() {}

    public static byte[] bytes(RequestHeader header, RaftRequest request) {
        return bytes(RequestCodec.encode(UnpooledByteBufAllocator.DEFAULT, header.bytes(), request));
    }

    static byte[] bytes(RequestHeader header, PeerMessage message) {
        return bytes(RequestCodec.encode(UnpooledByteBufAllocator.DEFAULT, header.bytes(), message));
    }

    public static byte[] bytes(Sender responder, RaftResponse response) {
        return bytes(ResponseCodec.encode(UnpooledByteBufAllocator.DEFAULT, responder, response));
    }

    private static byte[] bytes(ByteBuf frame) {
        try {
            boolean isOneBuffer = !(frame instanceof CompositeByteBuf);
            if (frame.writableBytes() != 0 || (isOneBuffer && frame.maxWritableBytes() != 0)) {
                throw new AssertionError("The size was not computed exactly: " + frame);
            }
            return ByteBufUtil.getBytes(frame);
        } finally {
            frame.release();
        }
    }

    /** Gives a changed frame a valid length and checksum. */
    static byte[] resealed(byte[] frame) {
        return frame.length < WireFormat.START_BYTES
                ? frame.clone()
                : divided(frame, Unpooled.wrappedBuffer(frame).getIntLE(WireFormat.ENTRIES_LENGTH_AT));
    }

    /** Sets the length of the entries in a frame, with a matching checksum if the frame is long enough. */
    static byte[] divided(byte[] frame, int entriesLength) {
        byte[] sealed = frame.clone();
        int most = frame.length - WireFormat.START_BYTES;
        int entries = entriesLength < 0 || entriesLength > most ? 0 : entriesLength;
        FrameChecksum.seal(Unpooled.wrappedBuffer(sealed), entries)
                .setIntLE(WireFormat.ENTRIES_LENGTH_AT, entriesLength);
        return sealed;
    }

    /** Whether a frame is valid; fails on any exception but {@link MalformedFrameException}. */
    static boolean isMessage(Runnable decoding) {
        try {
            decoding.run();
            return true;
        } catch (MalformedFrameException e) {
            return false;
        }
    }

    /** Decodes a request or a response. */
    static Object decoded(byte[] frame) {
        return GoldenFrames.isResponse(frame) ? response(frame) : request(frame);
    }

    static Inbound request(byte[] frame) {
        FrameFieldReader in = new FrameFieldReader(Unpooled.wrappedBuffer(frame));
        int type = in.start();
        RequestHeader header = RequestHeader.read(in);
        return new Inbound(header, RequestCodec.decode(type, in));
    }

    static PeerReply response(byte[] frame) {
        return ResponseCodec.decode(new FrameFieldReader(Unpooled.wrappedBuffer(frame)));
    }

    static void assertMalformed(byte[] frame, String message) {
        assertMalformed(() -> request(frame), message);
    }

    static void assertMalformed(ThrowingCallable decoding, String message) {
        assertThatThrownBy(decoding)
                .isInstanceOfSatisfying(
                        MalformedFrameException.class,
                        e -> assertThat(e.reason()).isEqualTo(Refused.Reason.MALFORMED))
                .hasMessageContaining(message);
    }
}
