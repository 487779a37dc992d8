package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.api.session.GatewayClient;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.test.sim.check.Fingerprint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Carries requests and replies between members, and between clients and members, as its {@link NetworkModel} says.
 * There is one link for each direction between two nodes, which can be cut or disturbed. A packet passes if the link is
 * intact both when it leaves and when it arrives. A reply arrives only if the process that answered still runs. Only
 * the simulation's thread may use it.
 */
public final class SimNetwork {

    private static final NetworkObserver NOBODY = new NetworkObserver() {};

    private final Simulation simulation;
    private final NetworkRandomness chance;
    private final FaultLog faults;
    private final Firewall firewall;
    private final MessageFraming framing;
    private final PacketTransport packets;
    private final Traffic traffic = new Traffic();
    private final SortedMap<NodeId, SortedMap<NodeId, SimLink>> links = new TreeMap<>();
    private final SortedMap<NodeId, SimTransport> servers = new TreeMap<>();
    /** Where nodes are that have moved. */
    private final SortedMap<NodeId, String> addresses = new TreeMap<>();

    private final List<NetworkObserver> observers = new ArrayList<>();

    private final SortedMap<String, NetworkObserver> groupObservers = new TreeMap<>();
    private final List<NodeId> nodes;

    private record Passed(NodeId from, NodeId to, Object message) {
        @Override
        public String toString() {
            return MessageText.of(from, to, message);
        }
    }

    /** A network that connects these nodes. */
    public SimNetwork(Simulation simulation, Collection<NodeId> nodes) {
        this.simulation = simulation;
        this.nodes = List.copyOf(nodes);
        this.chance = new NetworkRandomness(simulation.random("network"));
        this.faults = new FaultLog(simulation);
        this.firewall = new Firewall(faults);
        this.framing = new MessageFraming(chance, faults);
        this.packets = new PacketTransport(chance, faults);
        for (NodeId from : nodes) {
            nodes.forEach(to -> connect(from, to));
        }
    }

    private void connect(NodeId from, NodeId to) {
        links.computeIfAbsent(from, none -> new TreeMap<>())
                .computeIfAbsent(to, none -> new SimLink(simulation, chance.random(), faults, from, to));
    }

    /** Connects a client with the members it knows. */
    void join(NodeId client, List<NodeId> members) {
        for (NodeId member : members) {
            connect(client, member);
            connect(member, client);
        }
    }

    /** Gives a client links to all nodes, over which it can open {@link SimSocket}s. */
    public void addClient(NodeId client) {
        join(client, nodes);
    }

    /** A transport for one process of a node. It stops when the process dies. */
    public RaftTransport transport(SimProcess process, NodeId node) {
        return new SimTransport(this, process, node);
    }

    /** Creates a remote client that runs the production code and knows these nodes. */
    public <C, Q, R> RaftClient<C, Q, R> client(Codecs<C, Q, R> codecs, NodeId name, List<NodeId> nodes) {
        return SimGateway.client(codecs, this, name, nodes, ClientBounds.defaults());
    }

    /** Creates a client like {@link #client} that ignores cluster ids, and so talks to whichever cluster answers. */
    public <C, Q, R> RaftClient<C, Q, R> clientWithoutIds(Codecs<C, Q, R> codecs, NodeId name, List<NodeId> nodes) {
        Scheduler world = simulation.scheduler();
        ClientGateway gateway = new LegacyClientGateway(new SimClientLinks(this, name, nodes, ""), world);
        return new GatewayClient<>(codecs, gateway, ClientBounds.defaults(), world, Mono.empty());
    }

    /** How messages travel. */
    public NetworkModel model() {
        return chance.model();
    }

    /** Changes how messages travel from now on. */
    public void model(NetworkModel newModel) {
        chance.model(newModel);
    }

    /**
     * From now on, messages between members travel as the bytes of a codec. Without a codec they travel as objects,
     * which cannot be damaged.
     */
    public void codec(FrameCodec codec) {
        framing.codec(codec);
    }

    /** Adds an observer for all messages between members. */
    public void observe(NetworkObserver observer) {
        observers.add(observer);
    }

    /** Sets who is told when a request or a reply leaves a replica of one group. */
    void observe(String group, NetworkObserver observer) {
        groupObservers.put(group, observer);
    }

    NetworkObserver observerOf(String group) {
        return groupObservers.getOrDefault(group, NOBODY);
    }

    /** The names of the nodes, without the clients. */
    public List<NodeId> nodes() {
        return nodes;
    }

    /** The names of the remote clients that have been created so far, in alphabetical order. */
    public List<NodeId> clients() {
        return links.keySet().stream().filter(name -> !nodes.contains(name)).toList();
    }

    /**
     * The links of a remote client: those to the nodes that it knows, and those back.
     *
     * @throws IllegalArgumentException if no client of this name has been created
     */
    public List<SimLink> linksOf(NodeId client) {
        if (!clients().contains(client)) {
            throw new IllegalArgumentException(
                    "There is no client " + client + ", only " + clients() + ": create a client before you disturb it");
        }
        return links.getOrDefault(client, Collections.emptySortedMap()).keySet().stream()
                .flatMap(node -> Stream.of(link(client, node), link(node, client)))
                .toList();
    }

    /** Repairs or cuts the link from one node to another. The opposite direction stays as it is. */
    public void link(NodeId from, NodeId to, boolean isConnected) {
        link(from, to).setConnected(isConnected);
    }

    /**
     * Cuts these nodes off from all others, and connects them with each other. Partitions among the others stay, so
     * naming all nodes ends every partition.
     */
    public void separate(Collection<NodeId> together) {
        for (NodeId from : nodes) {
            for (NodeId to : nodes) {
                SimLink link = link(from, to);
                link.setPartitioned(
                        together.contains(from)
                                ? !together.contains(to)
                                : together.contains(to) || link.isPartitioned());
            }
        }
    }

    /** Whether messages can pass from one node to another: the link is not cut, and no partition separates them. */
    public boolean isLinked(NodeId from, NodeId to) {
        return link(from, to).isPassable();
    }

    /** The rules for who may connect to whom. */
    public Firewall firewall() {
        return firewall;
    }

    /**
     * Whether a node or client can call a node, and get its answer: no firewall rule blocks the call, and messages can
     * pass in both directions.
     */
    public boolean canCall(NodeId from, NodeId to) {
        return firewall.actionFor(from, to) == null && isLinked(from, to) && isLinked(to, from);
    }

    /**
     * Removes all cuts, partitions, firewall rules and slowdowns between these nodes. Their links to other nodes stay
     * as they are.
     */
    public void healAmong(Collection<NodeId> together) {
        firewall.openAmong(together);
        for (NodeId from : together) {
            for (NodeId to : together) {
                SimLink link = link(from, to);
                link.setConnected(true);
                link.setPartitioned(false);
                link.calm();
            }
        }
    }

    /**
     * The link from one node to another, or between a remote client and a node that it knows.
     *
     * @throws IllegalArgumentException if there is none
     */
    public SimLink link(NodeId from, NodeId to) {
        SortedMap<NodeId, SimLink> outgoing = links.get(from);
        SimLink link = outgoing == null ? null : outgoing.get(to);
        if (link == null) {
            throw new IllegalArgumentException(
                    "No link from " + from + " to " + to + ": the network has " + links.keySet());
        }
        return link;
    }

    /** Ends {@link SimLink#slow}, {@link SimLink#clog} and {@link SimLink#narrow} on all links. */
    public void calm() {
        links.values().forEach(outgoing -> outgoing.values().forEach(SimLink::calm));
    }

    /**
     * Resets the connection from one node to another, if there is one. All calls on it fail within 0.1 s, whether they
     * arrived or not. The next call after that opens a new connection. Of a client, this resets the {@link SimSocket}s.
     */
    public void reset(NodeId from, NodeId to) {
        SimTransport server = servers.get(from);
        if (server != null) {
            server.reset(to);
        }
        SimTransport callee = servers.get(to);
        if (callee != null) {
            callee.resetSocketsOf(from);
        }
    }

    /** Counts of the messages so far. */
    public Traffic traffic() {
        return traffic;
    }

    /** Counts of the faults so far. */
    public FaultCounts faultCounts() {
        return faults.counts();
    }

    /** The simulation that this network belongs to. */
    public Simulation simulation() {
        return simulation;
    }

    NetworkRandomness chance() {
        return chance;
    }

    FaultLog faults() {
        return faults;
    }

    MessageFraming framing() {
        return framing;
    }

    PacketTransport packets() {
        return packets;
    }

    void onRequestLeaves(NodeId from, NodeId to, RaftRequest request, int byteCount) {
        traffic.onBytes(from, to, byteCount);
        observers.forEach(observer -> observer.onRequest(from, to, request));
    }

    void onRequestArrives(NodeId from, NodeId to, RaftRequest request) {
        note(from, to, request, MessageContent.fingerprint(request));
        traffic.onRequestDelivered(from, to);
        observers.forEach(observer -> observer.onRequestArrived(from, to, request));
    }

    void onReplyLeaves(NodeId from, NodeId to, RaftRequest request, RaftResponse response) {
        observers.forEach(observer -> observer.onReply(from, to, request, response));
    }

    void onReplyArrives(NodeId from, NodeId to, RaftRequest request, RaftResponse response, int byteCount) {
        note(from, to, response, MessageContent.fingerprint(response));
        traffic.onBytes(from, to, byteCount);
        observers.forEach(observer -> observer.onReplyArrived(from, to, request, response));
    }

    /** Whether a node or a client has this name. */
    public boolean hasNode(NodeId node) {
        return links.containsKey(node);
    }

    /** Opens a node's port, unless another process of the node has one open. */
    boolean open(NodeId node, SimTransport server) {
        return servers.putIfAbsent(node, server) == null;
    }

    void close(NodeId node, SimTransport server) {
        servers.remove(node, server);
    }

    /**
     * Gives a node that is down another address. Others reach it when they learn of that from the members, or from the
     * node.
     */
    public void move(NodeId node) {
        String before = address(node);
        int at = before.indexOf('@');
        int count = at < 0 ? 0 : Integer.parseInt(before.substring(at + 1));
        addresses.put(node, firstAddress(node) + '@' + (count + 1));
    }

    /** The current address of a node. */
    public String address(NodeId node) {
        return addresses.getOrDefault(node, firstAddress(node));
    }

    /** Where a node is for all who have not heard that it has moved. */
    static String firstAddress(NodeId node) {
        return "sim://" + node;
    }

    /** The listening transport of a node, or null if nobody listens there. */
    @Nullable
    SimTransport server(NodeId node) {
        return servers.get(node);
    }

    /** Takes note of a message that arrived. */
    void note(NodeId from, NodeId to, Object message, long fingerprint) {
        long way = Fingerprint.combine(Fingerprint.of(from.value()), Fingerprint.of(to.value()));
        simulation.note(new Passed(from, to, message), Fingerprint.combine(way, fingerprint));
    }
}
