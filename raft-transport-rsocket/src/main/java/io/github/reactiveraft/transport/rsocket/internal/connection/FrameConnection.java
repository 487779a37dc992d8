package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.rsocket.DuplexConnection;
import io.rsocket.RSocketErrorException;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.SetupFrameCodec;
import java.net.SocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.Connection;

/**
 * The TCP connection below RSocket. It limits what RSocket's own leaves unbounded: requests, by
 * {@link RequestAdmission}; partly received answers, by {@link FragmentLimit}; frames that the other side does not
 * read, by {@link FrameWriter}. An accepted connection reads no more requests while many bytes of answers wait for a
 * slow reader.
 */
public final class FrameConnection implements DuplexConnection {

    private static final Logger LOG = LoggerFactory.getLogger(FrameConnection.class);

    /** RSocket stores the length of a frame in 24 bits. */
    static final int MAX_FRAME_BYTES = 0xFF_FFFF;

    private static final int LENGTH_BYTES = 3;

    /** How many payloads of the largest size may be partly received at the same time. */
    private static final int MAX_PARTIAL = 4;

    private static final long PAUSE_BYTES = 1024 * 1024;
    private static final long MAX_QUEUED_BYTES = 64 * PAUSE_BYTES;

    /** The unsent bytes at which reading from a member pauses. It is high, as a pause also stops votes and pings. */
    private static final long MEMBER_PAUSE_BYTES = 32 * PAUSE_BYTES;

    private final Connection connection;
    private final Channel channel;
    private final ByteBufAllocator buffers;
    private final FrameWriter outbound;
    private final KeepAlives keepAlives;
    private final MemoryBudget budget;
    /** Null if this side opened the connection, and so gets no requests. */
    private final @Nullable RequestAdmission admission;

    private final FragmentLimit partialAnswers;

    private boolean isPaused;
    private volatile long pauseBytes = PAUSE_BYTES;
    private volatile boolean wantsReasons;
    private final Sinks.Empty<Void> closed = Sinks.empty();
    private final Sinks.Many<Boolean> room = Sinks.many().multicast().directBestEffort();

    private FrameConnection(
            Connection connection, int payloadBytes, MemoryBudget budget, @Nullable RequestAdmission admission) {
        this.connection = connection;
        this.channel = connection.channel();
        this.buffers = new CompositeAllocator(channel.alloc());
        this.budget = budget;
        this.admission = admission;
        this.partialAnswers = new FragmentLimit(maxPartialBytes(payloadBytes));
        long maxQueuedBytes = admission == null ? Long.MAX_VALUE : MAX_QUEUED_BYTES + maxPartialBytes(payloadBytes);
        this.outbound = new FrameWriter(channel, budget, maxQueuedBytes, this::onQueueChange);
        this.keepAlives = new KeepAlives(channel, outbound::send);
        if (admission != null) {
            keepAlives.awaitSetup();
        }
        int maxFrameBytes = frameBytes(payloadBytes);
        connection.addHandlerLast(
                admission == null
                        ? new LengthFieldBasedFrameDecoder(maxFrameBytes, 0, LENGTH_BYTES, 0, LENGTH_BYTES)
                        : new FrameDecoder(maxFrameBytes, admission));
        connection.addHandlerLast(new WritabilityHandler());
        channel.closeFuture().addListener(end -> {
            if (admission != null) {
                admission.close();
            }
            keepAlives.stop();
            outbound.signal();
            closed.tryEmitEmpty();
        });
    }

    /** A connection that the other side opened, to send requests. */
    public static FrameConnection accepted(Connection connection, int payloadBytes, MemoryBudget budget) {
        return accepted(connection, payloadBytes, budget, MonotonicClock::nanos);
    }

    /** A connection that the other side opened, with the clock that tells when a request has stalled. */
    public static FrameConnection accepted(
            Connection connection, int payloadBytes, MemoryBudget budget, LongSupplier nanos) {
        RequestAdmission admission = new RequestAdmission(budget, maxPartialBytes(payloadBytes), nanos);
        return new FrameConnection(connection, payloadBytes, budget, admission);
    }

    /** A connection that this side opened, to send requests. */
    public static FrameConnection outgoing(Connection connection, int payloadBytes) {
        return new FrameConnection(connection, payloadBytes, MemoryBudget.unlimited(), null);
    }

    private static long maxPartialBytes(int payloadBytes) {
        return (long) MAX_PARTIAL * payloadBytes;
    }

    /** The longest frame that is read if payloads have up to {@code payloadBytes}. */
    public static int frameBytes(int payloadBytes) {
        return Math.min(payloadBytes, MAX_FRAME_BYTES);
    }

    private final class WritabilityHandler extends ChannelInboundHandlerAdapter {

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            if (channel.isWritable()) {
                outbound.signal();
            }
            context.fireChannelWritabilityChanged();
        }
    }

    private void onQueueChange() {
        boolean shouldPause = outbound.queuedBytes() >= pauseBytes;
        if (admission != null && isPaused != shouldPause) {
            isPaused = shouldPause;
            channel.config().setAutoRead(!shouldPause);
        }
        if (hasRoom()) {
            room.tryEmitNext(true);
        }
    }

    /** Whether few bytes wait to be sent; none may wait if all connections together have used up the memory. */
    public boolean hasRoom() {
        long queued = outbound.queuedBytes();
        return queued == 0 || (queued < PAUSE_BYTES && budget.hasRoom(PAUSE_BYTES, queued)) || !channel.isOpen();
    }

    /** Whether there is memory for an answer, which replaces its request; small ones always fit. */
    public boolean hasRoomFor(Bytes answer, Bytes request) {
        int own = request.length() <= RequestAdmission.SMALL_BYTES ? 0 : request.length();
        return answer.length() <= RequestAdmission.SMALL_BYTES || budget.hasRoom(answer.length(), own);
    }

    /** Whether the client has asked in its setup frame for the reasons of errors. */
    public boolean wantsReasons() {
        return wantsReasons;
    }

    public void wantsReasons(boolean isWanted) {
        wantsReasons = isWanted;
    }

    /** Sets how to refuse requests when memory is short. Called once it is known who has connected. */
    public void refuseWith(RequestAdmission.Refusals refusals) {
        if (admission != null) {
            admission.refuseWith(refusals);
        }
    }

    /** Called when it is known that a member has connected: small answers then go before large ones. */
    public void servesMember() {
        outbound.carries(Traffic.MEMBER_ANSWERS);
        pauseBytes = MEMBER_PAUSE_BYTES;
    }

    /** Completes when {@link #hasRoom}, perhaps at once; on any thread. */
    public Mono<Void> whenRoom() {
        return Mono.defer(() -> hasRoom()
                ? Mono.empty()
                : Flux.merge(room.asFlux(), Mono.just(true))
                        .filter(changed -> hasRoom())
                        .next()
                        .then());
    }

    @Override
    public void sendFrame(int streamId, ByteBuf frame) {
        RequestAdmission requests = admission;
        if (requests != null && requests.hasRequests() && endsStream(frame)) {
            finish(requests, streamId);
        }
        if (streamId == 0) {
            keepAlives.sending(frame);
            if (isSetupOfMember(frame)) {
                outbound.carries(Traffic.MEMBER_REQUESTS);
            }
        }
        outbound.send(frame);
    }

    private static boolean isSetupOfMember(ByteBuf frame) {
        return FrameHeaderCodec.frameType(frame) == FrameType.SETUP
                && WireFormat.MEMBER_MIME.equals(SetupFrameCodec.metadataMimeType(frame));
    }

    private static boolean endsStream(ByteBuf frame) {
        FrameType type = FrameHeaderCodec.frameType(frame);
        return type == FrameType.NEXT_COMPLETE || type == FrameType.COMPLETE || type == FrameType.ERROR;
    }

    private void finish(RequestAdmission requests, int streamId) {
        if (channel.eventLoop().inEventLoop()) {
            requests.finish(streamId);
            return;
        }
        try {
            channel.eventLoop().execute(() -> requests.finish(streamId));
        } catch (RejectedExecutionException loopIsGone) {
            // The connection is closed too, and has released all its requests.
            LOG.debug("Answered on a closed connection: remote={} stream={}", channel.remoteAddress(), streamId);
        }
    }

    @Override
    public void sendErrorAndClose(RSocketErrorException error) {
        outbound.sendLast(ErrorFrameCodec.encode(alloc(), 0, error));
    }

    @Override
    public Flux<ByteBuf> receive() {
        Flux<ByteBuf> frames = connection.inbound().receive();
        return frames.doOnNext(this::onFrame).doOnError(error -> dispose());
    }

    private void onFrame(ByteBuf frame) {
        keepAlives.received(frame, admission != null);
        if (admission == null) {
            onAnswer(frame);
        }
    }

    /** An answer that comes before its request is sent completely is a refusal, so the rest is not sent. */
    private void onAnswer(ByteBuf frame) {
        partialAnswers.received(frame);
        if (outbound.hasFragments() && endsStream(frame)) {
            outbound.cancel(FrameHeaderCodec.streamId(frame));
        }
    }

    @Override
    public ByteBufAllocator alloc() {
        return buffers;
    }

    @Override
    public SocketAddress remoteAddress() {
        return channel.remoteAddress();
    }

    @Override
    public Mono<Void> onClose() {
        return closed.asMono();
    }

    @Override
    public void dispose() {
        connection.dispose();
    }

    @Override
    public boolean isDisposed() {
        return !channel.isOpen();
    }
}
