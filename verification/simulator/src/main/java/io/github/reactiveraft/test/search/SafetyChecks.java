package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.RaftView;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The safety properties that need no {@link History}. Each check throws a {@link Violation}. */
final class SafetyChecks {

    private SafetyChecks() {}

    static void checkStep(MemberState before, MemberState after) {
        if (before.isLeader() && after.isLeader() && !Entry.startsWith(after.log(), before.log())) {
            throw new Violation("Leader Append-Only", after.name() + " has removed entries while it leads");
        }
        RaftView view = after.view();
        if (!isOnDisk(after, view.commitIndex())) {
            throw new Violation("Durability", after.name() + " applies entries that its disk does not have");
        }
        if (view.role() == Role.CANDIDATE
                && !after.name().equals(after.disk().hardState().votedFor())) {
            throw new Violation("Durability", after.name() + " asks for votes before its own vote is on disk");
        }
        HardState former = before.disk().hardState();
        if (former.votedFor() != null && !keepsVote(after.disk(), former.term(), former.votedFor())) {
            throw new Violation("Durability", after.name() + " takes back its vote in term " + former.term());
        }
        if (!before.isLeader() && after.isLeader()) {
            checkNewLeader(after);
        }
        checkMembership(after);
    }

    /** A matchIndex from an earlier leadership would do harm only after a third election, which no plan allows. */
    private static void checkNewLeader(MemberState leader) {
        MatchIndexes.of(leader.recording().replay()).forEach((peer, index) -> {
            if (index > 0) {
                throw new Violation(
                        "Fresh Acknowledgements",
                        leader.name() + " begins to lead with matchIndex " + index + " for " + peer);
            }
        });
    }

    /**
     * An answer must not promise more than the disk has. The harm would take a crash and another election, which few
     * bounds allow together. A later term releases the member from the promise.
     */
    static void checkSent(MemberState sender, Message message) {
        if (!(message instanceof Message.Answer answer)) {
            return;
        }
        if (answer.body() instanceof RaftResponse.VoteReply vote
                && vote.isGranted()
                && !keepsVote(sender.disk(), vote.term(), answer.to())) {
            throw new Violation("Durability", sender.name() + " grants a vote that its disk does not have");
        }
        if (answer.body() instanceof RaftResponse.Appended appended
                && appended.term() == sender.term()
                && !isOnDisk(sender, appended.matchIndex())) {
            throw new Violation("Durability", sender.name() + " acknowledges entries that its disk does not have");
        }
    }

    static void checkElection(MemberState leader, Function<NodeId, Disk> disks) {
        if (!isMajority(leader, voter -> keepsVote(disks.apply(voter), leader.term(), leader.name()))) {
            throw new Violation("Majority", leader.name() + " leads without the votes of a majority of disks");
        }
    }

    /** Checks the first member that applies these entries. */
    static void checkCommit(MemberState member, List<Entry> committed, Function<NodeId, Disk> disks) {
        if (!isMajority(member, voter -> Entry.startsWith(disks.apply(voter).log(), committed))) {
            throw new Violation("Majority", member.name() + " commits entries that no majority of disks has");
        }
    }

    /** Counts without the core's {@code Quorum}, which may have the bug. */
    private static boolean isMajority(MemberState member, Predicate<NodeId> agrees) {
        Membership used = member.view().membership();
        return Stream.of(used.voters(), used.outgoing())
                .allMatch(voters ->
                        voters.isEmpty() || 2 * voters.stream().filter(agrees).count() > voters.size());
    }

    /** Whether this disk can vote for nobody else in that term. */
    private static boolean keepsVote(Disk disk, long term, NodeId candidate) {
        HardState durable = disk.hardState();
        return durable.term() > term || (durable.term() == term && candidate.equals(durable.votedFor()));
    }

    private static boolean isOnDisk(MemberState member, long index) {
        List<Entry> log = member.log();
        return index <= log.size() && Entry.startsWith(member.disk().log(), log.subList(0, (int) index));
    }

    /** Such a read would be stale only with two messages in flight and a second election, which few bounds allow. */
    static void checkConfirmation(Message.Answer answer, Effect effect) {
        if (effect instanceof Effect.RoundConfirmed confirmed && confirmed.round() > answer.round()) {
            throw new Violation("Fresh Reads", answer.to() + " confirms a read with the answer to an earlier request");
        }
    }

    /** A wrong membership seldom splits three members, so it is a violation by itself (thesis §4.1). */
    private static void checkMembership(MemberState member) {
        Set<NodeId> voters = Set.copyOf(Names.ALL);
        Set<NodeId> outgoing = Set.of();
        for (Entry entry : member.log()) {
            if (entry.membership() != null) {
                voters = entry.membership().voters();
                outgoing = entry.membership().outgoing();
            }
        }
        Membership used = member.view().membership();
        if (!used.voters().equals(voters) || !used.outgoing().equals(outgoing)) {
            throw new Violation("Latest Membership", member.name() + " uses other voters than its log names");
        }
    }

    static void checkLogMatching(MemberState one, MemberState other) {
        List<Entry> left = one.log();
        List<Entry> right = other.log();
        boolean isEqualSoFar = true;
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            isEqualSoFar &= left.get(i).equals(right.get(i));
            if (!isEqualSoFar && left.get(i).term() == right.get(i).term()) {
                throw new Violation(
                        "Log Matching",
                        one.name() + " and " + other.name() + " both have " + ScheduleText.entry(left, i)
                                + ", but their logs differ up to there");
            }
        }
    }
}
