package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.RaftView;
import java.util.List;
import java.util.Set;

/** The safety properties that need no {@link History}. Each check throws a {@link Violation}. */
final class SafetyChecks {

    private SafetyChecks() {}

    static void checkStep(MemberState before, MemberState after) {
        if (before.isLeader() && after.isLeader() && !Entry.startsWith(after.log(), before.log())) {
            throw new Violation("Leader Append-Only", after.name() + " has removed entries while it leads");
        }
        RaftView view = after.view();
        if (!Entry.startsWith(after.disk().log(), after.log().subList(0, (int) view.commitIndex()))) {
            throw new Violation("Durability", after.name() + " applies entries that its disk does not have");
        }
        if (view.role() == Role.CANDIDATE
                && !after.name().equals(after.disk().hardState().votedFor())) {
            throw new Violation("Durability", after.name() + " asks for votes before its own vote is on disk");
        }
        checkMembership(after);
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
