package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.spi.StorageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what to name, as a pure function of what the node sees. Without a leader, only what is missing for a majority
 * counts; with one, whatever is wrong does, beginning with this node.
 */
final class DiagnosisRules {

    private final NodeFacts facts;
    private final RaftStatus status;
    private final NodeId self;
    private final List<MemberProblem> own;
    private final List<MemberProblem> others;
    /** First the own ones. */
    private final List<MemberProblem> all;

    private DiagnosisRules(NodeFacts facts) {
        this.facts = facts;
        this.status = facts.status();
        this.self = status.node();
        this.own = LocalProblems.of(facts);
        this.others = facts.members().stream()
                .map(member -> PeerProblems.of(member, facts))
                .filter(Objects::nonNull)
                // A problem with the leader comes first, because it keeps this node from serving.
                .sorted(Comparator.comparing(
                                (MemberProblem problem) -> !status.leader().equals(Optional.of(problem.member())))
                        .thenComparing(MemberProblem::cause))
                .toList();
        this.all = Stream.concat(own.stream(), others.stream()).toList();
    }

    static Diagnosis diagnose(NodeFacts facts) {
        DiagnosisRules rules = new DiagnosisRules(facts);
        if (facts.status().hasEnded()) {
            return rules.ended(facts.status().problem().orElseThrow());
        }
        if (facts.removal() != null) {
            return rules.about(Cause.REMOVED, facts.removal());
        }
        if (!facts.quorum().membership().hasMember(rules.self)) {
            return rules.about(
                    Cause.NOT_ADDED,
                    rules.self
                            + " waits to be added to the cluster: add it with 'raft members --add' or changeMembers");
        }
        return facts.hasLeader() ? rules.withLeader() : rules.withoutLeader();
    }

    private Diagnosis ended(RaftException end) {
        if (end.getCause() instanceof StorageException storage
                && storage.reason() == StorageException.Reason.SUPERSEDED) {
            return about(
                    Cause.DATA_OUTDATED,
                    self + " stopped because of outdated data: start it in the directory that it had last, or, if that"
                            + " is lost, with an empty one, and add it again");
        }
        return about(
                Cause.STOPPED,
                end instanceof RaftException.Closed
                        ? self + " was closed: start it again"
                        : String.valueOf(end.getMessage()));
    }

    private Diagnosis withLeader() {
        if (facts.lostData() != null) {
            return about(Cause.DATA_LOST, facts.lostData());
        }
        if (facts.wrongMembers() != null) {
            return about(Cause.DIFFERENT_MEMBERS, facts.wrongMembers());
        }
        if (facts.lateHeartbeats() != null && !hasOneWayConnection()) {
            return about(Cause.TIMING, late(facts.lateHeartbeats()));
        }
        String situation = status.role() == Role.LEADER
                ? self + " leads"
                : self + " follows " + status.leader().map(NodeId::value).orElse("a leader");
        Membership membership = facts.quorum().membership();
        List<NodeId> awaited = membership.end().voters().stream()
                .filter(node -> !membership.hasVoter(node))
                .toList();
        String change = "the change of the members to " + membership.end();
        if (!all.isEmpty()) {
            List<MemberProblem> blocking = all.stream()
                    .filter(problem -> awaited.contains(problem.member()))
                    .toList();
            return blocking.isEmpty() || !own.isEmpty()
                    ? name(situation + ", but ", all)
                    : name(situation + ", but " + change + " waits, because ", blocking);
        }
        if (facts.wrongClock() != null) {
            return about(Cause.CLOCK, situation + ", but " + facts.wrongClock());
        }
        return membership.target() == null
                ? new Diagnosis(Cause.HEALTHY, List.of(), situation + ", and nothing is wrong")
                : new Diagnosis(Cause.CHANGING_MEMBERS, awaited, situation + ", and " + change + waitsFor(awaited));
    }

    private static String waitsFor(List<NodeId> awaited) {
        return awaited.isEmpty()
                ? " waits for a majority to take its next step: wait a moment"
                : " waits for " + DiagnosisPhrases.list(awaited)
                        + " to get the log: wait, or name the former members to cancel it";
    }

    private Diagnosis withoutLeader() {
        String situation = self + " has no leader, because ";
        if (!own.isEmpty() && own.get(0).cause().compareTo(Cause.DISK_STALLED) <= 0) {
            return name(situation, all);
        }
        if (facts.lateHeartbeats() != null && !hasOneWayConnection()) {
            return about(Cause.TIMING, late(facts.lateHeartbeats()));
        }
        return hasMajorityWithout(membersOf(all)) ? unled(situation) : missing(situation);
    }

    /** This node does not count if its data is not what the others knew. */
    private boolean hasMajorityWithout(SortedSet<NodeId> absent) {
        return facts.quorum()
                .isReached(node -> !absent.contains(node) && !(node.equals(self) && facts.lostData() != null));
    }

    /** Members are missing for a majority. */
    private Diagnosis missing(String situation) {
        List<MemberProblem> ordered =
                all.stream().sorted(Comparator.comparing(MemberProblem::cause)).toList();
        Cause first = ordered.isEmpty() ? Cause.UNEXPLAINED : ordered.get(0).cause();
        if (facts.wrongMembers() != null && first.compareTo(Cause.DIFFERENT_MEMBERS) >= 0) {
            return about(Cause.DIFFERENT_MEMBERS, facts.wrongMembers());
        }
        if (facts.lostData() != null && first.compareTo(Cause.DATA_LOST) >= 0) {
            return about(Cause.DATA_LOST, facts.lostData());
        }
        // If the others have a leader, the connection to it is the one to repair.
        return unheardLeader(situation)
                .filter(found -> own.isEmpty() && Collections.disjoint(found.members(), membersOf(others)))
                .orElseGet(() -> name(
                        situation,
                        ordered.stream()
                                .sorted(Comparator.comparing(problem -> !(own.isEmpty() && isCutOffLeader(problem))))
                                .toList()));
    }

    /** A member answers that it leads, but its own requests do not arrive. */
    private Optional<Diagnosis> unheardLeader(String situation) {
        for (MemberFacts member : facts.members()) {
            Status known = member.contact().status();
            if (known != null
                    && known.role() == Role.LEADER
                    && isOfLatestTerm(known)
                    && (member.contact().isDenying() || facts.isElectionOverdue())) {
                return Optional.of(new Diagnosis(
                        Cause.ONE_WAY,
                        List.of(member.id()),
                        situation + "nothing comes from " + member.id() + ", which leads the others: check on "
                                + member.id() + " that it can reach " + self + " at " + facts.address()));
            }
        }
        return Optional.empty();
    }

    /** A majority could elect a leader, and still this node has none. */
    private Diagnosis unled(String situation) {
        if (facts.wrongMembers() != null) {
            return about(Cause.DIFFERENT_MEMBERS, facts.wrongMembers());
        }
        Optional<Diagnosis> unheard = unheardLeader(situation);
        if (unheard.isPresent()) {
            return unheard.get();
        }
        if (facts.lostData() != null) {
            return about(Cause.DATA_LOST, facts.lostData());
        }
        if (!own.isEmpty()) {
            return name(situation, own);
        }
        // A leader that gets no answers is still heard now and then, so no election would ever seem overdue.
        List<MemberProblem> oneWay = others.stream()
                .filter(problem -> problem.cause() == Cause.ONE_WAY)
                .toList();
        if (!facts.isElectionOverdue() && !oneWay.isEmpty()) {
            return name(situation, oneWay);
        }
        if (!facts.isElectionOverdue()) {
            return new Diagnosis(
                    Cause.ELECTION,
                    List.of(),
                    self + " has no leader yet, as elections take a moment: wait for this one");
        }
        List<MemberProblem> cutOff =
                others.stream().filter(problem -> isLedBy(problem.member())).toList();
        return cutOff.isEmpty()
                ? about(
                        Cause.UNEXPLAINED,
                        self + " has had no leader for " + DiagnosisPhrases.duration(facts.leaderless())
                                + ", though a majority answers: look at the log output of all members")
                : name(situation, cutOff);
    }

    private boolean isCutOffLeader(MemberProblem problem) {
        return (problem.cause() == Cause.UNREACHABLE || problem.cause() == Cause.ONE_WAY) && isLedBy(problem.member());
    }

    /** Whether others follow this member, which this node does not reach. */
    private boolean isLedBy(NodeId leader) {
        return statuses().anyMatch(known -> leader.equals(known.leader()) && isOfLatestTerm(known));
    }

    /** A member that has stalled still answers with its last status, which may name a leader of long ago. */
    private boolean isOfLatestTerm(Status known) {
        return statuses().allMatch(other -> other.term() <= known.term());
    }

    private Stream<Status> statuses() {
        return facts.members().stream().map(member -> member.contact().status()).filter(Objects::nonNull);
    }

    /** A leader that gets no answers sends fewer heartbeats, and other timing would not help. */
    private boolean hasOneWayConnection() {
        return others.stream().anyMatch(problem -> problem.cause() == Cause.ONE_WAY);
    }

    private String late(Duration interval) {
        return self + " loses its leader again and again, as heartbeats come only every "
                + DiagnosisPhrases.duration(interval)
                + ": give all members the same timing, and a longer one if the network is slow";
    }

    private Diagnosis about(Cause cause, String sentence) {
        return new Diagnosis(cause, List.of(self), sentence);
    }

    /** Names the first cause with all whom it keeps, and who else has to be seen to for a majority. */
    private Diagnosis name(String situation, List<MemberProblem> problems) {
        MemberProblem first = problems.get(0);
        List<MemberProblem> same = problems.stream()
                .filter(problem -> problem.cause() == first.cause())
                .toList();
        List<NodeId> members = List.copyOf(membersOf(same));
        String sentence =
                situation + clause(same) + ": " + first.remedy().replace("%s", DiagnosisPhrases.list(members));
        SortedSet<NodeId> rest = membersOf(problems);
        rest.removeAll(members);
        boolean isEnough = rest.isEmpty() || facts.hasLeader() || hasMajorityWithout(rest);
        return new Diagnosis(
                first.cause(),
                members,
                isEnough ? sentence : sentence + "; then see to " + DiagnosisPhrases.list(List.copyOf(rest)));
    }

    private static SortedSet<NodeId> membersOf(List<MemberProblem> problems) {
        return problems.stream().map(MemberProblem::member).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Joins those of whom the same is to be said. */
    private static String clause(List<MemberProblem> problems) {
        List<String> clauses = new ArrayList<>();
        problems.stream()
                .collect(Collectors.groupingBy(MemberProblem::predicate, LinkedHashMap::new, Collectors.toList()))
                .forEach((predicate, all) -> {
                    String subjects = DiagnosisPhrases.list(
                            all.stream().map(MemberProblem::subject).toList());
                    clauses.add(subjects + " " + (all.size() == 1 ? predicate : DiagnosisPhrases.plural(predicate)));
                });
        return String.join(", and ", clauses);
    }
}
