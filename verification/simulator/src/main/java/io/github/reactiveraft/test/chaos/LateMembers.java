package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.sim.SimCluster;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The initial members that have missed the bootstrap. They cannot vote before a leader has admitted them. */
final class LateMembers {

    private final SimCluster<?, ?, ?> cluster;
    private final Recognition recognition;
    private final int initialMemberCount;

    LateMembers(SimCluster<?, ?, ?> cluster, Recognition recognition, int initialMemberCount) {
        this.recognition = recognition;
        this.cluster = cluster;
        this.initialMemberCount = initialMemberCount;
    }

    /** Whether there is a late member, and the other voters have no majority without these. */
    boolean needAnyOf(IntPredicate nodes) {
        IntPredicate counts = node -> !isLate(node) && !nodes.test(node);
        Membership members = cluster.checks().membership();
        boolean hasMajority = members.equals(Membership.NONE)
                ? 2 * IntStream.range(0, initialMemberCount).filter(counts).count() > initialMemberCount
                : new Quorum(members).isReached(voter -> counts.test(cluster.number(voter)));
        return !hasMajority && IntStream.range(0, cluster.size()).anyMatch(this::isLate);
    }

    /** The condition of the known limit {@code LATE_MEMBER_CANNOT_VOTE}. */
    boolean leaveNoMajority() {
        return needAnyOf(this::isSpoiled)
                && IntStream.range(0, cluster.size()).filter(this::isVoter).anyMatch(this::isSpoiled);
    }

    /** The condition of the known limit {@code MAJORITY_DAMAGED}. */
    boolean isMajoritySpoiled() {
        Membership members = cluster.checks().membership();
        return !members.equals(Membership.NONE)
                && !new Quorum(members).isReached(voter -> !isSpoiled(cluster.number(voter)));
    }

    /** Throws a finding unless every voter that runs is unready, and names a true cause of the lack of a majority. */
    void requireTrueDiagnoses() {
        for (int node = 0; node < cluster.size(); node++) {
            RaftNode<?, ?, ?> running = cluster.node(node).orElse(null);
            if (running != null && isVoter(node) && !isLost(node)) {
                Diagnosis found = running.diagnosis();
                Finding.requireWording(
                        !running.health().isReady() && isTrue(found, running.status()),
                        () -> running.id() + " does not say that late or damaged members leave no majority: "
                                + running.health().readiness() + ", " + found);
            }
        }
    }

    private boolean isTrue(Diagnosis found, RaftStatus reporter) {
        // Only the log says which directories were admitted. Without it, a wiped member looks like a late one.
        boolean hasLostItsLog = reporter.storage() == StorageHealth.DAMAGED && reporter.lastIndex() == 0;
        IntPredicate hasCause = switch (found.cause()) {
            case NOT_ADDED -> node -> isLate(node) || (hasLostItsLog && isLost(node));
            case OTHER_CLUSTER ->
                node -> namesEarlyDamage(found, node) || namesEarlyDamage(found, cluster.number(reporter.node()));
            case LOG_DAMAGED -> this::isSpoiled;
            // A damaged member claims the entries that it may have lost, and starts no election. Before the first
            // commit, that keeps the others from starting one too.
            case VOTE_DENIED -> node -> isSpoiled(node) && (isMajoritySpoiled() || isBeforeFirstCommit());
            case DATA_LOST, DATA_OUTDATED, UNREACHABLE -> this::isLost;
            default -> node -> false;
        };
        return !found.members().isEmpty()
                && found.members().stream().mapToInt(cluster::number).allMatch(hasCause);
    }

    private boolean namesEarlyDamage(Diagnosis found, int node) {
        return isLate(node)
                && isSpoiled(node)
                && found.sentence().contains("the log of " + cluster.id(node) + " was damaged");
    }

    /** Between the first election and the first commit, each member is late that has not stored the cluster's id. */
    private boolean isLate(int node) {
        Membership members = cluster.checks().membership();
        if (members.equals(Membership.NONE)) {
            return isVoter(node)
                    && !recognition.hasHadData(node)
                    && cluster.checks().hasHadLeader();
        }
        return isVoter(node)
                && members.dataOf(cluster.id(node)) == 0
                && members.voters().stream().anyMatch(voter -> members.dataOf(voter) != 0);
    }

    private boolean isBeforeFirstCommit() {
        return cluster.checks().membership().equals(Membership.NONE);
    }

    private boolean isVoter(int node) {
        Membership members = cluster.checks().membership();
        return members.equals(Membership.NONE) ? node < initialMemberCount : members.hasVoter(cluster.id(node));
    }

    private boolean isSpoiled(int node) {
        return isLost(node)
                || cluster.status(node)
                        .filter(status -> status.storage() == StorageHealth.DAMAGED)
                        .isPresent();
    }

    private boolean isLost(int node) {
        return cluster.checks().isLost(cluster.id(node)) || recognition.hasOtherData(node);
    }
}
