package io.github.reactiveraft.test;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.test.sim.SimNetwork;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Who leads, as somebody sees it who sees everything: a leader that is paused, or cannot reach a majority of running
 * nodes, leads nobody, whatever it takes itself for.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
final class LeaderFinder<C, Q, R> {

    private final List<ClusterNode<C, Q, R>> nodes;
    private final Supplier<Membership> membership;
    private final SimNetwork network;

    LeaderFinder(List<ClusterNode<C, Q, R>> nodes, Supplier<Membership> membership, SimNetwork network) {
        this.nodes = nodes;
        this.membership = membership;
        this.network = network;
    }

    /** The leader; of two, of whom one does not know yet that it is none any more, the later. */
    Optional<ClusterNode<C, Q, R>> current() {
        return nodes.stream()
                .filter(node -> node.isLeader() && node.isRunning() && isInMajority(node))
                .max(Comparator.comparingLong(
                        node -> node.status().map(RaftStatus::term).orElse(0L)));
    }

    /** The leader, if it and every running node that it can talk to has applied everything in its log. */
    Optional<ClusterNode<C, Q, R>> converged() {
        return current().filter(this::isConverged);
    }

    private boolean isConverged(ClusterNode<C, Q, R> leader) {
        long end = leader.status().map(RaftStatus::lastIndex).orElse(0L);
        return nodes.stream()
                .filter(node -> isReachable(node, leader))
                .allMatch(node -> node.status()
                        .filter(status -> status.lastApplied() == end)
                        .isPresent());
    }

    private boolean isInMajority(ClusterNode<C, Q, R> node) {
        SortedSet<NodeId> reachable = new TreeSet<>();
        nodes.stream().filter(other -> isReachable(other, node)).forEach(other -> reachable.add(other.id()));
        return new Quorum(membership.get()).isReached(reachable);
    }

    private boolean isReachable(ClusterNode<C, Q, R> node, ClusterNode<C, Q, R> from) {
        return node.isRunning() && network.canCall(from.id(), node.id());
    }
}
