package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.preVote;
import static io.github.reactiveraft.core.protocol.Fixture.reply;
import static io.github.reactiveraft.core.protocol.Fixture.requestVote;
import static io.github.reactiveraft.core.protocol.Fixture.yes;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OPTIONS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OTHER;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OURS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.STRICT;
import static io.github.reactiveraft.core.protocol.IdentityFixture.boundTo;
import static io.github.reactiveraft.core.protocol.IdentityFixture.empty;
import static io.github.reactiveraft.core.protocol.IdentityFixture.emptyNode;
import static io.github.reactiveraft.core.protocol.IdentityFixture.hear;
import static io.github.reactiveraft.core.protocol.IdentityFixture.run;
import static io.github.reactiveraft.core.protocol.IdentityFixture.withData;
import static io.github.reactiveraft.core.protocol.IdentityFixture.withoutId;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftResponse.PreVoteReply;
import io.github.reactiveraft.api.model.RaftResponse.VoteReply;
import io.github.reactiveraft.core.protocol.BootstrapRules.Kind;
import io.github.reactiveraft.core.protocol.BootstrapRules.Obstacle;
import io.github.reactiveraft.core.protocol.Effect.EnterRole;
import io.github.reactiveraft.core.protocol.Event.BallotClosed;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("An empty node bootstraps only if it has heard of no cluster")
class BootstrapRulesTest {

    static Stream<Handshake> nodesWithData() {
        return Stream.of(boundTo(OURS, 99), withData(1));
    }

    @ParameterizedTest
    @MethodSource("nodesWithData")
    void nodeThatHasHeardOfDataStartsNoElection(Handshake handshake) {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N3, handshake);

        assertThat(core.step(new ElectionTimeout(1))).isEmpty();
        assertThat(BootstrapRules.obstacle(core.view())).isEqualTo(new Obstacle(Kind.CLUSTER_EXISTS, List.of(N3)));
    }

    @ParameterizedTest
    @MethodSource("nodesWithData")
    void nodeThatHasHeardOfDataElectsNoEmptyCandidate(Handshake handshake) {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N2, empty(3));
        assertThat(core.step(preVote(6, N2, 1, EntryId.NONE))).containsExactly(reply(6, new PreVoteReply(0, true)));

        hear(core, N3, handshake);

        assertThat(core.step(preVote(7, N2, 1, EntryId.NONE))).containsExactly(reply(7, new PreVoteReply(0, false)));
        run(core, requestVote(8, N2, 1, EntryId.NONE));
        assertThat(core.step(requestVote(9, N2, 1, EntryId.NONE))).containsExactly(reply(9, new VoteReply(1, false)));
    }

    @Test
    void candidateThatHearsOfAClusterDoesNotLead() {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N2, empty(3));
        core.step(new ElectionTimeout(1));
        run(core, new BallotClosed(2, List.of(yes(N2, 0))));

        hear(core, N3, boundTo(OURS, 99));

        assertThat(core.step(new BallotClosed(3, List.of(yes(N2, 1))))).isEmpty();
    }

    @Test
    void strictBootstrapWaitsForAllInitialMembers() {
        RaftCore core = emptyNode(3, STRICT);
        hear(core, N2, empty(3));

        assertThat(BootstrapRules.obstacle(core.view())).isEqualTo(new Obstacle(Kind.NO_ANSWER, List.of(N3)));
        assertThat(core.step(new ElectionTimeout(1))).isEmpty();
        assertThat(core.step(preVote(7, N2, 1, EntryId.NONE))).containsExactly(reply(7, new PreVoteReply(0, false)));
        hear(core, N3, empty(3));
        assertThat(core.step(new ElectionTimeout(1))).containsExactly(new EnterRole(Role.PRE_CANDIDATE, 2));
    }

    @Test
    void strictBootstrapNeedsEqualLists() {
        RaftCore core = emptyNode(3, STRICT);

        hear(core, N2, empty(3));
        hear(core, N3, empty(5));

        assertThat(BootstrapRules.obstacle(core.view())).isEqualTo(new Obstacle(Kind.OTHER_MEMBERS, List.of(N3)));
    }

    @Test
    void candidateWithOtherInitialMembersGetsNoVote() {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N2, empty(2));

        assertThat(core.step(preVote(7, N2, 1, EntryId.NONE))).containsExactly(reply(7, new PreVoteReply(0, false)));
    }

    @Test
    void singleInitialMemberGivesWayToNodesThatCountOnIt() {
        RaftCore core = emptyNode(1, OPTIONS);

        hear(core, N2, empty(3));

        assertThat(BootstrapRules.obstacle(core.view())).isEqualTo(new Obstacle(Kind.OTHER_MEMBERS, List.of(N2)));
    }

    @Test
    void nothingIsInTheWayOfANodeWithData() {
        RaftCore core = withoutId(STRICT);

        hear(core, N2, boundTo(OTHER, 99));

        assertThat(core.step(new ElectionTimeout(1))).containsExactly(new EnterRole(Role.PRE_CANDIDATE, 2));
    }
}
