package io.github.reactiveraft.test.remote;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.SimSocket;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.MemoryBudget;
import io.github.reactiveraft.transport.rsocket.internal.server.ConnectionAcceptor;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.NoopAddressResolver;
import io.netty.util.concurrent.EventExecutor;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import reactor.core.scheduler.Scheduler;
import reactor.netty.Connection;
import reactor.netty.ConnectionObserver;
import reactor.netty.channel.ChannelOperations;
import reactor.netty.resources.LoopResources;
import reactor.netty.tcp.TcpClient;

/**
 * Gives Reactor Netty the event loop and the channels of one client, and serves the other end of each connection in the
 * process of its node.
 */
final class ClientSockets implements LoopResources {

    private static final int FIRST_PORT = 7001;

    /** What a node with a heap of 512 MiB has. Here each connection has its own. */
    private static final long SERVER_MEMORY_BYTES = 64L * 1024 * 1024;

    private final SimNetwork network;
    private final NodeId client;
    private final Scheduler world;
    private final SimEventLoop loop;

    /** The simulated address behind each endpoint that this client has been told. */
    private final Map<Endpoint, String> addresses = new LinkedHashMap<>();

    private int channelCount;

    ClientSockets(SimNetwork network, NodeId client, Scheduler world) {
        this.network = network;
        this.client = client;
        this.world = world;
        this.loop = new SimEventLoop(world);
        network.addClient(client);
    }

    /** The endpoint for an address of a node: its name as the host, and another port for each of its addresses. */
    Endpoint endpoint(NodeId node, String address) {
        for (int port = FIRST_PORT; ; port++) {
            Endpoint endpoint = new Endpoint(node.value(), port);
            if (addresses.computeIfAbsent(endpoint, free -> address).equals(address)) {
                return endpoint;
            }
        }
    }

    /** Keeps a client from asking the machine's name service. */
    static TcpClient withoutResolver(TcpClient tcp) {
        return tcp.resolver(new AddressResolverGroup<SocketAddress>() {
            @Override
            protected AddressResolver<SocketAddress> newResolver(EventExecutor executor) {
                return new NoopAddressResolver(executor);
            }
        });
    }

    @Override
    public EventLoopGroup onServer(boolean useNative) {
        return loop;
    }

    /** Reactor Netty asks for a socket channel, but uses it only as a channel. */
    @Override
    @SuppressWarnings("unchecked")
    public <C extends Channel> C onChannel(Class<C> type, EventLoopGroup group) {
        return (C) new SimChannel(network.simulation(), client + "#" + ++channelCount, this::dial);
    }

    private SimSocket dial(InetSocketAddress target) {
        String address = addresses.getOrDefault(new Endpoint(target.getHostString(), target.getPort()), "");
        return SimSocket.connect(network, client, NodeId.of(target.getHostString()), address, this::accept);
    }

    /** Does what Reactor Netty's server does with a new connection. */
    private void accept(SimSocket socket, SimSocket.Server server) {
        SimEventLoop serverLoop = new SimEventLoop(server.loop());
        // The buffers of a killed process are in this one, and so have to be released.
        server.onKill(() -> serverLoop.moveTo(world));
        ConnectionAcceptor acceptor = new ConnectionAcceptor(
                server.local(),
                server.handler(),
                node -> network.hasNode(node)
                        ? endpoint(node, server.addressOf(node)).toString()
                        : "",
                new MemoryBudget(SERVER_MEMORY_BYTES),
                () -> world.now(TimeUnit.NANOSECONDS));
        SimChannel channel = SimChannel.accepted(network.simulation(), socket);
        channel.config().setAutoRead(false);
        ChannelOperations.addReactiveBridge(
                channel,
                (connection, observer, message) -> new ChannelOperations<>(connection, observer),
                (connection, state) -> onState(connection, state, acceptor));
        serverLoop.execute(() -> {
            var unused = serverLoop.register(channel);
        });
    }

    private static void onState(Connection connection, ConnectionObserver.State state, ConnectionAcceptor acceptor) {
        if (state.equals(ConnectionObserver.State.CONFIGURED)) {
            acceptor.accept(connection, null, () -> {});
        } else if (state.equals(ConnectionObserver.State.DISCONNECTING)) {
            connection.dispose();
        }
    }
}
