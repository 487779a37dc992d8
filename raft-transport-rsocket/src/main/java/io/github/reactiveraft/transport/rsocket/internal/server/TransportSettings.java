package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.ReconnectBackoff;
import io.github.reactiveraft.transport.rsocket.internal.tls.SecuritySettings;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpServer;

/**
 * The configuration of a transport.
 *
 * @param listen the address to listen on
 * @param peers the addresses of members
 * @param server the user's changes to the TCP server
 * @param client the user's changes to the TCP client
 * @param workerCount the number of event loops
 * @param connectTimeout for opening a connection
 * @param backoff the pauses after a peer could not be reached
 * @param serverLimits for what others send
 * @param security whom it lets in
 */
public record TransportSettings(
        Endpoint listen,
        SortedMap<NodeId, Endpoint> peers,
        UnaryOperator<TcpServer> server,
        UnaryOperator<TcpClient> client,
        int workerCount,
        Duration connectTimeout,
        ReconnectBackoff backoff,
        ServerLimits serverLimits,
        SecuritySettings security) {

    private static final Duration MIN_CONNECT_TIMEOUT = Duration.ofMillis(10);
    private static final Duration MAX_CONNECT_TIMEOUT = Duration.ofSeconds(60);

    public TransportSettings {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        if (workerCount < 1 || workerCount > 64) {
            throw new IllegalArgumentException("workers takes 1 to 64, but is " + workerCount);
        }
        if (connectTimeout.compareTo(MIN_CONNECT_TIMEOUT) < 0 || connectTimeout.compareTo(MAX_CONNECT_TIMEOUT) > 0) {
            throw new IllegalArgumentException("connectTimeout takes 10 ms to 60 s, but is " + connectTimeout);
        }
    }

    public static TransportSettings listening(Endpoint listen) {
        return new TransportSettings(
                listen,
                Collections.emptySortedMap(),
                UnaryOperator.identity(),
                UnaryOperator.identity(),
                1,
                Duration.ofSeconds(1),
                new ReconnectBackoff(Duration.ofMillis(50), Duration.ofSeconds(1)),
                ServerLimits.byDefault(),
                SecuritySettings.NONE);
    }

    public TransportSettings withPeers(Map<NodeId, Endpoint> more) {
        SortedMap<NodeId, Endpoint> all = new TreeMap<>(peers);
        all.putAll(more);
        return new TransportSettings(
                listen, all, server, client, workerCount, connectTimeout, backoff, serverLimits, security);
    }

    public TransportSettings withServer(UnaryOperator<TcpServer> next) {
        return new TransportSettings(
                listen,
                peers,
                s -> next.apply(server.apply(s)),
                client,
                workerCount,
                connectTimeout,
                backoff,
                serverLimits,
                security);
    }

    public TransportSettings withClient(UnaryOperator<TcpClient> next) {
        return new TransportSettings(
                listen,
                peers,
                server,
                c -> next.apply(client.apply(c)),
                workerCount,
                connectTimeout,
                backoff,
                serverLimits,
                security);
    }

    public TransportSettings withWorkerCount(int count) {
        return new TransportSettings(
                listen, peers, server, client, count, connectTimeout, backoff, serverLimits, security);
    }

    public TransportSettings withConnectTimeout(Duration timeout) {
        return new TransportSettings(
                listen, peers, server, client, workerCount, timeout, backoff, serverLimits, security);
    }

    public TransportSettings withBackoff(ReconnectBackoff other) {
        return new TransportSettings(
                listen, peers, server, client, workerCount, connectTimeout, other, serverLimits, security);
    }

    public TransportSettings with(SecuritySettings other) {
        return new TransportSettings(
                listen, peers, server, client, workerCount, connectTimeout, backoff, serverLimits, other);
    }

    public TransportSettings with(ServerLimits other) {
        return new TransportSettings(
                listen, peers, server, client, workerCount, connectTimeout, backoff, other, security);
    }
}
