package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import org.jspecify.annotations.Nullable;

/**
 * Splits received bytes into frames. The {@link RequestAdmission} sees the header of each frame before the rest is
 * buffered; a refused frame is skipped as it comes.
 */
final class FrameDecoder extends LengthFieldBasedFrameDecoder {

    private static final int LENGTH_BYTES = 3;

    /** RSocket's header, and the start of a member's message up to its type. */
    private static final int HEADER_BYTES = 6 + WireFormat.TYPE_AT + 1;

    private static final int FLAGS_AT = 5;

    private final int maxFrameBytes;
    private final RequestAdmission admission;
    private int bytesToSkip;
    private boolean isAdmitted;

    FrameDecoder(int maxFrameBytes, RequestAdmission admission) {
        super(maxFrameBytes, 0, LENGTH_BYTES, 0, LENGTH_BYTES);
        this.maxFrameBytes = maxFrameBytes;
        this.admission = admission;
    }

    @Override
    protected @Nullable Object decode(ChannelHandlerContext context, ByteBuf in) throws Exception {
        if (!context.channel().isOpen()) {
            // Nobody could be answered, and a setup frame that comes this late would never be released.
            in.skipBytes(in.readableBytes());
            return null;
        }
        if (bytesToSkip > 0) {
            int now = Math.min(bytesToSkip, in.readableBytes());
            in.skipBytes(now);
            bytesToSkip -= now;
            return null;
        }
        if (!isAdmitted && in.readableBytes() >= LENGTH_BYTES) {
            int length = in.getUnsignedMedium(in.readerIndex());
            if (length >= FrameHeaderCodec.size() && length <= maxFrameBytes - LENGTH_BYTES) {
                int headerBytes = Math.min(length, HEADER_BYTES);
                if (in.readableBytes() < LENGTH_BYTES + headerBytes) {
                    return null;
                }
                RequestAdmission.Verdict verdict = verdict(context, in, length, headerBytes);
                if (verdict != RequestAdmission.Verdict.ADMITTED) {
                    return skip(context, in, length, verdict);
                }
            }
            isAdmitted = true;
        }
        Object frame = super.decode(context, in);
        isAdmitted = isAdmitted && frame == null;
        return frame;
    }

    private RequestAdmission.Verdict verdict(ChannelHandlerContext context, ByteBuf in, int length, int headerBytes) {
        if (admission.admitsAny(length) && isUnfragmented(in)) {
            return RequestAdmission.Verdict.ADMITTED;
        }
        ByteBuf header = in.slice(in.readerIndex() + LENGTH_BYTES, headerBytes);
        if (FrameHeaderCodec.streamId(header) == 0) {
            // The connection is alive: a good time to look for requests that are not.
            admission.refuseStalled().forEach(stream -> context.fireChannelRead(cancel(context, stream)));
        }
        return admission.admit(header, length);
    }

    private static boolean isUnfragmented(ByteBuf in) {
        return (in.getByte(in.readerIndex() + LENGTH_BYTES + FLAGS_AT) & FrameHeaderCodec.FLAGS_F) == 0;
    }

    private @Nullable ByteBuf skip(
            ChannelHandlerContext context, ByteBuf in, int length, RequestAdmission.Verdict verdict) {
        int stream = in.getInt(in.readerIndex() + LENGTH_BYTES);
        in.skipBytes(LENGTH_BYTES);
        bytesToSkip = length;
        return verdict == RequestAdmission.Verdict.CANCELLED ? cancel(context, stream) : null;
    }

    /** Makes RSocket drop the fragments that it has collected. */
    private static ByteBuf cancel(ChannelHandlerContext context, int stream) {
        return CancelFrameCodec.encode(context.alloc(), stream);
    }
}
