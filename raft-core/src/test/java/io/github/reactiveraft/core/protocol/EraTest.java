package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N1;
import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.append;
import static io.github.reactiveraft.core.protocol.Fixture.entries;
import static io.github.reactiveraft.core.protocol.Fixture.follower;
import static io.github.reactiveraft.core.protocol.Fixture.hard;
import static io.github.reactiveraft.core.protocol.Fixture.preVote;
import static io.github.reactiveraft.core.protocol.Fixture.requestVote;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.TimeoutNow;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.RaftResponse.VoteReply;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.TermRun;
import io.github.reactiveraft.core.protocol.Event.SameBootstrapFound;
import io.github.reactiveraft.core.protocol.Event.TimeoutNowReceived;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("After a majority was lost for good, its members do not count when they come back")
class EraTest {

    private static final Era FIRST = Era.of(1);
    private static final long TERM = FIRST.next(1).firstTerm() + 1;
    private static final long OTHER_TERM = FIRST.next(2).firstTerm() + 7;

    /** n1, from which the cluster went on: three entries, of which the last made it the only voter. */
    private static RaftCore survivor() {
        Membership alone = new Membership(new TreeSet<>(List.of(N1)), new TreeMap<>(Map.of(N1, new Member("", 1))));
        Recovered recovered = new Recovered(
                Incarnation.of(1),
                hard(TERM, N1),
                List.of(new TermRun(1, 2), new TermRun(3, TERM - 1)),
                3,
                3,
                Fixture.voters(5));
        return new RaftCore(N1, recovered.withMemberships(new TreeMap<>(Map.of(3L, alone))));
    }

    private static RaftResponse answer(RaftCore core, Event event) {
        List<Effect> effects = core.step(event);
        assertThat(effects).hasSize(1).first().isInstanceOf(Effect.Reply.class);
        return ((Effect.Reply) effects.get(0)).response();
    }

    private static void requireRefused(RaftCore core, Reason reason, Event... events) {
        RaftView before = core.view();
        for (Event event : events) {
            assertThat(answer(core, event))
                    .isInstanceOfSatisfying(
                            Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(reason));
        }
        assertThat(core.view()).isEqualTo(before);
    }

    private static Event[] requests(NodeId from, long term) {
        EntryId last = new EntryId(term, 9);
        return new Event[] {
            preVote(1, from, term + 1, last),
            requestVote(2, from, term + 1, last),
            append(3, from, term, EntryId.NONE, 0, entries(1, term)),
            new TimeoutNowReceived(4, sender(from), new TimeoutNow(term, from, last))
        };
    }

    @Test
    void formerMembersAreToldThatTheyAreOutdatedAndNoTerm() {
        RaftCore core = survivor();

        requireRefused(core, Reason.SUPERSEDED, requests(N2, 900));

        // They were bootstrapped with the same members, as this one was.
        core.step(new SameBootstrapFound(N2));
        requireRefused(core, Reason.SUPERSEDED, requests(N2, 900));
    }

    /** Somebody has done it on two survivors. Neither is to stop the other. */
    @Test
    void twoThatWentOnWithoutEachOtherStayApart() {
        RaftCore core = survivor();
        core.step(new SameBootstrapFound(N2));

        requireRefused(core, Reason.SENDER, requests(N2, OTHER_TERM));
    }

    /** It was added again with its old data: these must not become a part of the new log. */
    @Test
    void memberThatWasLeftBehindDoesNotFollow() {
        requireRefused(follower(5, 4, 1, 2, 2), Reason.SENDER, requests(N2, TERM));
    }

    @Test
    void nodeWithoutEntriesFollows() {
        RaftCore core = follower(5, 4);

        core.step(append(1, N2, TERM, EntryId.NONE, 0, entries(1, 2, TERM)));

        assertThat(core.view().log().lastEntry()).isEqualTo(new EntryId(TERM, 2));
    }

    /** A member that lost its disk may stand before it hears from the leader. */
    @Test
    void memberWithoutEntriesIsNoFormerOne() {
        RaftCore core = follower(3, hard(TERM, null), 2, TERM);

        assertThat(core.step(requestVote(1, N3, 1, EntryId.NONE)))
                .containsExactly(new Effect.Reply(1, new VoteReply(TERM, false)));
        requireRefused(core, Reason.SUPERSEDED, requests(N3, 1));
    }
}
