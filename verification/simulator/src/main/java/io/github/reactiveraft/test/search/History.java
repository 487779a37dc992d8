package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.core.protocol.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What has happened in a schedule so far, as far as the safety properties need it, and the checks against that.
 *
 * @param leaders the leader of each term
 * @param committed the entries that any member has applied
 * @param commitTerms for each of these, the earliest term in which a member has applied it
 * @param staleReads the reads whose index lacks an entry that was applied before they began
 */
record History(Map<Long, NodeId> leaders, List<Entry> committed, List<Long> commitTerms, List<Read> staleReads) {

    record Read(long term, long round) {}

    /** The history of a prepared state, in which these entries were committed in their own terms. */
    static History of(List<Entry> committed) {
        return new History(
                Map.of(), committed, committed.stream().map(Entry::term).toList(), List.of());
    }

    static boolean follows(Effect effect) {
        return effect instanceof Effect.Commit
                || effect instanceof Effect.RoundBegun
                || effect instanceof Effect.RoundConfirmed
                || (effect instanceof Effect.EnterRole entered && entered.role() == Role.LEADER);
    }

    /** @throws Violation if the member's effect contradicts this history */
    History after(MemberState member, Effect effect) {
        if (effect instanceof Effect.EnterRole) {
            return afterElection(member);
        }
        if (effect instanceof Effect.Commit commit) {
            return afterCommit(member, member.log().subList(0, (int) commit.index()));
        }
        if (effect instanceof Effect.RoundBegun begun && begun.readIndex() < committed.size()) {
            List<Read> more = new ArrayList<>(staleReads);
            more.add(new Read(member.term(), begun.round()));
            return new History(leaders, committed, commitTerms, more);
        }
        if (effect instanceof Effect.RoundConfirmed confirmed
                && staleReads.stream()
                        .anyMatch(read -> read.term == member.term() && read.round <= confirmed.round())) {
            throw new Violation(
                    "Fresh Reads",
                    member.name() + " confirms a read that misses an entry which was applied before it began");
        }
        return this;
    }

    History afterElection(MemberState member) {
        Map<Long, NodeId> more = new TreeMap<>(leaders);
        NodeId earlier = more.put(member.term(), member.name());
        if (earlier != null) {
            throw new Violation(
                    "Election Safety",
                    earlier + " and " + member.name() + " were both elected in term " + member.term());
        }
        return new History(more, committed, commitTerms, staleReads);
    }

    private History afterCommit(MemberState member, List<Entry> applied) {
        List<Long> terms = new ArrayList<>(commitTerms);
        for (int i = 0; i < applied.size(); i++) {
            if (i >= committed.size()) {
                terms.add(member.term());
            } else if (applied.get(i).equals(committed.get(i))) {
                terms.set(i, Math.min(terms.get(i), member.term()));
            } else {
                throw new Violation(
                        "State Machine Safety",
                        member.name() + " applies " + ScheduleText.entry(applied, i) + ", but "
                                + ScheduleText.entry(committed, i) + " was applied before");
            }
        }
        return terms.equals(commitTerms)
                ? this
                : new History(leaders, applied.size() > committed.size() ? applied : committed, terms, staleReads);
    }

    /** @throws Violation if the leader lacks an entry that was committed in its term or an earlier one */
    void checkCompleteness(MemberState leader) {
        List<Entry> log = leader.log();
        for (int i = 0; i < committed.size(); i++) {
            boolean hasEntry = i < log.size() && log.get(i).equals(committed.get(i));
            if (!hasEntry && commitTerms.get(i) <= leader.term()) {
                throw new Violation(
                        "Leader Completeness",
                        leader.name() + " leads term " + leader.term() + " without " + ScheduleText.entry(committed, i)
                                + ", which was committed in term " + commitTerms.get(i));
            }
        }
    }
}
