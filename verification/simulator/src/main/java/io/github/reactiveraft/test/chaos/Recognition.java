package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimCluster;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Tells whether the members find each other, and recognise each other's data. */
final class Recognition {

    private final SimCluster<?, ?, ?> cluster;
    private final Machines machines;
    private final int initialMemberCount;
    private final boolean isReadmitting;

    /** The nodes that have had something to lose. */
    private final Set<NodeId> withData = new TreeSet<>();

    Recognition(SimCluster<?, ?, ?> cluster, Machines machines, ChaosPlan plan) {
        this.cluster = cluster;
        this.machines = machines;
        this.initialMemberCount = plan.nodeCount();
        this.isReadmitting = plan.has(Fault.READMIT_MEMBER);
        cluster.observe((node, effects, view) -> {
            if (!view.isEmpty()) {
                withData.add(node);
            }
        });
    }

    /**
     * Whether every other member has data, and has on disk which data directory this member has. Only then a member
     * that comes back with an empty disk is recognised: with one that never met it, or is empty too, it looks just like
     * a cluster that starts for the first time. Members that were added are recognised by what the log says.
     */
    boolean isMetByAll(int node) {
        return machines.trusted().stream()
                .filter(other -> other != node && node < initialMemberCount && other < initialMemberCount)
                .filter(other -> !machines.isChanging() || !machines.mayBeSpoiled(other))
                .map(cluster::id)
                .allMatch(other -> withData.contains(other)
                        && cluster.checks()
                                .disk(other)
                                .hardState()
                                .incarnations()
                                .containsKey(cluster.id(node)));
    }

    /** Whether a member has missed the bootstrap and has never had data, so that a leader admits any disk of it. */
    boolean awaitsFirstAdmission(int node) {
        NodeId id = cluster.id(node);
        Membership now = cluster.checks().membership();
        return !withData.contains(id)
                && now.dataOf(id) == 0
                && now.members().values().stream().anyMatch(member -> member.data() != 0);
    }

    /** Whether a node has had something to lose. The uncommitted entries of a bootstrap do not count. */
    boolean hasHadData(int node) {
        return withData.contains(cluster.id(node));
    }

    /** Whether a member has got a new disk, and the membership still names its former one. */
    boolean hasOtherData(int node) {
        Membership now = cluster.checks().membership();
        NodeId id = cluster.id(node);
        return now.hasMember(id) && now.dataOf(id) != 0 && !cluster.checks().counts(id, now);
    }

    /** Whether every other member has on disk that this member has started since. */
    boolean isMetByAllSince(int node, Incarnation then) {
        return machines.trusted().stream()
                .filter(other -> other != node)
                .map(other ->
                        cluster.checks().disk(cluster.id(other)).hardState().incarnations())
                .map(known -> known.get(cluster.id(node)))
                .allMatch(known -> known != null && known.continues(then) && !known.equals(then));
    }

    /** Whether others find a node, and its data count, or will count without anybody's help. */
    private boolean isFit(int node, Membership membership) {
        Member member = membership.members().get(cluster.id(node));
        boolean isFound = !machines.hasMoved(node)
                || (member != null && member.address().equals(cluster.network().address(cluster.id(node))));
        return member == null
                || (isFound
                        && !machines.isLost(node)
                        && (isReadmitting || cluster.checks().counts(cluster.id(node), membership)));
    }

    /** Those whom their membership, if they have one, names as they are. */
    List<Integer> fit() {
        Membership now = cluster.checks().membership();
        Membership target = now.target() == null ? now : now.target();
        return machines.trusted().stream()
                .filter(node -> isFit(node, now) && isFit(node, target))
                .toList();
    }

    /** Whether no change of the members is under way, and the data of all members count. */
    boolean isSettled() {
        Membership now = cluster.checks().membership();
        return now.target() == null
                && !now.isJoint()
                && now.members().keySet().stream()
                        .allMatch(node -> cluster.checks().counts(node, now));
    }
}
