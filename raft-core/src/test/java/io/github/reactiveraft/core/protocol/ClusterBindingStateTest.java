package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.N4;
import static io.github.reactiveraft.core.protocol.Fixture.noop;
import static io.github.reactiveraft.core.protocol.Fixture.persist;
import static io.github.reactiveraft.core.protocol.Fixture.requestVote;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OPTIONS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OTHER;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OURS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.acknowledge;
import static io.github.reactiveraft.core.protocol.IdentityFixture.bootstrapLeader;
import static io.github.reactiveraft.core.protocol.IdentityFixture.boundTo;
import static io.github.reactiveraft.core.protocol.IdentityFixture.elect;
import static io.github.reactiveraft.core.protocol.IdentityFixture.empty;
import static io.github.reactiveraft.core.protocol.IdentityFixture.emptyNode;
import static io.github.reactiveraft.core.protocol.IdentityFixture.first;
import static io.github.reactiveraft.core.protocol.IdentityFixture.hear;
import static io.github.reactiveraft.core.protocol.IdentityFixture.member;
import static io.github.reactiveraft.core.protocol.IdentityFixture.named;
import static io.github.reactiveraft.core.protocol.IdentityFixture.proposing;
import static io.github.reactiveraft.core.protocol.IdentityFixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.ClusterBindingState.Stage;
import io.github.reactiveraft.core.protocol.Effect.Commit;
import io.github.reactiveraft.core.protocol.Effect.EnterRole;
import io.github.reactiveraft.core.protocol.Event.BallotClosed;
import io.github.reactiveraft.core.protocol.Event.Bound;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.Event.IdentityOffered;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A cluster gets its id with its first entry, and commits nothing before a majority is bound")
class ClusterBindingStateTest {

    @Test
    void firstEntryNamesTheIdTheAddressesAndTheDirectoriesThatHaveAnswered() {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N2, empty(3));
        core.step(new IdentityOffered(OURS.id(), new TreeMap<>(Map.of(N3, "c:3"))));

        List<Effect> effects = elect(core, N2);

        Membership members = MembershipSteps.withMember(named(1, 2, 0), N3, member -> member.at("c:3"));
        assertThat(effects)
                .containsExactly(persist(3, null, 0, first(1, OURS, members)), new EnterRole(Role.LEADER, 4));
    }

    @Test
    void emptyNodeVotesOnlyForOneOfItsInitialMembers() {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N2, empty(3));
        hear(core, N4, empty(4));

        run(core, requestVote(1, N4, 1, EntryId.NONE));
        assertThat(core.view().term()).isZero();

        run(core, requestVote(2, N2, 1, EntryId.NONE));
        assertThat(core.view().term()).isOne();
    }

    @Test
    void firstEntryHasNoIdIfAMemberHoldsItBack() {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N2, empty(3));
        hear(core, N3, Handshake.UNSUPPORTED);
        core.step(new IdentityOffered(OURS.id(), new TreeMap<>()));

        List<Effect> effects = elect(core, N2);

        assertThat(effects).containsExactly(persist(3, null, 0, noop(1, 1, 0)), new EnterRole(Role.LEADER, 4));
    }

    @Test
    void leaderBindsItselfWhenAMajorityHasTheEntryButCommitsNothing() {
        RaftCore core = bootstrapLeader();
        assertThat(core.view().binding().stage()).isEqualTo(Stage.UNBOUND);

        List<Effect> effects = acknowledge(core, N2, 1);

        assertThat(effects).isEmpty();
        assertThat(core.view().binding().stage()).isEqualTo(Stage.WRITING);
    }

    @Test
    void onlyWhatBoundNodesAcknowledgeIsCommitted() {
        RaftCore core = bootstrapLeader();
        acknowledge(core, N2, 1);

        assertThat(core.step(new Bound())).isEmpty();
        assertThat(acknowledge(core, N2, 1)).isEmpty();
        hear(core, N2, boundTo(OURS, 1));
        assertThat(acknowledge(core, N2, 1)).containsExactly(new Commit(1));
    }

    @Test
    void nodeIsBoundByAMemberThatNamesItsDirectoryOnceTheStorageHasTheId() {
        RaftCore core = emptyNode(3, OPTIONS);

        hear(core, N2, boundTo(OURS, 1));
        assertThat(core.view().binding().bound()).isNull();
        core.step(new Bound());

        assertThat(core.view().binding().bound()).isEqualTo(OURS);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 99})
    void nodeIsNotBoundByAMemberThatDoesNotNameItsDirectory(long directory) {
        RaftCore core = emptyNode(3, OPTIONS);

        hear(core, N2, boundTo(OURS, directory));
        core.step(new Bound());

        assertThat(core.view().binding().stage()).isEqualTo(Stage.UNBOUND);
    }

    @Test
    void nodeIsNotBoundByOneThatOnlyProposesAnId() {
        RaftCore core = emptyNode(3, OPTIONS);

        hear(core, N2, proposing(OURS));

        assertThat(core.view().binding().stage()).isEqualTo(Stage.UNBOUND);
    }

    @Test
    void nodeIsNotBoundIfItsStorageCannotKeepAnId() {
        RaftCore core = emptyNode(3, IdentityOptions.WITHOUT_ID);

        hear(core, N2, boundTo(OURS, 1));

        assertThat(core.view().binding().stage()).isEqualTo(Stage.UNBOUND);
    }

    @Test
    void boundNodeNeverChangesItsCluster() {
        RaftCore core = member(named(1, 2, 3));

        hear(core, N2, boundTo(OTHER, 1));
        core.step(new Bound());

        assertThat(core.view().binding().bound()).isEqualTo(OURS);
    }

    @Test
    void nodeThatWasBoundDuringItsElectionDoesNotLeadWithoutALog() {
        RaftCore core = emptyNode(1, OPTIONS);
        core.step(new ElectionTimeout(1));
        hear(core, N2, boundTo(OURS, 1));

        assertThat(core.step(new BallotClosed(2, List.of()))).isEmpty();
    }
}
