package io.github.reactiveraft.core.runtime.peer;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.NodeParts;
import java.util.Collection;
import java.util.List;
import java.util.Map;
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

    private final NodeParts parts;
    private final Supplier<RaftView> views;
    private final Consumer<PeerReply> onVerdict;
    private final Map<NodeId, PeerClient> clients = new ConcurrentSkipListMap<>();
    /** The addresses that nodes have told of themselves, unless they were known before. */
    private final Map<NodeId, Told> told = new ConcurrentSkipListMap<>();

    private record Told(Sender by, String address) {}

    /** @param onVerdict see {@link PeerClient} */
    public PeerClients(NodeParts parts, Supplier<RaftView> views, Consumer<PeerReply> onVerdict) {
        this.parts = parts;
        this.views = views;
        this.onVerdict = onVerdict;
    }

    /** All other members at present, learners included. */
    public List<PeerClient> members() {
        return of(views.get().membership().members().keySet());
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
                .filter(node -> !node.equals(parts.self()))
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
        try {
            locate(node, address);
        } catch (IllegalArgumentException unusable) {
            LOG.warn("node={} has no usable address of {}: {}", parts.self(), node, unusable.getMessage());
        }
    }

    /**
     * Tells the transport an address, unless it is empty.
     *
     * @throws IllegalArgumentException if the transport does not understand it
     */
    public void locate(NodeId node, String address) {
        if (!address.isEmpty()) {
            parts.transport().locate(node, address);
        }
    }

    /** A node has started, and tells its address. That is used if no other one works. */
    void introduced(Sender from, String address) {
        NodeId node = from.node();
        if (address.isEmpty()) {
            return;
        }
        if (told.containsKey(node) || (told.size() < Membership.MAX_MEMBERS && isNews(node, address))) {
            told.put(node, new Told(from, address));
        }
        locateIfUsable(node, address);
    }

    /** Also if only the log has another one: the node may be back at the address that the settings have. */
    private boolean isNews(NodeId node, String address) {
        Member member = views.get().membership().members().get(node);
        return !address.equals(address(node))
                || (member != null
                        && !member.address().isEmpty()
                        && !member.address().equals(address));
    }

    /**
     * The new address of a node that has moved, told it, and answers there only; else null.
     *
     * @param data the number of the data that it has to answer with; 0 for those that are known here
     */
    public @Nullable String movedTo(NodeId node, long data) {
        Told latest = told.get(node);
        if (latest == null || !latest.address().equals(address(node))) {
            return null;
        }
        boolean isMeant = data == 0
                ? views.get().recognises(latest.by())
                : latest.by().incarnation().drawn() == data;
        return isMeant ? latest.address() : null;
    }

    private String address(NodeId node) {
        try {
            return client(node).address();
        } catch (IllegalArgumentException unknown) {
            return "";
        }
    }

    /** The client for one node, member or not. */
    public PeerClient client(NodeId node) {
        return clients.computeIfAbsent(node, id -> new PeerClient(parts, id, onVerdict));
    }

    /** The client for a node that is or was a member, or was asked for; else null. */
    public @Nullable PeerClient known(NodeId node) {
        return clients.get(node);
    }

    /**
     * Each other member as soon as the membership has it, those of the first view at once. One that has lost its data,
     * and was taken in again, comes once more.
     */
    public Flux<PeerClient> arrivals(Flux<RaftView> changes) {
        return Flux.defer(() -> {
            SortedMap<NodeId, Long> present = new TreeMap<>();
            return changes.map(RaftView::membership).distinctUntilChanged().concatMapIterable(membership -> {
                present.keySet().retainAll(membership.members().keySet());
                return membership.members().keySet().stream()
                        .filter(node -> !node.equals(parts.self()) && isNew(node, membership, present))
                        .map(this::client)
                        .toList();
            });
        });
    }
}
