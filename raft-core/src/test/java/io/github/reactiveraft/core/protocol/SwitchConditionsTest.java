package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N1;
import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.hard;
import static io.github.reactiveraft.core.protocol.Fixture.log;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OPTIONS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OURS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.acknowledge;
import static io.github.reactiveraft.core.protocol.IdentityFixture.boundTo;
import static io.github.reactiveraft.core.protocol.IdentityFixture.elect;
import static io.github.reactiveraft.core.protocol.IdentityFixture.hear;
import static io.github.reactiveraft.core.protocol.IdentityFixture.named;
import static io.github.reactiveraft.core.protocol.IdentityFixture.run;
import static io.github.reactiveraft.core.protocol.IdentityFixture.withData;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.Sender;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("What holds back the entry with the cluster id, and which handshakes bind a node that has missed it")
class SwitchConditionsTest {

    private static final Event.IdentityOffered OFFER =
            new Event.IdentityOffered(OURS.id(), new TreeMap<>(Map.of(N2, "offered:2", N3, "offered:3")));

    private static RaftCore withData(Membership members, HardState hardState) {
        return new RaftCore(
                N1,
                new Recovered(Incarnation.of(1), hardState, log(1).runs(), 1, 0, members),
                ClusterBindingState.unbound(1, OPTIONS));
    }

    private static RaftCore leaderOf(Membership members) {
        RaftCore core = withData(members, hard(1, null));
        hear(core, N2, IdentityFixture.withData(1));
        hear(core, N3, IdentityFixture.withData(1));
        elect(core, N2);
        acknowledge(core, N2, 2);
        assertThat(core.view().commitIndex()).isEqualTo(2);
        return core;
    }

    static Stream<Membership> unsettled() {
        return Stream.of(
                voters(3).towards(voters(2)),
                new Membership(voters(2).voters(), voters(3).voters(), voters(3).members(), null),
                named(0, 0, 99));
    }

    @ParameterizedTest
    @MethodSource("unsettled")
    void changeOfTheMembersOrOfADirectoryHoldsTheSwitchBack(Membership members) {
        assertThat(leaderOf(members).step(OFFER)).isEmpty();
    }

    @Test
    void transferHoldsTheSwitchBackUntilItEnds() {
        RaftCore core = leaderOf(voters(3));
        core.step(new Event.HandoverAsked(N3));
        assertThat(core.step(OFFER)).isEmpty();

        core.step(new Event.HandoverLapsed(core.view().epoch()));
        run(core, OFFER);

        assertThat(core.view().binding().cluster()).isEqualTo(OURS);
    }

    @Test
    void offeredAddressesFillOnlyTheGaps() {
        RaftCore core = leaderOf(MembershipSteps.withMember(named(0, 0, 3), N2, member -> member.at("stored:2")));

        run(core, OFFER);

        assertThat(core.view().membership().members().values())
                .containsExactly(new Member("", 1), new Member("stored:2", 2), new Member("offered:3", 3));
    }

    @ParameterizedTest
    @CsvSource({"2, WRITING", "0, UNBOUND", "99, UNBOUND"})
    void memberThatWasNeverMetBindsANodeOnlyIfItsDirectoryIsNamed(long directory, ClusterBindingState.Stage stage) {
        RaftCore core = withData(named(0, directory, 0), new HardState(1, null, new TreeMap<>()));

        hear(core, N2, boundTo(OURS, 1));

        assertThat(core.view().binding().stage()).isEqualTo(stage);
    }

    @Test
    void handshakeUnderTheOwnNameBindsNobody() {
        RaftCore core = withData(named(1, 2, 3), hard(1, null));

        hear(core, N1, boundTo(OURS, 1));

        assertThat(core.view().binding()).isEqualTo(ClusterBindingState.unbound(1, OPTIONS));
    }

    @Test
    void handshakeOfAnOlderCopyDoesNotReplaceThatOfTheMember() {
        RaftCore core = IdentityFixture.member(named(1, 2, 3));
        Sender old = new Sender(N2, Incarnation.of(2).opened(1));
        Sender latest = new Sender(N2, old.incarnation().opened(2).opened(3));
        run(core, new Event.HandshakeReceived(latest, boundTo(OURS, 1)));

        run(core, new Event.HandshakeReceived(old, boundTo(OURS, 1)));

        assertThat(core.view().strangerRefusal(latest)).isNull();
        assertThat(core.view().strangerRefusal(old)).isNotNull();
    }

    @Test
    void nodeThatStartsNoHandshakesExpectsThemOnceItsLogHasAnId() {
        ClusterBindingState plain = ClusterBindingState.unbound(1, new IdentityOptions(1, 0, false, false, 0));

        assertThat(plain.refusal(sender(N2), voters(3))).isNull();
        assertThat(plain.proposing(2, OURS).refusal(sender(N2), voters(3))).isNotNull();
    }
}
