package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.api.session.ClientBudget;
import io.github.reactiveraft.api.spi.GroupConnector;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Creates the clients of groups over one set of connections. */
public final class SharedConnector implements GroupConnector {
    private final ClientSettings settings;
    private final ClientConnections connections;

    /** The open clients by their numbers, so that they are closed in the same order in every run. */
    private final Map<Long, RaftClient<?, ?, ?>> open = new ConcurrentHashMap<>();

    private final ClientBudget budget;
    private final Mono<Void> close;
    private long clientCount;
    private boolean isClosed;

    public SharedConnector(ClientSettings settings, ClientConnections connections) {
        this.settings = settings;
        this.connections = connections;
        // The groups' shares can double this, and callers keep their commands beside the encoded ones.
        this.budget = new ClientBudget(
                Math.max(Runtime.getRuntime().maxMemory() / 8, settings.bounds().maxBytes()), open::size);
        this.close = Mono.fromSupplier(this::lastClients)
                .flatMapIterable(all -> all)
                .flatMap(RaftClient::close)
                .then(connections.close())
                .cache();
    }

    @Override
    public synchronized <C, Q, R> RaftClient<C, Q, R> connect(String group, Codecs<C, Q, R> codecs) {
        ClientRequest.prefix(settings.cluster(), group);
        if (isClosed) {
            throw new RaftException.Closed("This client is closed: make another one");
        }
        // The limits are meant for the application's commands.
        ClientBounds bounds = group.equals(HostAdmin.CATALOG_GROUP)
                ? ClientBounds.defaults().withPatience(settings.bounds().patience())
                : settings.bounds();
        ClusterLinks links =
                new ClusterLinks(settings.withGroup(group).with(bounds), connections, true, connections::addressesOf);
        long number = ++clientCount;
        RaftClient<C, Q, R> client = links.client(codecs, budget, () -> open.remove(number));
        open.put(number, client);
        return client;
    }

    private synchronized List<RaftClient<?, ?, ?>> lastClients() {
        isClosed = true;
        return List.copyOf(open.values());
    }

    @Override
    public Scheduler timers() {
        return connections.timers();
    }

    @Override
    public Mono<Void> close() {
        return close;
    }
}
