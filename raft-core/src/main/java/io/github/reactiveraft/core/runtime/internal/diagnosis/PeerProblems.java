package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.internal.compat.ReleasedTexts;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.runtime.internal.peer.PeerFacts;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Names what is wrong with another member, by how it answers or why it does not. */
final class PeerProblems {

    private static final String CORRECT_ADDRESS = "correct the address of %s";
    private static final String CORRECT_NAME = "; if it is right, correct the name on the node that has the wrong one";
    static final String CHECK_DEVICE = "check the device of %s, and what else uses it";
    private static final String IF_MAJORITY_IS_LOST =
            "if a majority has lost its data, recover by force (raft log unsafe-recover, or unsafe-recover-host) or restore a backup";

    /** Whoever refuses for one of these reasons is not meant, so its data is of no interest. */
    private static final Set<Reason> MISDIRECTED =
            EnumSet.of(Reason.CLUSTER, Reason.GROUP, Reason.TARGET, Reason.VERSION);

    private final MemberFacts member;
    private final PeerFacts contact;
    private final NodeFacts facts;
    private final boolean reachesNobody;

    private PeerProblems(MemberFacts member, NodeFacts facts, boolean reachesNobody) {
        this.reachesNobody = reachesNobody;
        this.facts = facts;
        this.member = member;
        this.contact = member.contact();
    }

    /** At most one for each member. */
    static List<Problem> of(List<MemberFacts> members, NodeFacts facts) {
        List<PeerFacts> voters = members.stream()
                .filter(member -> facts.quorum().membership().hasVoter(member.id()))
                .map(MemberFacts::contact)
                .toList();
        boolean reachesNobody =
                !voters.isEmpty() && voters.stream().allMatch(voter -> voter.silence() != null && !voter.isHeard());
        return members.stream()
                .flatMap(member -> Stream.ofNullable(new PeerProblems(member, facts, reachesNobody).find()))
                .toList();
    }

    /** Of a follower that hears its leader, but cannot call it. */
    static Problem leaderNotCallable(NodeFacts facts, NodeId leader, String address) {
        Problem.Wording wording = new Problem.Wording(
                null,
                "cannot connect to " + leader + " at " + address,
                "open the way to that port, or " + CORRECT_ADDRESS);
        return facts.problem(ProblemCode.ONE_WAY, leader, wording).withProbes(Readiness.DEGRADED, true);
    }

    private @Nullable Problem withoutCalls() {
        return member.connection() == MemberFacts.Connection.INCOMING_BROKEN
                ? problem(
                        ProblemCode.ONE_WAY,
                        "cannot connect to " + facts.self() + " at " + facts.address(),
                        "open the way from %s to that port, or correct the address")
                : null;
    }

    private @Nullable Problem find() {
        Duration silence = contact.silence();
        if (silence != null) {
            return unreachable(silence, contact.failure());
        }
        Refused refusal = contact.refusal();
        Refused objection = member.objection();
        if (objection != null && (refusal == null || !MISDIRECTED.contains(refusal.reason()))) {
            return objected(objection);
        }
        Problem refused = refusal == null ? null : refused(refusal);
        if (refused != null) {
            return refused;
        }
        Refused entriesRefusal = contact.entriesRefusal();
        if (entriesRefusal != null) {
            return overloaded(entriesRefusal);
        }
        return facts.hasLeader() ? withoutCalls() : withoutVote();
    }

    /** Without a leader, this node may be the odd one, and its data may still be the only good copy. */
    private Problem objected(Refused objection) {
        return switch (objection.reason()) {
            case SUPERSEDED ->
                problem(
                        ProblemCode.DATA_OUTDATED,
                        "does not count towards the quorum, because of outdated data",
                        "start %s in the directory that it had last");
            case CLUSTER ->
                problem(
                        ProblemCode.OTHER_CLUSTER,
                        objection.message(),
                        "does not count towards the quorum, because of data of another cluster",
                        // This node cannot tell a stranger in the member's place from a wrong address.
                        CORRECT_ADDRESS
                                + (facts.hasLeader()
                                        ? "; if it is right, and this is the cluster to keep, move the directory of %s aside and start it empty"
                                        : "; if it is right, see 'There are two clusters' in docs/operate/troubleshooting.md"));
            case VERSION ->
                problem(
                        ProblemCode.OTHER_VERSION,
                        objection.message(),
                        "does not count towards the quorum, because of an earlier release",
                        "upgrade %s");
            case SENDER ->
                problem(
                        ProblemCode.NOT_ADDED,
                        "does not count towards the quorum before a leader has admitted its empty directory",
                        facts.hasLeader()
                                ? "wait a moment for %s"
                                : "start the members that have run before, for which %s cannot vote yet, or "
                                        + IF_MAJORITY_IS_LOST);
            default ->
                problem(
                        ProblemCode.DATA_LOST,
                        "does not count towards the quorum, because of lost data or another directory",
                        "start %s in the directory that it had before, or "
                                + (facts.hasLeader() ? "replace it if that is lost" : IF_MAJORITY_IS_LOST));
        };
    }

    private @Nullable Problem withoutVote() {
        if (contact.isVoteLate()) {
            return problem(
                    ProblemCode.DISK_STALLED,
                    "stores no vote, as the disk or the process has stalled",
                    "ask %s for the reason, and check the device");
        }
        Status status = contact.status();
        // A member with newer entries would have started an election by then, unless others deny it their votes too.
        boolean isPassive = status != null && status.leader() == null && status.role() != Role.PRE_CANDIDATE;
        return facts.isElectionOverdue() && contact.isDenying() && isPassive
                ? problem(
                        ProblemCode.VOTE_DENIED,
                        "claims newer entries than this node without starting an election",
                        "look at the disk of %s, which may be full or damaged; see 'Damaged data' in docs/operate/troubleshooting.md")
                : null;
    }

    private Problem unreachable(Duration silence, @Nullable Throwable failure) {
        boolean isLeaderNotCallable = member.connection() == MemberFacts.Connection.OUTGOING_BROKEN;
        for (Throwable at = failure; at != null; at = at.getCause()) {
            if (at instanceof UnknownHostException) {
                return problem(
                        ProblemCode.UNKNOWN_HOST,
                        "has an unknown host name",
                        CORRECT_ADDRESS + ", or the host names that this machine knows");
            }
            if (at instanceof SSLException) {
                return problem(
                        ProblemCode.TLS,
                        DiagnosisPhrases.message(at),
                        "cannot be reached by TLS",
                        "check the certificates of %s and of this node, and that both use TLS");
            }
            if (at instanceof ProtocolException && !isLeaderNotCallable) {
                return problem(
                        ProblemCode.NOT_A_MEMBER,
                        "cannot be reached, as another program listens there or only one side uses TLS",
                        CORRECT_ADDRESS + ", or the use of TLS");
            }
        }
        String why = failure == null ? "no answer" : DiagnosisPhrases.message(failure);
        if (contact.isHeard()) {
            // A member that cannot store a new term answers nothing either.
            return problem(
                    ProblemCode.ONE_WAY,
                    why,
                    "sends requests, but cannot be reached there",
                    CORRECT_ADDRESS + ", or open the way to it"
                            + (failure == null ? "; if both are right, check its disk" : ""));
        }
        return contact.isKnown() || member.wasMet()
                ? problem(
                        ProblemCode.UNREACHABLE,
                        why,
                        Problem.Wording.HAS + " not answered for " + DiagnosisPhrases.duration(silence),
                        "start %s again, or fix the network"
                                + (reachesNobody
                                        ? "; " + facts.self() + " reaches no other voter, so it may be cut off itself"
                                        : ""))
                : problem(
                        ProblemCode.NOT_STARTED,
                        why,
                        Problem.Wording.HAS + " never answered",
                        "start %s, or correct the address");
    }

    private @Nullable Problem refused(Refused refusal) {
        return switch (refusal.reason()) {
            case TARGET -> problem(ProblemCode.WRONG_ADDRESS, "cannot be reached, as " + whoAnswers(), CORRECT_ADDRESS);
            case CLUSTER ->
                problem(
                        ProblemCode.OTHER_CLUSTER,
                        ReleasedTexts.withoutAdvice(refusal),
                        "cannot be reached, as a member of another cluster answers there",
                        CORRECT_ADDRESS + CORRECT_NAME);
            case GROUP ->
                problem(
                        ProblemCode.OTHER_GROUP,
                        ReleasedTexts.withoutAdvice(refusal),
                        "cannot be reached, as a member of another group answers there",
                        ReleasedTexts.reasonOf(refusal) == FailureReason.HOST_AND_SINGLE_NODE
                                ? "run all members as hosts or all as single nodes, because %s and this node differ in that"
                                : CORRECT_ADDRESS + CORRECT_NAME);
            case VERSION ->
                problem(
                        ProblemCode.OTHER_VERSION,
                        ReleasedTexts.withoutAdvice(refusal),
                        "speaks another version of the protocol",
                        "install the same release on %s and on this node");
            case SENDER ->
                problem(
                        ProblemCode.DIFFERENT_MEMBERS,
                        "refuses this node, because of a different list of members",
                        "compare the member lists of %s and of this node, and correct the wrong one");
            case NOT_RUNNING ->
                problem(ProblemCode.UNREACHABLE, "is starting or stopping", "wait a moment, or start %s again");
            case OVERLOADED -> overloaded(refusal);
            case MALFORMED ->
                problem(ProblemCode.REFUSED, refusal.message(), "refuses requests", "see to what %s says");
            // These are about this node's own data, and it reports them itself.
            case INCARNATION, SUPERSEDED, GONE -> null;
        };
    }

    private String whoAnswers() {
        Sender sender = contact.sender();
        return (sender == null || sender.node().equals(member.id()) ? "another member" : sender.node())
                + " answers there";
    }

    private Problem overloaded(Refused refusal) {
        return switch (ReleasedTexts.reasonOf(refusal)) {
            case DISK_FULL ->
                problem(ProblemCode.DISK_FULL, "takes no entries, as the disk is full", "free some space on %s");
            case DISK_STALLED ->
                problem(ProblemCode.DISK_STALLED, "takes no entries, as the disk has stalled", CHECK_DEVICE);
            default ->
                problem(ProblemCode.OVERLOADED, refusal.message(), "has too much to do", "see what keeps %s busy");
        };
    }

    private Problem problem(ProblemCode code, String predicate, String remedy) {
        return problem(code, "", predicate, remedy);
    }

    private Problem problem(ProblemCode code, String detail, String predicate, String remedy) {
        String subject = member.id() + " at " + member.address() + (detail.isEmpty() ? "" : " (" + detail + ")");
        return facts.problem(code, member.id(), new Problem.Wording(subject, predicate, remedy));
    }
}
