package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.append;
import static io.github.reactiveraft.core.protocol.Fixture.command;
import static io.github.reactiveraft.core.protocol.Fixture.entries;
import static io.github.reactiveraft.core.protocol.Fixture.id;
import static io.github.reactiveraft.core.protocol.Fixture.persist;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.IdentityFixture.HELD_BACK;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OPTIONS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OTHER;
import static io.github.reactiveraft.core.protocol.IdentityFixture.OURS;
import static io.github.reactiveraft.core.protocol.IdentityFixture.acknowledge;
import static io.github.reactiveraft.core.protocol.IdentityFixture.boundTo;
import static io.github.reactiveraft.core.protocol.IdentityFixture.elect;
import static io.github.reactiveraft.core.protocol.IdentityFixture.hear;
import static io.github.reactiveraft.core.protocol.IdentityFixture.named;
import static io.github.reactiveraft.core.protocol.IdentityFixture.run;
import static io.github.reactiveraft.core.protocol.IdentityFixture.withData;
import static io.github.reactiveraft.core.protocol.IdentityFixture.withoutId;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.ClusterBindingState.Stage;
import io.github.reactiveraft.core.protocol.Effect.Commit;
import io.github.reactiveraft.core.protocol.Event.HandshakeReceived;
import io.github.reactiveraft.core.protocol.Event.IdentityOffered;
import io.github.reactiveraft.core.protocol.Event.Proposed;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A cluster of an earlier release gets its id when all members allow that")
class FeatureSwitchTest {

    private static final IdentityOffered OFFER = new IdentityOffered(OURS.id(), new TreeMap<>());

    /** The leader of term 2; its no-op at index 2 is not committed yet. */
    private static RaftCore leader(IdentityOptions options, Handshake ofThird) {
        RaftCore core = withoutId(options);
        hear(core, N2, withData(1));
        hear(core, N3, ofThird);
        elect(core, N2);
        return core;
    }

    private static EntryBatch switchEntry(long term, long index) {
        return EntryBatch.encode(index, term, 0, List.of(Proposal.membership(named(1, 2, 3), OURS)));
    }

    @Test
    void entryNamesAllDirectoriesAndIsAppendedOnce() {
        RaftCore core = leader(OPTIONS, withData(1));
        acknowledge(core, N2, 2);

        assertThat(run(core, OFFER)).containsExactly(persist(3, null, 0, switchEntry(2, 3)));
        assertThat(core.step(new IdentityOffered(OTHER.id(), new TreeMap<>()))).isEmpty();
    }

    static Stream<Handshake> membersInTheWay() {
        return Stream.of(withData(0), Handshake.UNSUPPORTED, boundTo(OTHER, 99));
    }

    @ParameterizedTest
    @MethodSource("membersInTheWay")
    void oneMemberHoldsTheSwitchBack(Handshake member) {
        RaftCore core = leader(OPTIONS, member);
        acknowledge(core, N2, 2);

        assertThat(core.step(OFFER)).isEmpty();
    }

    @Test
    void leadersOwnSettingHoldsTheSwitchBack() {
        RaftCore core = leader(HELD_BACK, withData(1));
        acknowledge(core, N2, 2);

        assertThat(core.step(OFFER)).isEmpty();
    }

    @Test
    void leaderFirstCommitsAnEntryOfItsTerm() {
        RaftCore core = leader(OPTIONS, withData(1));

        assertThat(core.step(OFFER)).isEmpty();
    }

    @Test
    void entriesBeforeTheSwitchAreCommittedAsAlways() {
        RaftCore core = leader(OPTIONS, withData(1));
        acknowledge(core, N2, 2);
        run(core, new Proposed(List.of(command("before")), 0));
        run(core, OFFER);

        assertThat(acknowledge(core, N2, 3)).containsExactly(new Commit(3));
        assertThat(core.view().binding().stage()).isEqualTo(Stage.UNBOUND);
        assertThat(acknowledge(core, N2, 4)).isEmpty();
        assertThat(core.view().binding().stage()).isEqualTo(Stage.WRITING);
    }

    @Test
    void idIsForgottenWithItsEntry() {
        RaftCore core = withoutId(OPTIONS);
        hear(core, N2, withData(1));
        hear(core, N3, withData(1));
        run(core, append(7, N2, 1, id(1, 1), 1, switchEntry(1, 2)));
        assertThat(core.view().binding().cluster()).isEqualTo(OURS);

        run(core, append(8, N3, 2, id(1, 1), 1, entries(2, 2)));

        assertThat(core.view().binding().hasId()).isFalse();
    }

    @Test
    void memberThatHasMissedTheSwitchIsBoundAndKeepsItsLog() {
        RaftCore core = withoutId(OPTIONS);

        assertThat(core.step(new HandshakeReceived(sender(N2), boundTo(OURS, 1))))
                .isEmpty();
        assertThat(core.view().binding().stage()).isEqualTo(Stage.WRITING);
    }

    @Test
    void nodeWithDataIsNotBoundByADirectoryThatItHasNeverKnown() {
        RaftCore core = withoutId(OPTIONS);

        core.step(new Event.HandshakeReceived(new Sender(N2, Incarnation.of(99)), boundTo(OURS, 1)));

        assertThat(core.view().binding().stage()).isEqualTo(Stage.UNBOUND);
    }
}
