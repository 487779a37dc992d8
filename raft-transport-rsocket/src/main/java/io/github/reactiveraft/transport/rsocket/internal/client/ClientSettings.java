package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.ReconnectBackoff;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.netty.tcp.TcpClient;

/**
 * The configuration of a client.
 *
 * @param seeds the members to connect to at first
 * @param tcp the user's changes to the TCP client
 * @param connectTimeout for opening a connection
 * @param backoff the pauses after a member could not be reached
 * @param bounds how long calls are retried, and how many may wait
 * @param readsFromFollowers whether all seeds answer linearizable reads, not only the leader
 * @param clusterId the only cluster to work with; null for any
 */
public record ClientSettings(
        String cluster,
        String group,
        List<Endpoint> seeds,
        UnaryOperator<TcpClient> tcp,
        Duration connectTimeout,
        ReconnectBackoff backoff,
        ClientBounds bounds,
        boolean readsFromFollowers,
        @Nullable ClusterId clusterId) {

    public ClientSettings {
        seeds = List.copyOf(seeds);
    }

    public static ClientSettings of(String cluster) {
        return new ClientSettings(
                cluster,
                "main",
                List.of(),
                UnaryOperator.identity(),
                Duration.ofSeconds(1),
                new ReconnectBackoff(Duration.ofMillis(50), Duration.ofSeconds(1)),
                ClientBounds.defaults(),
                false,
                null);
    }

    String prefix() {
        return ClientRequest.prefix(cluster, group);
    }

    public ClientSettings withGroup(String name) {
        return new ClientSettings(
                cluster, name, seeds, tcp, connectTimeout, backoff, bounds, readsFromFollowers, clusterId);
    }

    public ClientSettings withSeeds(List<Endpoint> all) {
        return new ClientSettings(
                cluster, group, all, tcp, connectTimeout, backoff, bounds, readsFromFollowers, clusterId);
    }

    public ClientSettings withTcp(UnaryOperator<TcpClient> next) {
        return new ClientSettings(
                cluster,
                group,
                seeds,
                client -> next.apply(tcp.apply(client)),
                connectTimeout,
                backoff,
                bounds,
                readsFromFollowers,
                clusterId);
    }

    public ClientSettings with(ClientBounds other) {
        return new ClientSettings(
                cluster, group, seeds, tcp, connectTimeout, backoff, other, readsFromFollowers, clusterId);
    }

    public ClientSettings withReadsFromFollowers() {
        return new ClientSettings(cluster, group, seeds, tcp, connectTimeout, backoff, bounds, true, clusterId);
    }

    public ClientSettings withClusterId(ClusterId id) {
        return new ClientSettings(cluster, group, seeds, tcp, connectTimeout, backoff, bounds, readsFromFollowers, id);
    }
}
