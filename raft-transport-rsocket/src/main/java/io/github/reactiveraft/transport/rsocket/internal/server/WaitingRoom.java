package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/**
 * Admits clients that are starting only as fast as the node serves those that it has. Such a client names
 * {@link WireFormat#STARTING_MARK} in its first bytes: as the data MIME type of its setup frame, or as the application
 * protocol of its TLS handshake. Members and all other clients never wait here.
 *
 * <p>Nothing is set up for a connection before it is admitted. So a crowd costs little, also if it gives up and
 * connects again, and does not keep others in the system's accept queue. On one event loop only.
 */
public final class WaitingRoom {

    /** So many clients may wait without a pause between them. */
    static final int MAX_WITHOUT_PAUSE = 8;
    /** In a crowd, the next client waits so many times as long as it took to serve the last one. */
    static final int PAUSE_FACTOR = 4;

    static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
    /** A connection that sends nothing for so long is closed. */
    static final Duration FIRST_BYTES_TIMEOUT = Duration.ofSeconds(10);
    /** A client gives up after 30 s, so one that has waited longer than this might not finish its TLS handshake. */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(20);
    /** No more is read from a waiting connection. Up to here, reading shows whether the client has left. */
    public static final int MAX_BYTES = 4 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(WaitingRoom.class);

    private final ByteBuf mark = Unpooled.wrappedBuffer(WireFormat.STARTING_MARK.getBytes(StandardCharsets.US_ASCII));
    private final Set<Arrival> waiting = new LinkedHashSet<>();
    private final Scheduler timers;
    private final Executor afterReads;
    private boolean isAdmitting;

    /**
     * @param timers runs tasks on the event loop
     * @param afterReads runs a task when the node has handled what its clients have sent so far
     */
    WaitingRoom(Scheduler timers, Executor afterReads) {
        this.timers = timers;
        this.afterReads = afterReads;
    }

    /**
     * Returns the first handler of a new connection. The others see nothing of it until it is admitted.
     *
     * @param onWait runs when the connection joins the queue
     * @param onAdmitted runs just before it is admitted
     */
    ChannelHandler arrival(Runnable onWait, Runnable onAdmitted) {
        return new Arrival(onWait, onAdmitted);
    }

    private void admitNext() {
        isAdmitting = !waiting.isEmpty();
        if (isAdmitting) {
            long start = timers.now(TimeUnit.NANOSECONDS);
            waiting.iterator().next().admit();
            afterReads.execute(() -> pauseAfter(timers.now(TimeUnit.NANOSECONDS) - start));
        }
    }

    private void pauseAfter(long nanos) {
        if (waiting.size() > MAX_WITHOUT_PAUSE) {
            long pause = Math.min(PAUSE_FACTOR * nanos, LONGEST_PAUSE.toNanos());
            timers.schedule(this::admitNext, pause, TimeUnit.NANOSECONDS);
        } else {
            admitNext();
        }
    }

    private final class Arrival extends ChannelInboundHandlerAdapter {

        private final Runnable onWait;
        private final Runnable onAdmitted;
        /** Keep-alives come one by one, each in a much larger buffer, so the bytes are copied. */
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();

        private Disposable deadline = Disposables.disposed();
        private @Nullable ChannelHandlerContext context;

        private Arrival(Runnable onWait, Runnable onAdmitted) {
            this.onWait = onWait;
            this.onAdmitted = onAdmitted;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            this.context = context;
            closeAfter(FIRST_BYTES_TIMEOUT, context);
            context.read();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            boolean mustWait = received.size() > 0 || ByteBufUtil.indexOf(mark, bytes) >= 0;
            received.writeBytes(ByteBufUtil.getBytes(bytes));
            bytes.release();
            if (!mustWait) {
                admit();
            } else if (waiting.add(this)) {
                onWait.run();
                closeAfter(LONGEST_WAIT, context);
                if (!isAdmitting) {
                    admitNext();
                }
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            if (received.size() < MAX_BYTES) {
                context.read();
            }
        }

        private void admit() {
            ChannelHandlerContext own = Objects.requireNonNull(context);
            deadline.dispose();
            waiting.remove(this);
            own.pipeline().remove(this);
            onAdmitted.run();
            own.fireChannelActive();
            own.fireChannelRead(Unpooled.wrappedBuffer(received.toByteArray()));
            own.fireChannelReadComplete();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug(
                    "Disconnected before the caller was admitted: remote={}",
                    context.channel().remoteAddress(),
                    cause);
            close(context);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            deadline.dispose();
            waiting.remove(this);
        }

        private void closeAfter(Duration time, ChannelHandlerContext context) {
            deadline.dispose();
            deadline = timers.schedule(() -> close(context), time.toNanos(), TimeUnit.NANOSECONDS);
        }

        private void close(ChannelHandlerContext context) {
            var unused = context.close();
        }
    }
}
