package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N1;
import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.NOTHING;
import static io.github.reactiveraft.core.protocol.Fixture.append;
import static io.github.reactiveraft.core.protocol.Fixture.entries;
import static io.github.reactiveraft.core.protocol.Fixture.hard;
import static io.github.reactiveraft.core.protocol.Fixture.heartbeat;
import static io.github.reactiveraft.core.protocol.Fixture.id;
import static io.github.reactiveraft.core.protocol.Fixture.noop;
import static io.github.reactiveraft.core.protocol.Fixture.persist;
import static io.github.reactiveraft.core.protocol.Fixture.reply;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OPTIONS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OTHER;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OURS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.bootstrapLeader;
import static io.github.reactiveraft.core.protocol.IdentityFixture.boundTo;
import static io.github.reactiveraft.core.protocol.IdentityFixture.empty;
import static io.github.reactiveraft.core.protocol.IdentityFixture.emptyNode;
import static io.github.reactiveraft.core.protocol.IdentityFixture.first;
import static io.github.reactiveraft.core.protocol.IdentityFixture.hear;
import static io.github.reactiveraft.core.protocol.IdentityFixture.named;
import static io.github.reactiveraft.core.protocol.IdentityFixture.proposing;
import static io.github.reactiveraft.core.protocol.IdentityFixture.run;
import static io.github.reactiveraft.core.protocol.IdentityFixture.withData;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.TermRun;
import io.github.reactiveraft.core.protocol.ClusterBindingState.Stage;
import io.github.reactiveraft.core.protocol.Effect.EnterRole;
import io.github.reactiveraft.core.protocol.Effect.RestartElectionTimer;
import io.github.reactiveraft.core.protocol.Event.Bound;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.Event.HandshakeReceived;
import io.github.reactiveraft.core.protocol.Event.Persisted;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter that loses its disk votes again, so a failed bootstrap can have the same term as the next one. */
@DisplayName("A bootstrap that has failed leaves nothing behind")
class RepeatedBootstrapTest {

    private static final Membership MEMBERS = named(1, 2, 3);

    /** The node was the first leader of term 1, and has restarted since. */
    private static RaftCore restartedWithBootstrap() {
        Recovered recovered =
                new Recovered(Incarnation.of(1), hard(1, N1), List.of(new TermRun(1, 1)), 1, 0, voters(3));
        return new RaftCore(
                N1,
                recovered.withMemberships(new TreeMap<>(Map.of(1L, MEMBERS))),
                ClusterBindingState.unbound(1, OPTIONS).proposing(1, OURS));
    }

    @Test
    void entriesOfAnotherBootstrapAreRemovedBeforeTheIdIsWritten() {
        RaftCore core = restartedWithBootstrap();

        assertThat(core.step(new HandshakeReceived(sender(N3), boundTo(OTHER, 1))))
                .containsExactly(persist(1, null, 1, NOTHING));
        assertThat(core.view().binding().stage()).isEqualTo(Stage.CLEARING);
        core.step(new Persisted(1));
        assertThat(core.view().binding().stage()).isEqualTo(Stage.WRITING);
    }

    @Test
    void entriesOfTheSameBootstrapStay() {
        RaftCore core = restartedWithBootstrap();

        assertThat(core.step(new HandshakeReceived(sender(N3), boundTo(OURS, 1))))
                .isEmpty();
        assertThat(core.view().binding().stage()).isEqualTo(Stage.WRITING);
    }

    @Test
    void leaderOfAFailedBootstrapFollowsTheLeaderOfTheSameTerm() {
        RaftCore core = bootstrapLeader();
        hear(core, N3, boundTo(OTHER, 1));
        core.step(new Bound());

        run(core, append(7, N3, 1, EntryId.NONE, 1, first(1, OTHER, MEMBERS)));

        assertThat(core.view().leader()).isEqualTo(N3);
        assertThat(core.view().commitIndex()).isEqualTo(1);
    }

    static Stream<Handshake> otherLeaders() {
        return Stream.of(proposing(OTHER), empty(3), withData(0));
    }

    @ParameterizedTest
    @MethodSource("otherLeaders")
    void equalTermsDoNotMakeTheLogsMatch(Handshake leader) {
        RaftCore core = restartedWithBootstrap();
        hear(core, N3, leader);

        assertThat(core.step(append(7, N3, 1, id(1, 1), 2, entries(2, 1))))
                .containsExactly(reply(7, new AppendRejected(1, 0, 0, 1)), new RestartElectionTimer());
    }

    static Stream<EntryBatch> otherFirstEntries() {
        return Stream.of(first(1, OTHER, MEMBERS), noop(1, 1, 0));
    }

    @ParameterizedTest
    @MethodSource("otherFirstEntries")
    void anotherFirstEntryOfTheSameTermReplacesTheBootstrap(EntryBatch entry) {
        RaftCore core = restartedWithBootstrap();
        hear(core, N3, empty(3));

        assertThat(core.step(append(7, N3, 1, EntryId.NONE, 0, entry)))
                .containsExactly(persist(1, null, 1, entry, reply(7, new Appended(1, 1))), new RestartElectionTimer());
    }

    @Test
    void delayedHandshakeRemovesNoEntryThatWasAcknowledged() {
        RaftCore core = restartedWithBootstrap();
        hear(core, N3, proposing(OURS));
        assertThat(core.step(heartbeat(7, N3, 1, id(1, 1), 0))).contains(reply(7, new Appended(1, 1)));

        hear(core, N3, proposing(OTHER));
        run(core, heartbeat(8, N3, 1, id(1, 1), 0));

        assertThat(core.view().log().lastIndex()).isEqualTo(1);
    }

    /** With that entry, it could neither lead, nor count for those that have it, nor elect those that do not. */
    @ParameterizedTest
    @ValueSource(longs = {0, 99})
    void nodeThatABootstrapDoesNotNameStaysFreeForTheNextOne(long directory) {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N2, proposing(OURS));

        run(core, append(7, N2, 1, EntryId.NONE, 0, first(1, OURS, named(directory, 2, 3))));

        assertThat(core.view().log().lastIndex()).isZero();
        assertThat(core.step(new ElectionTimeout(1))).containsExactly(new EnterRole(Role.PRE_CANDIDATE, 2));
    }

    @Test
    void nodeThatABootstrapNamesTakesIt() {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N2, proposing(OURS));

        run(core, append(7, N2, 1, EntryId.NONE, 0, first(1, OURS, MEMBERS)));

        assertThat(core.view().binding().cluster()).isEqualTo(OURS);
        assertThat(core.view().isEmpty()).isTrue();
    }

    @Test
    void leaderThatIsLostWhileItWritesTheIdHoldsUpOnlyAnotherBootstrap() {
        RaftCore same = restartedWithBootstrap();
        RaftCore other = restartedWithBootstrap();

        hear(same, N2, writingTheIdOf(OURS));
        hear(other, N2, writingTheIdOf(OTHER));

        assertThat(same.step(new ElectionTimeout(1))).containsExactly(new EnterRole(Role.PRE_CANDIDATE, 2));
        assertThat(other.step(new ElectionTimeout(1))).isEmpty();
    }

    private static Handshake writingTheIdOf(ClusterIdentity cluster) {
        return new Handshake(cluster, false, true, 1, 1, new TreeSet<>(), new Handshake.Listing(1, false, true, 1));
    }
}
