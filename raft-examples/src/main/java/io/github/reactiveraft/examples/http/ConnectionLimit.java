package io.github.reactiveraft.examples.http;

import io.netty.channel.Channel;
import java.net.SocketAddress;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.netty.ChannelPipelineConfigurer;
import reactor.netty.ConnectionObserver;

/**
 * Limits the number of connections. If there are too many, an idle one is closed: one whose last request was refused as
 * too many, else the one that is idle longest, which may be a probe that has not sent its request yet; connections with
 * a request under way stay, also those that watch. Runs on the server's thread only.
 */
public final class ConnectionLimit implements ChannelPipelineConfigurer {

    private final HttpLimits limits;

    /** Connections without a complete request, the longest idle first. */
    private final Set<RequestReadTimeout> idle = new LinkedHashSet<>();

    private final Set<RequestReadTimeout> busy = new HashSet<>();

    /** Those of the idle ones whose last request was refused as too many. */
    private final Set<RequestReadTimeout> refused = new LinkedHashSet<>();

    public ConnectionLimit(HttpLimits limits) {
        this.limits = limits;
    }

    /** Adds a new connection, or closes it if all others are busy. */
    @Override
    public void onChannelInit(ConnectionObserver observer, Channel channel, @Nullable SocketAddress remote) {
        if (idle.size() + busy.size() >= limits.connectionCount() && !makeRoom()) {
            var unused = channel.close();
            return;
        }
        RequestReadTimeout connection = new RequestReadTimeout(this, channel, limits.request());
        channel.pipeline().addFirst(connection);
        idle.add(connection);
        channel.closeFuture().addListener(closed -> remove(connection));
    }

    private boolean makeRoom() {
        if (idle.isEmpty()) {
            return false;
        }
        RequestReadTimeout leaving =
                (refused.isEmpty() ? idle : refused).iterator().next();
        idle.remove(leaving);
        refused.remove(leaving);
        leaving.close();
        return true;
    }

    /** Restarts the idle time when a request begins; false if the connection sends it while it waits for an answer. */
    boolean requestBegins(RequestReadTimeout connection) {
        refused.remove(connection);
        return idle.remove(connection) && idle.add(connection);
    }

    void answering(RequestReadTimeout connection) {
        refused.remove(connection);
        if (idle.remove(connection)) {
            busy.add(connection);
        }
    }

    boolean isOverloaded() {
        return busy.size() > limits.busyCount();
    }

    void answered(RequestReadTimeout connection, boolean wasRefused) {
        if (busy.remove(connection)) {
            idle.add(connection);
            if (wasRefused) {
                refused.add(connection);
            }
        }
    }

    private void remove(RequestReadTimeout connection) {
        idle.remove(connection);
        busy.remove(connection);
        refused.remove(connection);
        connection.cancelDeadline();
    }
}
