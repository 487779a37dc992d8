package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;

/** One {@link PeerClient} for each other member, as the membership changes. For any thread. */
public final class PeerClients {

    private static final Logger LOG = LoggerFactory.getLogger(PeerClients.class);

    /** A removed member is still sent the log for a moment, and one that is to be added is asked first. */
    private static final int UNUSED_LIMIT = 5;

    private final GroupContext group;
    private final RaftTransport transport;
    private final Supplier<RaftView> views;
    private final Consumer<PeerReply> onVerdict;
    private final @Nullable Handshaker handshaker;
    private final Map<NodeId, PeerClient> clients = new ConcurrentSkipListMap<>();
    /** For how many calls of {@link #prune} a node has been of no use; on the loop only. */
    private final Map<NodeId, Integer> unused = new TreeMap<>();

    /** The addresses that nodes have told of themselves. */
    private final Map<NodeId, Told> told = new ConcurrentSkipListMap<>();

    /** @param isNews whether the node has ever told another address than the transport used */
    private record Told(Sender by, String address, boolean isNews) {}

    /**
     * @param onVerdict see {@link PeerClient}
     * @param handshaker null for clients without handshakes
     */
    public PeerClients(
            GroupContext group,
            RaftTransport transport,
            Supplier<RaftView> views,
            Consumer<PeerReply> onVerdict,
            @Nullable Handshaker handshaker) {
        this.handshaker = handshaker;
        this.group = group;
        this.transport = transport;
        this.views = views;
        this.onVerdict = onVerdict;
    }

    /** All other members at present, learners included. */
    public List<PeerClient> members() {
        return of(views.get().membership().members().keySet());
    }

    /** Throws {@link IllegalArgumentException} if the transport has no address of one of the other members. */
    public void requireAddresses() {
        members().forEach(peer -> transport.peer(peer.id()));
    }

    /** The other members that vote at present. */
    public List<PeerClient> voters() {
        Membership membership = views.get().membership();
        SortedSet<NodeId> voters = new TreeSet<>(membership.voters());
        voters.addAll(membership.outgoing());
        return of(voters);
    }

    private List<PeerClient> of(Collection<NodeId> nodes) {
        return nodes.stream()
                .filter(node -> !node.equals(group.self()))
                .map(this::client)
                .toList();
    }

    private static boolean isNew(NodeId node, Membership membership, SortedMap<NodeId, Long> present) {
        long data = membership.dataOf(node);
        Long before = present.put(node, data);
        return before == null || before != data;
    }

    /**
     * Tells the transport the addresses that the log has. An address that it does not understand costs the connection
     * to one member only.
     */
    public void locate(RaftView view) {
        view.membership().members().forEach((node, member) -> locateIfUsable(node, member.address()));
    }

    private void locateIfUsable(NodeId node, String address) {
        ifUsable(node, () -> locate(node, address));
    }

    private void ifUsable(NodeId node, Runnable locating) {
        try {
            locating.run();
        } catch (IllegalArgumentException unusable) {
            LOG.warn("node={} has no usable address of {}: {}", group.logName(), node, unusable.getMessage());
        }
    }

    /**
     * Tells the transport an address, unless it is empty.
     *
     * @throws IllegalArgumentException if the transport does not understand it
     */
    public void locate(NodeId node, String address) {
        if (!address.isEmpty()) {
            transport.locate(node, address);
            client(node);
        }
    }

    /**
     * Connects to a node anew, at this address first, unless that is empty.
     *
     * @throws IllegalArgumentException if the transport does not understand it
     */
    public void prefer(NodeId node, String address) {
        if (!address.isEmpty()) {
            transport.prefer(node, address);
            client(node);
        }
    }

    /** Like {@link #prefer}, but an address that the transport does not understand is only logged. */
    public void tryFirst(NodeId node, String address) {
        ifUsable(node, () -> prefer(node, address));
    }

    /**
     * A node tells its address. That is used if no other one works, or if somebody else answers in the member's name
     * there. The address of a node with the data of another cluster is of no use.
     */
    public void introduced(Sender from, String address) {
        RaftView view = views.get();
        NodeId node = from.node();
        Handshake handshake = view.binding().handshakes().of(from);
        boolean isStranger =
                handshake != null && handshake.hasData() && !view.isEmpty() && view.strangerRefusal(from) != null;
        if (address.isEmpty() || isStranger || node.equals(group.self())) {
            return;
        }
        Told before = told.get(node);
        boolean isNews = (before != null && before.isNews())
                || !address.equals(client(node).address());
        told.put(node, new Told(from, address, isNews));
        locateIfUsable(node, address);
        Sender answering = client(node).answeredBy();
        boolean isMember = view.membership().dataOf(node) == from.incarnation().drawn();
        if (isMember
                && answering != null
                && answering.incarnation().drawn() != from.incarnation().drawn()
                && !address.equals(client(node).address())) {
            tryFirst(node, address);
        }
    }

    /** The address that a member has told, if the transport uses that one and the log has another; else null. */
    public @Nullable String movedTo(NodeId node) {
        Told latest = told.get(node);
        RaftView view = views.get();
        Member member = view.membership().members().get(node);
        if (latest == null || member == null) {
            return null;
        }
        // A plain membership has no addresses, and gets them only if a member has left the address of the settings.
        boolean hasMoved = (latest.isNews() || !view.membership().isPlain())
                && !latest.address().equals(member.address())
                && latest.address().equals(client(node).address())
                && latest.by().equals(client(node).answeredBy())
                && view.recognises(latest.by());
        return hasMoved ? latest.address() : null;
    }

    /**
     * The address of this node, if the log has another one and this one is certainly right; else null. It is if there
     * is no other member, or if the node listens where its settings name it. Otherwise others may know it by a host
     * name.
     */
    public @Nullable String ownMove() {
        Membership members = views.get().membership();
        Member logged = members.members().get(group.self());
        String own = transport.advertisedAddress();
        if (logged == null
                || members.isPlain()
                || own.isEmpty()
                || own.equals(logged.address())
                || !Member.isAddress(own)) {
            return null;
        }
        boolean isCertain = members.members().size() == 1
                || (transport.known().contains(group.self())
                        && own.equals(transport.peer(group.self()).address()));
        return isCertain ? own : null;
    }

    /** Where this node reaches the members and is reached itself, as far as the transport has addresses. */
    public SortedMap<NodeId, String> addresses() {
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        String own = transport.advertisedAddress();
        if (!own.isEmpty()) {
            members().forEach(peer -> addresses.put(peer.id(), peer.address()));
            addresses.put(group.self(), own);
            addresses.values().removeIf(address -> !Member.isAddress(address));
        }
        return addresses;
    }

    /** The other members, and the nodes that the transport was given an address for. */
    public List<PeerClient> membersAndSeeds() {
        SortedSet<NodeId> nodes =
                new TreeSet<>(views.get().membership().members().keySet());
        nodes.addAll(transport.known());
        return of(nodes);
    }

    /** Forgets nodes that have been neither members nor seeds for some calls; on the loop only. */
    public void prune() {
        RaftView view = views.get();
        Set<NodeId> seeds = transport.known();
        for (NodeId node : List.copyOf(clients.keySet())) {
            boolean isNeeded = view.membership().hasMember(node)
                    || view.membership().end().hasMember(node)
                    || view.memberships().at(view.commitIndex()).hasMember(node)
                    || node.equals(view.leader())
                    || seeds.contains(node);
            if (isNeeded) {
                unused.remove(node);
            } else if (unused.merge(node, 1, Integer::sum) > UNUSED_LIMIT) {
                unused.remove(node);
                clients.remove(node);
                told.remove(node);
                transport.forget(node);
            }
        }
    }

    /** The client for one node, member or not. */
    public PeerClient client(NodeId node) {
        return clients.computeIfAbsent(node, id -> new PeerClient(group, transport, id, onVerdict, handshaker));
    }

    /** The client for a node that is or was a member, or was asked for; else null. */
    public @Nullable PeerClient known(NodeId node) {
        return clients.get(node);
    }

    /**
     * Each other member as soon as the membership has it, those of the first view at once. One that has lost its data,
     * and was re-added, comes once more.
     */
    public Flux<PeerClient> arrivals(Flux<RaftView> changes) {
        return Flux.defer(() -> {
            SortedMap<NodeId, Long> present = new TreeMap<>();
            return changes.map(RaftView::membership).distinctUntilChanged().concatMapIterable(membership -> {
                present.keySet().retainAll(membership.members().keySet());
                return membership.members().keySet().stream()
                        .filter(node -> !node.equals(group.self()) && isNew(node, membership, present))
                        .map(this::client)
                        .toList();
            });
        });
    }
}
