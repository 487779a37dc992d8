package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N1;
import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.N4;
import static io.github.reactiveraft.core.protocol.Fixture.N5;
import static io.github.reactiveraft.core.protocol.Fixture.append;
import static io.github.reactiveraft.core.protocol.Fixture.follower;
import static io.github.reactiveraft.core.protocol.Fixture.hard;
import static io.github.reactiveraft.core.protocol.Fixture.id;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static io.github.reactiveraft.core.protocol.Fixture.yes;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftRequest.TimeoutNow;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.core.protocol.Event.BallotClosed;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.Event.Persisted;
import io.github.reactiveraft.core.protocol.Event.TimeoutNowReceived;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("thesis §4: who stands and who elects while members change")
class MembershipElectionTest {

    private static SortedSet<NodeId> of(NodeId... nodes) {
        return new TreeSet<>(List.of(nodes));
    }

    /** The follower n1 in term 1, whose log ends with this membership; all is on disk. */
    private static RaftCore followerIn(Membership membership) {
        return followerIn(membership, 0);
    }

    private static RaftCore followerIn(Membership membership, long committed) {
        RaftCore core = follower(3, 1, 1);
        EntryBatch change = EntryBatch.encode(2, 1, 0, List.of(Proposal.membership(membership)));
        core.step(append(1, N2, 1, id(1, 1), committed, change));
        core.step(new Persisted(1));
        return core;
    }

    private static void vote(RaftCore core, long term, NodeId... granting) {
        List<Ballot> ballots = Stream.of(granting).map(node -> yes(node, term)).toList();
        core.step(new BallotClosed(core.view().epoch(), ballots));
    }

    @Test
    void newVotersElectNobodyWithoutTheOldOnes() {
        RaftCore core = followerIn(
                new Membership(of(N1, N4, N5), of(N1, N2, N3), voters(5).members(), null));
        core.step(new ElectionTimeout(core.view().epoch()));

        vote(core, 1, N4, N5);
        core.step(new Persisted(2));
        assertThat(core.view().role()).isEqualTo(Role.PRE_CANDIDATE);
        vote(core, 1, N2, N4);
        core.step(new Persisted(2));
        assertThat(core.view().role()).isEqualTo(Role.CANDIDATE);

        vote(core, 2, N4, N5);
        assertThat(core.view().role()).isEqualTo(Role.CANDIDATE);
        vote(core, 2, N2, N4);
        assertThat(core.view().role()).isEqualTo(Role.LEADER);
    }

    @Test
    void memberThatGetsTheLogFollowsALeaderThatHasLostItsDataSince() {
        SortedMap<NodeId, Member> old = new TreeMap<>(voters(3).members());
        old.put(N2, new Member("", 77));
        RaftCore core = followerIn(new Membership(of(N1, N2, N3), old), 2);

        core.step(append(2, N2, 1, id(1, 2), 2, EntryBatch.encode(3, 1, 0, List.of(Proposal.noop()))));

        assertThat(core.view().log().lastIndex()).isEqualTo(3);
    }

    /** It gets the log from the start, and passes the time when a former node of its name was the only voter. */
    @ParameterizedTest
    @ValueSource(longs = {0, 77})
    void newMemberDoesNotTakeAFormerOneOfItsNameForItself(long formerData) {
        RaftCore core = new RaftCore(
                N1,
                new Recovered(
                        sender(N1).incarnation(),
                        hard(1, null),
                        null,
                        EntryId.NONE,
                        List.of(),
                        0,
                        0,
                        Membership.NONE,
                        EntryId.NONE,
                        List.of()));
        Membership alone = new Membership(of(N1), new TreeMap<>(Map.of(N1, new Member("", formerData))));
        core.step(append(1, N2, 1, EntryId.NONE, 1, EntryBatch.encode(1, 1, 0, List.of(Proposal.membership(alone)))));
        core.step(new Persisted(1));

        core.step(new ElectionTimeout(core.view().epoch()));

        assertThat(core.view().membership()).isEqualTo(alone);
        assertThat(core.view().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void learnerDoesNotStand() {
        RaftCore core = followerIn(new Membership(of(N2, N3), voters(3).members()), 2);

        core.step(new ElectionTimeout(core.view().epoch()));
        assertThat(core.view().role()).isEqualTo(Role.FOLLOWER);
        assertThat(core.view().leader())
                .as("whoever waits for it would wait for ever")
                .isNull();

        core.step(new TimeoutNowReceived(2, sender(N2), new TimeoutNow(1, N2, id(1, 2))));
        core.step(new Persisted(2));
        assertThat(core.view().role()).as("even if the leader asks for it").isEqualTo(Role.FOLLOWER);
    }

    /** Perhaps nobody else has the entry that takes its vote, and all others lose against its longer log. */
    @Test
    void whoeverLosesItsVoteStandsUntilThatIsCommitted() {
        RaftCore core = followerIn(new Membership(of(N2, N3), voters(3).members()));

        core.step(new ElectionTimeout(core.view().epoch()));
        vote(core, 1, N2);
        assertThat(core.view().role()).as("its own vote does not count").isEqualTo(Role.PRE_CANDIDATE);
        vote(core, 1, N2, N3);
        core.step(new Persisted(2));
        vote(core, 2, N2, N3);

        assertThat(core.view().role()).isEqualTo(Role.LEADER);
    }

    /** Whoever was away while members changed has to follow and elect those that came meanwhile. */
    @Test
    void newMembersLeadThoseWhoHaveNotHeardOfThem() {
        RaftCore initialMember = follower(3, 1, 1);
        initialMember.step(append(2, N5, 2, id(1, 1), 0, EntryBatch.empty()));
        initialMember.step(new Persisted(1));
        assertThat(initialMember.view().leader()).as("only founders are known").isNotEqualTo(N5);

        RaftCore core = followerIn(new Membership(of(N1, N2, N4), voters(4).members()));
        core.step(append(2, N5, 2, id(1, 2), 0, EntryBatch.empty()));
        core.step(new Persisted(2));
        assertThat(core.view().leader()).isEqualTo(N5);
    }
}
