package io.github.reactiveraft.test.remote;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.internal.CatalogClient;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.api.session.ClientBudget;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.transport.rsocket.internal.client.ClientConnections;
import io.github.reactiveraft.transport.rsocket.internal.client.ClientSettings;
import io.github.reactiveraft.transport.rsocket.internal.client.ClusterLinks;
import io.github.reactiveraft.transport.rsocket.internal.client.SharedConnector;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.EventLoops;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import reactor.core.scheduler.Scheduler;

/**
 * Creates production remote clients in a simulation. Each one is a process of its own, whose name identifies it in the
 * network. The seed chooses the order of its seeds, and whether it spreads its reads over the followers. A client keeps
 * its connections alive until it is closed. Only the simulation's thread may use it.
 */
public final class RemoteClients {

    /** The name of every simulated cluster whose settings do not change it. */
    private static final String CLUSTER = "simulated";

    private final ClientSettings settings;
    private final EventLoops loops;

    private RemoteClients(SimNetwork network, String name, ClientSettings base, List<NodeId> seeds) {
        Scheduler world = network.simulation().scheduler();
        RandomGenerator random = network.simulation().random("remote client " + name);
        ClientSockets sockets = new ClientSockets(network, NodeId.of(name), world);
        List<Endpoint> endpoints = new ArrayList<>();
        for (NodeId seed : seeds) {
            endpoints.add(random.nextInt(endpoints.size() + 1), sockets.endpoint(seed, network.address(seed)));
        }
        ClientSettings seeded = base.withSeeds(endpoints).withTcp(ClientSockets::withoutResolver);
        this.settings = random.nextBoolean() ? seeded.withReadsFromFollowers() : seeded;
        this.loops = EventLoops.of(sockets, world);
    }

    /**
     * Creates a client of nodes, which has all of them as seeds.
     *
     * @param timeout how long it retries a call that has failed or whose outcome is unknown
     */
    public static <C, Q, R> RaftClient<C, Q, R> ofNodes(SimCluster<C, Q, R> cluster, String name, Duration timeout) {
        SimNetwork network = cluster.network();
        return ofNodes(network, cluster.codecs(), name, ClientBounds.defaults().withPatience(timeout), network.nodes());
    }

    /** Creates a client of nodes with these limits and seeds. */
    public static <C, Q, R> RaftClient<C, Q, R> ofNodes(
            SimNetwork network, Codecs<C, Q, R> codecs, String name, ClientBounds bounds, List<NodeId> seeds) {
        RemoteClients process =
                new RemoteClients(network, name, ClientSettings.of(CLUSTER).with(bounds), seeds);
        return ClusterLinks.over(process.settings, process.connections())
                .client(codecs, ClientBudget.unlimited(), () -> {});
    }

    /** Creates a client of hosts, which has all of them as seeds. The bounds apply to the client of each group. */
    public static HostClient ofHosts(SimNetwork network, String name, ClientBounds bounds) {
        ClientSettings settings = ClientSettings.of(CLUSTER).with(bounds).withGroup(HostAdmin.CATALOG_GROUP);
        RemoteClients process = new RemoteClients(network, name, settings, network.nodes());
        return new CatalogClient(new SharedConnector(process.settings, process.connections()));
    }

    private ClientConnections connections() {
        return ClientConnections.isolated(settings, loops);
    }
}
