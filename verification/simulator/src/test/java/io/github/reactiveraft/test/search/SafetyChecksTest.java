package io.github.reactiveraft.test.search;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Covers the properties that no planted bug violates first. */
class SafetyChecksTest {

    @Test
    void sameEntryAfterDifferentOnesViolatesLogMatching() {
        MemberState one = member(Names.A, Entry.noop(1), Entry.noop(3));
        MemberState other = member(Names.B, Entry.noop(2), Entry.noop(3));

        assertThatThrownBy(() -> SafetyChecks.checkLogMatching(one, other))
                .hasMessageStartingWith("Log Matching: A and B both have 3/2");
    }

    @Test
    void leaderWhoseLogShrinksViolatesAppendOnly() {
        MemberDriver leader =
                new MemberDriver(MemberState.start(Names.A, Scenario.equalLogs().disk(Names.A)));
        leader.winPreVote();
        leader.finishAllWrites();
        leader.receive(new Message.Answer(Names.B, Names.A, 3, 0, 0, new RaftResponse.VoteReply(3, true)));
        MemberState shorter = leader.state();
        leader.step(new Event.Proposed(List.of(Entry.COMMAND), 0));

        assertThatThrownBy(() -> SafetyChecks.checkStep(leader.state(), shorter))
                .hasMessageStartingWith("Leader Append-Only");
    }

    @Test
    void secondLeaderOfATermViolatesElectionSafety() {
        Effect elected = new Effect.EnterRole(Role.LEADER, 1);
        History history = History.of(List.of()).after(member(Names.A), elected);

        assertThatThrownBy(() -> history.after(member(Names.B), elected))
                .hasMessageStartingWith("Election Safety: A and B were both elected in term 3");
    }

    private static MemberState member(NodeId name, Entry... log) {
        return MemberState.start(
                name, new Disk(false, HardState.INITIAL.inTerm(3, null), null, List.of(log), EntryId.NONE));
    }
}
