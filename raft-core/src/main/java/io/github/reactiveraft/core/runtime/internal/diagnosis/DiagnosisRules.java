package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.Problem.Wording;
import io.github.reactiveraft.api.session.ProblemCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds what is wrong with the other members to a node's own problems, and decides whom a missing leader or a waiting
 * change of the members is due to. Without a leader, only what is missing for a majority counts. A pure function.
 */
final class DiagnosisRules {

    private final NodeFacts facts;
    private final List<MemberFacts> members;
    private final List<Problem> all;

    private DiagnosisRules(NodeFacts facts, List<MemberFacts> members, List<Problem> known) {
        this.facts = facts;
        this.members = members;
        this.all = new ArrayList<>(known);
    }

    /**
     * Returns the problems of a node that is a member: those that are known, those with the other members, and the
     * cause of a missing leader or of a change of the members that waits.
     *
     * @param known the problems that the node has found with itself
     * @param members the other members, in the order of their names
     * @param withData if the node is empty, the members with data: only these can be elected
     * @param lateHeartbeats the time between the leader's heartbeats if that is so long that the node keeps losing its
     *     leader; else null
     */
    static List<Problem> complete(
            NodeFacts facts,
            List<Problem> known,
            List<MemberFacts> members,
            List<NodeId> withData,
            @Nullable Duration lateHeartbeats) {
        DiagnosisRules rules = new DiagnosisRules(facts, members, known);
        rules.all.addAll(PeerProblems.of(members, facts));
        // A leader that gets no answers sends fewer heartbeats, and other timing would not help.
        if (lateHeartbeats != null && !rules.has(ProblemCode.ONE_WAY)) {
            rules.all.add(facts.own(
                    ProblemCode.TIMING,
                    facts.self() + " loses its leader again and again, as heartbeats come only every "
                            + DiagnosisPhrases.duration(lateHeartbeats)
                            + ": give all members the same timing, and a longer one if the network is slow"));
        }
        if (!facts.hasLeader()) {
            rules.addLackOfLeader(withData);
        } else if (facts.byQuorum() != Readiness.READY) {
            rules.all.add(facts.own(ProblemCode.ELECTION, "has had no sign of a majority lately", "wait a moment")
                    .withProbes(facts.byQuorum(), true)
                    .suspecting(membersOf(rules.others())));
        } else {
            rules.addChangeOfMembers();
        }
        return rules.all;
    }

    private void addChangeOfMembers() {
        Membership membership = facts.quorum().membership();
        if (membership.target() == null) {
            return;
        }
        List<NodeId> awaited = membership.end().voters().stream()
                .filter(node -> !membership.hasVoter(node))
                .toList();
        String predicate = awaited.isEmpty()
                ? "waits for a majority to take its next step"
                : "waits for " + DiagnosisPhrases.list(awaited) + " to get the log";
        String remedy = awaited.isEmpty() ? "wait a moment" : "wait, or name the former members to cancel it";
        Wording wording = new Wording("the change of the members to " + membership.end(), predicate, remedy);
        all.add(facts.problem(ProblemCode.CHANGING_MEMBERS, null, wording).suspecting(awaited));
    }

    private void addLackOfLeader(List<NodeId> withData) {
        // These two do not keep the node from voting.
        List<NodeId> absent = membersOf(all.stream()
                .filter(problem -> problem.code().isObstacle())
                .filter(problem -> !isOwn(problem)
                        || (problem.code() != ProblemCode.TIMING && problem.code() != ProblemCode.DIFFERENT_MEMBERS)));
        boolean hasCandidate = withData.isEmpty() || !absent.containsAll(withData);
        boolean hasMajority = hasCandidate && facts.quorum().isReached(node -> !absent.contains(node));
        boolean isSound = all.stream()
                .noneMatch(problem -> isOwn(problem) && problem.code().isObstacle());
        Optional<Problem> unheard = unheardLeader()
                .filter(found -> hasMajority
                        ? !has(ProblemCode.DIFFERENT_MEMBERS)
                        : isSound && !absent.contains(found.member()));
        // It says more than what else is known of the connection to that member.
        unheard.ifPresent(found -> all.add(0, found));
        Stream<Problem> causes = unheard.isPresent() ? unheard.stream() : causes(hasMajority, isSound);
        Problem lack = facts.isElectionOverdue()
                ? facts.own(
                        ProblemCode.NO_LEADER,
                        "has had no leader for " + DiagnosisPhrases.duration(facts.leaderless())
                                + (hasMajority && isSound ? ", though a majority answers" : ""),
                        hasMajority && isSound ? "look at the log output of all members" : "")
                : facts.own(ProblemCode.ELECTION, "has no leader yet, as elections take a moment", "wait for this one");
        all.add(lack.withProbes(facts.byQuorum(), true).suspecting(membersOf(causes)));
    }

    /** The problems of others that keep this node from having a leader. Its own ones always count. */
    private Stream<Problem> causes(boolean hasMajority, boolean isSound) {
        if (!hasMajority) {
            // If the others have a leader, the connection to it is the one to repair.
            Optional<ProblemCode> ofLeader = others().filter(problem -> isSound && isLedBy(problem.member()))
                    .map(Problem::code)
                    .filter(code -> code == ProblemCode.UNREACHABLE || code == ProblemCode.ONE_WAY)
                    .findFirst();
            return others().filter(problem -> ofLeader.orElse(problem.code()) == problem.code());
        }
        // A leader that gets no answers is still heard now and then, so no election would ever seem overdue.
        return others().filter(problem -> isSound
                && (facts.isElectionOverdue() ? isLedBy(problem.member()) : problem.code() == ProblemCode.ONE_WAY));
    }

    /** A member answers that it leads, but its own requests do not arrive. */
    private Optional<Problem> unheardLeader() {
        for (MemberFacts member : members) {
            Status known = member.contact().status();
            if (known != null
                    && known.role() == Role.LEADER
                    && isOfLatestTerm(known)
                    && (member.contact().isDenying() || facts.isElectionOverdue())) {
                Wording wording = new Wording(
                        "nothing",
                        "comes from " + member.id() + ", which leads the others",
                        "check on " + member.id() + " that it can reach " + facts.self() + " at " + facts.address());
                return Optional.of(
                        facts.problem(ProblemCode.ONE_WAY, member.id(), wording).withProbes(facts.byQuorum(), true));
            }
        }
        return Optional.empty();
    }

    /** Whether others follow this member, which this node does not reach. */
    private boolean isLedBy(@Nullable NodeId leader) {
        return statuses().anyMatch(known -> Objects.equals(leader, known.leader()) && isOfLatestTerm(known));
    }

    /** A member that has stalled still answers with its last status, which may name a leader of long ago. */
    private boolean isOfLatestTerm(Status known) {
        return statuses().allMatch(other -> other.term() <= known.term());
    }

    private Stream<Status> statuses() {
        return members.stream().map(member -> member.contact().status()).filter(Objects::nonNull);
    }

    private Stream<Problem> others() {
        return all.stream().filter(problem -> !isOwn(problem));
    }

    private boolean isOwn(Problem problem) {
        return facts.self().equals(problem.member());
    }

    private boolean has(ProblemCode code) {
        return all.stream().anyMatch(problem -> problem.code() == code);
    }

    static List<NodeId> membersOf(Stream<Problem> problems) {
        return problems.flatMap(problem -> Stream.ofNullable(problem.member()))
                .distinct()
                .sorted()
                .toList();
    }
}
