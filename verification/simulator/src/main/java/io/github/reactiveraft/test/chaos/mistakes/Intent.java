package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.RaftView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The cluster that the operator means, and what was done to it since it was last in order. From this follows what must
 * work: the checks never ask the nodes whether they are healthy.
 */
final class Intent<C, Q, R> {

    private static final int UNDECIDED = 0;

    private final Site<C, Q, R> site;

    /** Every membership that can be in force: the last one that was in order, and all that were asked for since. */
    private final List<Members> named = new ArrayList<>();

    private final Set<NodeId> damaged = new TreeSet<>();
    private int history = UNDECIDED;
    private boolean isWithoutId;

    Intent(Site<C, Q, R> site) {
        this.site = site;
    }

    static Members membersOf(Collection<NodeId> voters) {
        return Members.of(voters.stream().map(NodeId::value).toArray(String[]::new));
    }

    /** From now on, the operator means the cluster of this node. Nothing is expected of it until it is in order. */
    void adopt(Host<C, Q, R> host) {
        history = site.histories().numberOf(host.clusterId());
        damaged.addAll(site.ids());
        site.note("The operator goes on with cluster " + history);
    }

    /** Gives up the cluster, until another one is adopted. */
    void abandon() {
        history = UNDECIDED;
        damaged.addAll(site.ids());
    }

    boolean isDecided() {
        return history != UNDECIDED;
    }

    /** While this is set, there is only one cluster, and nodes without an id belong to it. */
    void withoutId(boolean enabled) {
        isWithoutId = enabled;
    }

    void onInOrder(Members members) {
        named.clear();
        named.add(members);
        damaged.clear();
        site.hosts(this::isStranger).forEach(this::onDamaged);
    }

    void onAskedFor(Members members) {
        named.add(members);
    }

    void onDamaged(Host<C, Q, R> host) {
        damaged.add(host.id());
    }

    /** The voters when the cluster was last in order. */
    SortedSet<NodeId> voters() {
        return named.get(0).voters();
    }

    boolean isIntact(NodeId node) {
        return !damaged.contains(node);
    }

    boolean belongs(Host<C, Q, R> host) {
        return host.clusterId().isEmpty() ? isWithoutId : site.histories().numberOf(host.clusterId()) == history;
    }

    boolean isStranger(Host<C, Q, R> host) {
        return host.clusterId().isPresent() && !belongs(host);
    }

    /** Whether the intact nodes are a majority, whichever of the memberships is in force. */
    boolean hasHealthyQuorum() {
        return isDecided()
                && named.stream()
                        .map(Members::voters)
                        .allMatch(
                                voters -> voters.stream().filter(this::isIntact).count() > voters.size() / 2);
    }

    /** The intact nodes that are voters in all of the memberships. */
    List<Host<C, Q, R>> healthyVoters() {
        return site.hosts(host -> isDecided()
                && isIntact(host.id())
                && named.stream().allMatch(members -> members.voters().contains(host.id())));
    }

    /** The node of the cluster that leads in the latest term. */
    Optional<Host<C, Q, R>> leader() {
        return site.hosts(host -> belongs(host) && host.node().isPresent()).stream()
                .filter(host ->
                        host.view().filter(view -> view.role() == Role.LEADER).isPresent())
                .max(Comparator.comparingLong(host -> host.view().orElseThrow().term()));
    }

    /** The leader's membership, once it is committed. */
    Optional<Membership> membership() {
        return leader().flatMap(Host::view)
                .filter(view -> view.memberships().index() <= view.commitIndex())
                .map(RaftView::membership);
    }
}
