package io.github.reactiveraft.test.remote;

import io.github.reactiveraft.test.sim.SimSocket;
import io.github.reactiveraft.test.sim.Simulation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelId;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.io.ByteArrayOutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A Netty channel over a {@link SimSocket}. It has buffers of its own, and fails the run if one of them is not released
 * soon after the channel is closed.
 */
final class SimChannel extends AbstractChannel {

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);

    private final Simulation simulation;
    private final Function<InetSocketAddress, SimSocket> dialer;
    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false, true);
    private final ChannelConfig config = new Config();
    private @Nullable SimSocket socket;
    private @Nullable ChannelPromise connecting;
    private boolean isOpen = true;
    private boolean isTraced;
    private boolean wantsRead;

    /** Netty's own ids are random, and decide the order of channels in a set. */
    private record Name(String asShortText) implements ChannelId {
        @Override
        public String asLongText() {
            return asShortText;
        }

        @Override
        public int compareTo(ChannelId other) {
            return asShortText.compareTo(other.asShortText());
        }
    }

    /** A client's channel, which is not connected yet. */
    SimChannel(Simulation simulation, String name, Function<InetSocketAddress, SimSocket> dialer) {
        super(null, new Name(name));
        this.simulation = simulation;
        this.dialer = dialer;
    }

    /** A node's channel, which has to be registered with its loop before the socket changes. */
    static SimChannel accepted(Simulation simulation, SimSocket socket) {
        SimChannel channel = new SimChannel(simulation, socket.toString(), address -> socket);
        channel.socket = socket;
        return channel;
    }

    @Override
    protected void doRegister(ChannelPromise promise) {
        if (socket != null) {
            socket.listen(this::onChange);
            onChange();
        }
        promise.setSuccess();
    }

    private void onChange() {
        eventLoop().execute(this::poll);
    }

    private void poll() {
        SimSocket open = socket;
        ChannelPromise pending = connecting;
        if (open == null || !isOpen) {
            return;
        }
        if (pending != null && open.isConnected()) {
            connecting = null;
            pending.trySuccess();
            pipeline().fireChannelActive();
        } else if (pending != null && open.isEnded()) {
            connecting = null;
            pending.tryFailure(new ConnectException("Connection refused"));
        }
        if (wantsRead) {
            receive(open);
        }
        if (open.isEnded()) {
            unsafe().close(voidPromise());
        } else {
            ((SocketUnsafe) unsafe()).resumeWriting();
        }
    }

    private void receive(SimSocket open) {
        byte[] bytes = open.read();
        if (bytes.length > 0) {
            if (!isTraced) {
                // By now the transport has added its decoder.
                isTraced = true;
                FrameTrace.addTo(pipeline(), simulation, open);
            }
            wantsRead = false;
            pipeline().fireChannelRead(buffers.heapBuffer(bytes.length).writeBytes(bytes));
            pipeline().fireChannelReadComplete();
        }
    }

    @Override
    protected void doBeginRead() {
        wantsRead = true;
        onChange();
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer waiting) throws Exception {
        SimSocket open = socket;
        if (open == null) {
            throw new ClosedChannelException();
        }
        ByteArrayOutputStream taken = new ByteArrayOutputStream();
        waiting.forEachFlushedMessage(message -> {
            ByteBuf bytes = (ByteBuf) message;
            bytes.getBytes(bytes.readerIndex(), taken, Math.min(bytes.readableBytes(), open.room() - taken.size()));
            return taken.size() < open.room();
        });
        open.write(taken.toByteArray());
        waiting.removeBytes(taken.size());
    }

    @Override
    protected void doClose() {
        isOpen = false;
        if (socket != null) {
            socket.close();
        }
        if (connecting != null) {
            connecting.tryFailure(new ClosedChannelException());
        }
        var unused = eventLoop().schedule(this::requireNoBuffers, 1, TimeUnit.SECONDS);
    }

    private void requireNoBuffers() {
        long byteCount = buffers.metric().usedHeapMemory() + buffers.metric().usedDirectMemory();
        if (byteCount > 0) {
            simulation.fail(
                    new AssertionError(socket + " is closed, and has leaked buffers of " + byteCount + " bytes"));
        }
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress address) {
        throw new UnsupportedOperationException("A simulated socket has no local address");
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return loop instanceof SimEventLoop;
    }

    @Override
    protected SocketAddress localAddress0() {
        return InetSocketAddress.createUnresolved("here", 0);
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return InetSocketAddress.createUnresolved("there", 0);
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new SocketUnsafe();
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public boolean isActive() {
        return isOpen && connecting == null && socket != null && socket.isConnected();
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    private final class SocketUnsafe extends AbstractUnsafe {

        @Override
        public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            if (ensureOpen(promise)) {
                connecting = promise;
                socket = dialer.apply((InetSocketAddress) remote);
                socket.listen(SimChannel.this::onChange);
            }
        }

        void resumeWriting() {
            flush0();
        }
    }

    private final class Config extends DefaultChannelConfig {

        Config() {
            super(SimChannel.this);
            setAllocator(buffers);
        }

        /** The options of real sockets are accepted, and have no effect. */
        @Override
        public <T> boolean setOption(ChannelOption<T> option, T value) {
            if (!option.equals(ChannelOption.ALLOCATOR)) {
                super.setOption(option, value);
            }
            return true;
        }

        @Override
        protected void autoReadCleared() {
            wantsRead = false;
        }
    }
}
