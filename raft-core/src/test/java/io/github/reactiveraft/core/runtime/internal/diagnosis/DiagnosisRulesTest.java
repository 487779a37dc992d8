package io.github.reactiveraft.core.runtime.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.runtime.internal.peer.PeerFacts;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which cause n1 of five names if several hold. */
class DiagnosisRulesTest {

    private static final NodeId N1 = NodeId.of("n1");

    private final PeerFacts well = peer(null, null, null);
    private final PeerFacts dead = peer(Duration.ofSeconds(12), new IllegalStateException("refused"), null);
    private final PeerFacts unknownHost = peer(Duration.ofSeconds(1), new UnknownHostException("n"), null);
    private final PeerFacts otherCluster = peer(null, null, new Refused(Reason.CLUSTER, "This is 'x': look"));

    private static PeerFacts peer(@Nullable Duration silence, @Nullable Throwable failure, @Nullable Refused refusal) {
        return new PeerFacts(true, false, silence, failure, null, refusal, null, false, false, null);
    }

    private static Diagnosis withoutLeader(StorageHealth disk, PeerFacts... others) {
        return diagnose(disk, false, others);
    }

    private static Diagnosis diagnose(StorageHealth disk, boolean isLeading, PeerFacts... others) {
        List<NodeId> names =
                List.of("n1", "n2", "n3", "n4", "n5").stream().map(NodeId::of).toList();
        List<MemberFacts> members = new ArrayList<>();
        for (int i = 0; i < others.length; i++) {
            members.add(new MemberFacts(
                    names.get(i + 1), "a" + (i + 2), true, null, others[i], MemberFacts.Connection.NOT_BROKEN));
        }
        Role role = isLeading ? Role.LEADER : Role.FOLLOWER;
        NodeFacts facts = new NodeFacts(
                new RaftStatus(N1, role, 3, isLeading ? Optional.of(N1) : Optional.empty(), 9, 9, 9, disk),
                "main",
                "a1",
                isLeading ? Duration.ZERO : Duration.ofSeconds(1),
                false,
                isLeading ? Readiness.READY : Readiness.DEGRADED,
                new Quorum(new Membership(new TreeSet<>(names))));
        List<Problem> own = new ArrayList<>();
        LocalProblems.addDisk(facts, own);
        return new NodeProblems(facts, DiagnosisRules.complete(facts, own, members, List.of(), null)).diagnosis();
    }

    @Test
    void mostEasilyRepairedCauseComesFirstAndTheRestOfTheMajorityFollows() {
        assertThat(withoutLeader(StorageHealth.OK, otherCluster, dead, unknownHost, well))
                .isEqualTo(new Diagnosis(
                        Cause.UNREACHABLE,
                        List.of(NodeId.of("n3")),
                        "n1 has no leader, because n3 at a3 (refused) has not answered for 12 s: start n3 again, or"
                                + " fix the network"));
        assertThat(withoutLeader(StorageHealth.OK, otherCluster, dead, unknownHost, otherCluster)
                        .sentence())
                .endsWith("; then see to n2, n4 and n5");
    }

    @Test
    void whoIsNotNeededForAMajorityIsNotTheReason() {
        assertThat(withoutLeader(StorageHealth.OK, dead, dead, well, well).cause())
                .isEqualTo(Cause.ELECTION);
    }

    @Test
    void ownDiskComesBeforeOthers() {
        Diagnosis diagnosis = withoutLeader(StorageHealth.FULL, dead, dead, dead, well);

        assertThat(diagnosis.cause()).isEqualTo(Cause.DISK_FULL);
        assertThat(diagnosis.members()).containsExactly(N1);
        assertThat(diagnosis.sentence()).endsWith("free some space on n1; then see to n2, n3 and n4");
    }

    @Test
    void damagedLogComesAfterMembersThatMayHaveItsEntries() {
        assertThat(withoutLeader(StorageHealth.DAMAGED, dead, dead, well, well).cause())
                .isEqualTo(Cause.UNREACHABLE);
        assertThat(withoutLeader(StorageHealth.DAMAGED, well, well, well, well).cause())
                .isEqualTo(Cause.LOG_DAMAGED);
    }

    @Test
    void leaderNamesEveryoneWithTheSameProblem() {
        assertThat(diagnose(StorageHealth.OK, true, well, dead, well, dead).sentence())
                .isEqualTo(
                        "n1 leads, but n3 at a3 (refused) and n5 at a5 (refused) have not answered for 12 s: start n3"
                                + " and n5 again, or fix the network");
    }

    @Test
    void memberThatIsHeardButNotReachedIsNamedBeforeAnElectionIsOverdue() {
        PeerFacts oneWay =
                new PeerFacts(true, true, Duration.ofSeconds(12), null, null, null, null, false, false, null);

        Diagnosis diagnosis = withoutLeader(StorageHealth.OK, oneWay, well, well, well);

        assertThat(diagnosis.cause()).isEqualTo(Cause.ONE_WAY);
        assertThat(diagnosis.members()).containsExactly(NodeId.of("n2"));
    }
}
