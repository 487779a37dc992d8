package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.append;
import static io.github.reactiveraft.core.protocol.Fixture.entries;
import static io.github.reactiveraft.core.protocol.Fixture.id;
import static io.github.reactiveraft.core.protocol.Fixture.reply;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OPTIONS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OTHER;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OURS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.boundLeader;
import static io.github.reactiveraft.core.protocol.IdentityFixture.boundTo;
import static io.github.reactiveraft.core.protocol.IdentityFixture.empty;
import static io.github.reactiveraft.core.protocol.IdentityFixture.emptyNode;
import static io.github.reactiveraft.core.protocol.IdentityFixture.first;
import static io.github.reactiveraft.core.protocol.IdentityFixture.hear;
import static io.github.reactiveraft.core.protocol.IdentityFixture.member;
import static io.github.reactiveraft.core.protocol.IdentityFixture.named;
import static io.github.reactiveraft.core.protocol.IdentityFixture.proposing;
import static io.github.reactiveraft.core.protocol.IdentityFixture.run;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.RequestVote;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.Event.AppendReceived;
import io.github.reactiveraft.core.protocol.Event.HandshakeReceived;
import io.github.reactiveraft.core.protocol.Event.VoteReceived;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A node of another cluster changes nothing")
class StrangerTest {

    private static final Sender STRANGER = new Sender(N2, Incarnation.of(99));

    @Test
    void requestsOfAnotherClusterAreRefusedWithBothIds() {
        RaftCore core = member(named(1, 2, 3));
        core.step(new HandshakeReceived(STRANGER, boundTo(OTHER, 1)));
        RaftView before = core.view();
        Refused refused = new Refused(Reason.CLUSTER, "n2 belongs to cluster " + OTHER + ", not to " + OURS);

        assertThat(core.step(new VoteReceived(7, STRANGER, new RequestVote(9, N2, id(8, 8)))))
                .containsExactly(reply(7, refused));
        assertThat(core.step(new AppendReceived(8, STRANGER, new AppendEntries(9, N2, id(1, 1), 2, entries(2, 9)))))
                .containsExactly(reply(8, refused));
        assertThat(core.view()).isEqualTo(before);
    }

    @Test
    void answersOfAnotherClusterAreIgnoredEvenFromTheNamedDirectory() {
        RaftCore core = boundLeader(named(1, 2, 3));
        Sender restarted = new Sender(N2, sender(N2).incarnation().opened(5));
        run(core, new HandshakeReceived(restarted, boundTo(OTHER, 1)));

        assertThat(core.step(new AppendAnswered(core.view().epoch(), restarted, 2, new Appended(9, 2))))
                .isEmpty();
    }

    @Test
    void everyStartOfASenderNeedsAHandshakeOfItsOwn() {
        RaftCore core = member(named(1, 2, 3));

        Refused refused = core.view()
                .strangerRefusal(new Sender(N2, sender(N2).incarnation().opened(5)));

        assertThat(refused).isNotNull().matches(ClusterBindingState::asksForHandshake);
    }

    @Test
    void boundNodeRefusesOneThatIsNotBound() {
        RaftCore core = member(named(1, 2, 3));

        core.step(new HandshakeReceived(STRANGER, proposing(OURS)));

        assertThat(core.view().strangerRefusal(STRANGER)).isNotNull();
    }

    @Test
    void nodeThatIsNotBoundTakesNoEntriesFromOneThatIs() {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N2, boundTo(OURS, 99));

        List<Effect> effects = core.step(append(7, N2, 1, EntryId.NONE, 1, first(1, OURS, named(99, 2, 3))));

        assertThat(effects).containsExactly(reply(7, requireNonNull(core.view().strangerRefusal(sender(N2)))));
        assertThat(core.view().term()).isZero();
    }

    @Test
    void strangerUnderTheNameOfAMemberDoesNotPushItOut() {
        RaftCore core = member(named(1, 2, 3));

        core.step(new HandshakeReceived(STRANGER, boundTo(OTHER, 1)));

        assertThat(core.view().strangerRefusal(sender(N2))).isNull();
    }

    @Test
    void delayedHandshakeDoesNotTakeBackThatItsSenderIsBound() {
        RaftCore core = member(named(1, 2, 3));

        hear(core, N2, empty(3));
        hear(core, N3, Handshake.UNSUPPORTED);

        assertThat(core.view().strangerRefusal(sender(N2))).isNull();
        assertThat(core.view().strangerRefusal(sender(N3))).isNull();
    }

    @Test
    void handshakeOfAnOlderCopyDoesNotReplaceThatOfTheMember() {
        RaftCore core = member(named(1, 2, 3));
        Sender member = new Sender(N2, sender(N2).incarnation().opened(5));
        Sender copy = new Sender(N2, sender(N2).incarnation().opened(6));
        run(core, new HandshakeReceived(member, boundTo(OURS, 1)));

        core.step(new HandshakeReceived(copy, boundTo(OURS, 1)));

        assertThat(core.view().strangerRefusal(member)).isNull();
        assertThat(core.view().handshakeRefusal(copy, boundTo(OURS, 1)))
                .extracting(Refused::reason)
                .isEqualTo(Reason.SUPERSEDED);
    }

    @Test
    void strangersAreForgottenButMembersAreNot() {
        RaftCore core = member(named(1, 2, 3));

        for (int i = 1_000; i < 1_600; i++) {
            hear(core, NodeId.of("n" + i), boundTo(OTHER, 0));
        }

        assertThat(core.view().binding().handshakes().latest()).hasSizeLessThanOrEqualTo(2 * Membership.MAX_MEMBERS);
        assertThat(core.view().strangerRefusal(sender(N2))).isNull();
    }

    @Test
    void strangerThatRepeatsItsHandshakeUnderTheNameOfAMemberDoesNotPushOutTheMember() {
        RaftCore core = member(named(1, 2, 3));
        Sender stranger = new Sender(N2, Incarnation.of(99));

        core.step(new HandshakeReceived(stranger, boundTo(OTHER, 0)));
        core.step(new HandshakeReceived(stranger, boundTo(OTHER, 0)));

        assertThat(core.view().strangerRefusal(sender(N2))).isNull();
    }
}
