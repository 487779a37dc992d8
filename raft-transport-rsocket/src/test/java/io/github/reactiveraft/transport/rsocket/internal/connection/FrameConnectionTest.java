package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.Peers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rsocket.frame.PayloadFrameCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.netty.Connection;
import reactor.test.StepVerifier;

class FrameConnectionTest {

    private static final ByteBufAllocator ALLOCATOR = ByteBufAllocator.DEFAULT;
    private static final int MIB = 1024 * 1024;

    private final EmbeddedChannel channel = new EmbeddedChannel();

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private FrameConnection accepted() {
        return FrameConnection.accepted(Connection.from(channel), MIB, MemoryBudget.unlimited());
    }

    private void send(FrameConnection connection, int length) {
        ByteBuf data = ALLOCATOR.buffer(length).writeZero(length);
        connection.sendFrame(1, PayloadFrameCodec.encode(ALLOCATOR, 1, false, true, true, null, data));
        channel.runPendingTasks();
    }

    private void setWritable(boolean isWritable) {
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, isWritable);
        channel.runPendingTasks();
        channel.releaseOutbound();
    }

    @Test
    void requestsAreNotReadWhileAnswersPileUp() {
        FrameConnection connection = accepted();
        setWritable(false);
        send(connection, 1000);
        assertThat(channel.config().isAutoRead()).isTrue();

        send(connection, MIB);
        assertThat(channel.config().isAutoRead()).isFalse();

        setWritable(true);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void answersAreReadHoweverManyRequestsAreQueued() {
        FrameConnection connection = FrameConnection.outgoing(Connection.from(channel), MIB);
        setWritable(false);

        send(connection, 3 * MIB);

        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void whenRoomCompletesWhenTheQueueIsSent() {
        FrameConnection connection = accepted();
        StepVerifier.create(connection.whenRoom()).verifyComplete();
        setWritable(false);
        send(connection, MIB);

        StepVerifier.create(connection.whenRoom())
                .expectSubscription()
                .then(() -> assertThat(connection.hasRoom()).isFalse())
                .then(() -> setWritable(true))
                .expectComplete()
                .verify(Peers.SOON);
    }

    @Test
    void whenRoomCompletesWhenTheConnectionCloses() {
        FrameConnection connection = accepted();
        setWritable(false);
        send(connection, MIB);

        StepVerifier.create(connection.whenRoom())
                .expectSubscription()
                .then(connection::dispose)
                .then(channel::runPendingTasks)
                .expectComplete()
                .verify(Peers.SOON);
        StepVerifier.create(connection.onClose()).expectComplete().verify(Peers.SOON);
        assertThat(connection.isDisposed()).isTrue();
    }
}
