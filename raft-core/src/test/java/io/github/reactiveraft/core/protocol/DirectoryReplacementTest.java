package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.command;
import static io.github.reactiveraft.core.protocol.Fixture.persist;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OTHER;
import static io.github.reactiveraft.core.protocol.IdentityFixture.acknowledge;
import static io.github.reactiveraft.core.protocol.IdentityFixture.boundLeader;
import static io.github.reactiveraft.core.protocol.IdentityFixture.boundTo;
import static io.github.reactiveraft.core.protocol.IdentityFixture.elect;
import static io.github.reactiveraft.core.protocol.IdentityFixture.empty;
import static io.github.reactiveraft.core.protocol.IdentityFixture.member;
import static io.github.reactiveraft.core.protocol.IdentityFixture.named;
import static io.github.reactiveraft.core.protocol.IdentityFixture.run;
import static io.github.reactiveraft.core.protocol.IdentityFixture.withData;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Effect.Commit;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.Event.HandshakeReceived;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import io.github.reactiveraft.core.protocol.Event.Proposed;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A voter counts only with the directory that the membership names, which changes in two steps")
class DirectoryReplacementTest {

    private static final Sender WIPED = new Sender(N3, Incarnation.of(99));

    private static List<Effect> propose(RaftCore leader, Membership next) {
        return run(leader, new MembershipProposed(leader.view().epoch(), next));
    }

    private static EntryBatch entry(long index, Membership membership) {
        return EntryBatch.encode(index, 2, 0, List.of(Proposal.membership(membership)));
    }

    @Test
    void voterFirstLosesItsDirectoryAndGetsTheNewOneWhenThatIsCommitted() {
        RaftCore core = boundLeader(named(1, 2, 3));
        core.step(new HandshakeReceived(WIPED, empty(3)));

        assertThat(propose(core, named(1, 2, 99))).isEmpty();
        assertThat(propose(core, named(1, 2, 0))).containsExactly(persist(3, null, 0, entry(3, named(1, 2, 0))));
        assertThat(propose(core, named(1, 2, 99))).isEmpty();
        acknowledge(core, N2, 3);
        assertThat(propose(core, named(1, 2, 99))).containsExactly(persist(4, null, 0, entry(4, named(1, 2, 99))));
    }

    static Stream<Handshake> nodesThatDoNotFit() {
        return Stream.of(boundTo(OTHER, 0), withData(1), Handshake.UNSUPPORTED);
    }

    @ParameterizedTest
    @MethodSource("nodesThatDoNotFit")
    void directoryWithOtherDataIsNotNamed(Handshake handshake) {
        RaftCore core = boundLeader(named(1, 2, 0));
        assertThat(propose(core, named(1, 2, 99))).isEmpty();

        core.step(new HandshakeReceived(WIPED, handshake));

        assertThat(propose(core, named(1, 2, 99))).isEmpty();
    }

    @Test
    void oneStepChangesOneDirectory() {
        RaftCore core = boundLeader(named(1, 2, 3, 4, 5));

        assertThat(propose(core, named(1, 2, 3, 0, 0))).isEmpty();
    }

    @Test
    void majorityKeepsItsDirectories() {
        RaftCore core = boundLeader(named(1, 2, 0));

        assertThat(propose(core, named(1, 0, 0))).isEmpty();
    }

    @Test
    void leaderKeepsItsOwnDirectory() {
        RaftCore core = boundLeader(named(1, 2, 3));

        assertThat(propose(core, named(0, 2, 3))).isEmpty();
    }

    @Test
    void formerDirectoryDoesNotCommitItsOwnReplacement() {
        RaftCore core = boundLeader(named(1, 2, 3));
        propose(core, named(1, 2, 0));

        assertThat(acknowledge(core, N3, 3)).isEmpty();
        assertThat(acknowledge(core, N2, 3)).containsExactly(new Commit(3));
    }

    @Test
    void whatTheFormerDirectoryHasAcknowledgedCountsNoMore() {
        RaftCore core = boundLeader(named(1, 2, 3, 4, 5));
        run(core, new Proposed(List.of(command("a")), 0));
        acknowledge(core, N3, 3);

        propose(core, named(1, 2, 0, 4, 5));

        assertThat(acknowledge(core, N2, 3)).isEmpty();
    }

    @Test
    void voteOfADirectoryThatIsNotNamedDoesNotCount() {
        RaftCore core = member(named(1, 2, 0));

        elect(core, N3);

        assertThat(core.view().role()).isEqualTo(Role.PRE_CANDIDATE);
    }

    /** Its own vote and that of n2 would be a majority that does not meet the one of n3 and the new directory. */
    @Test
    void formerDirectoryStartsNoElectionEvenIfItDoesNotKnowTheStepToBeCommitted() {
        RaftCore core = member(named(1, 2, 3), named(0, 2, 3));

        assertThat(core.step(new ElectionTimeout(1))).isEmpty();
    }

    @Test
    void initialMemberStartsNoElectionBeforeItsDirectoryIsNamed() {
        RaftCore core = member(named(0, 2, 3));

        assertThat(core.step(new ElectionTimeout(1))).isEmpty();
    }
}
