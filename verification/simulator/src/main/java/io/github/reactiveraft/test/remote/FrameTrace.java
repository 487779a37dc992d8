package io.github.reactiveraft.test.remote;

import io.github.reactiveraft.test.sim.SimSocket;
import io.github.reactiveraft.test.sim.Simulation;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import reactor.netty.NettyPipeline;

/** Adds the frames that a channel receives to the trace of the run, except for keep-alives. */
final class FrameTrace extends ChannelInboundHandlerAdapter {

    /** Enough for a route, or for the leader and the first members. */
    private static final int SHOWN_BYTES = 100;

    private final Simulation simulation;
    private final String prefix;

    private FrameTrace(Simulation simulation, String prefix) {
        this.simulation = simulation;
        this.prefix = prefix;
    }

    /** Puts a trace behind the decoder of frames. */
    static void addTo(ChannelPipeline pipeline, Simulation simulation, SimSocket receiver) {
        pipeline.addBefore(NettyPipeline.ReactiveBridge, "trace", new FrameTrace(simulation, receiver + " reads "));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf frame = (ByteBuf) message;
        FrameType type = FrameHeaderCodec.frameType(frame);
        if (type != FrameType.KEEPALIVE) {
            simulation.note(prefix + type + " " + FrameHeaderCodec.streamId(frame) + " "
                    + (type == FrameType.ERROR ? ErrorFrameCodec.dataUtf8(frame) : start(frame)));
        }
        context.fireChannelRead(frame);
    }

    /** One dot stands for any number of bytes that are no text. */
    private static String start(ByteBuf frame) {
        StringBuilder text = new StringBuilder("(" + frame.readableBytes() + " bytes) ");
        for (int at = FrameHeaderCodec.size(); at < Math.min(frame.readableBytes(), SHOWN_BYTES); at++) {
            byte next = frame.getByte(frame.readerIndex() + at);
            if (next >= ' ' && next <= '~') {
                text.append((char) next);
            } else if (text.charAt(text.length() - 1) != '.') {
                text.append('.');
            }
        }
        return text.toString();
    }
}
