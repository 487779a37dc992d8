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
import static io.github.reactiveraft.core.protocol.Fixture.log;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static io.github.reactiveraft.core.protocol.IdentityFixture.acknowledge;
import static io.github.reactiveraft.core.protocol.IdentityFixture.boundLeader;
import static io.github.reactiveraft.core.protocol.IdentityFixture.elect;
import static io.github.reactiveraft.core.protocol.IdentityFixture.named;
import static io.github.reactiveraft.core.protocol.IdentityFixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.Sender;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A node relies on a directory only if it cannot forget it")
class KnownDirectoriesTest {

    private static Membership withLearner(Membership before, NodeId learner, long directory) {
        SortedMap<NodeId, Member> members = new TreeMap<>(before.members());
        members.put(learner, new Member("", directory));
        return new Membership(before.voters(), members);
    }

    private static RaftCore leaderWithoutId(Membership members, HardState hardState) {
        RaftCore core = new RaftCore(N1, new Recovered(Incarnation.of(1), hardState, log(1).runs(), 1, 0, members));
        elect(core, N2);
        acknowledge(core, N2, 2);
        return core;
    }

    private static boolean promotes(RaftCore core, NodeId learner) {
        Membership now = core.view().membership();
        SortedSet<NodeId> wanted = new TreeSet<>(now.voters());
        wanted.add(learner);
        run(
                core,
                new Event.MembershipProposed(
                        core.view().epoch(), new Membership(wanted, now.voters(), now.members(), null)));
        return core.view().membership().hasVoter(learner);
    }

    private static EntryBatch change(long index, Membership members) {
        return EntryBatch.encode(index, 1, 0, List.of(Proposal.membership(members)));
    }

    @ParameterizedTest
    @CsvSource({"4, true", "0, false"})
    void withAnIdOnlyALearnerWithANamedDirectoryBecomesAVoter(long directory, boolean isPromoted) {
        assertThat(promotes(boundLeader(withLearner(named(1, 2, 3), N4, directory)), N4))
                .isEqualTo(isPromoted);
    }

    @ParameterizedTest
    @CsvSource({"n4, 0, true", "n4, 4, true", "n4, 99, false", "n6, 0, false", "n6, 6, false"})
    void withoutAnIdOnlyALearnerThatWasMetBecomesAVoter(String name, long directory, boolean isPromoted) {
        NodeId learner = NodeId.of(name);

        assertThat(promotes(leaderWithoutId(withLearner(voters(3), learner, directory), hard(1, null)), learner))
                .isEqualTo(isPromoted);
    }

    @Test
    void onlyTheStepThatBeginsAJointMembershipNamesTheDirectories() {
        RaftCore beginning = leaderWithoutId(withLearner(voters(3), N4, 0), hard(1, null));
        assertThat(promotes(beginning, N4)).isTrue();
        assertThat(beginning.view().membership().dataOf(N3)).isEqualTo(3);

        Membership joint =
                new Membership(voters(2).voters(), voters(3).voters(), voters(3).members(), null);
        RaftCore continuing = leaderWithoutId(joint, hard(1, null));
        Membership next = new Membership(
                joint.voters(), joint.outgoing(), withLearner(voters(3), N4, 4).members(), null);
        run(continuing, new Event.MembershipProposed(continuing.view().epoch(), next));
        assertThat(continuing.view().membership()).isEqualTo(next);
    }

    @Test
    void answerOfAFormerDirectoryDoesNotMakeAVoterOfTheLearnerThatTakesItsName() {
        RaftCore core = leaderWithoutId(withLearner(voters(3), N4, 0), hard(1, null));
        acknowledge(core, N4, 2);

        run(core, new Event.MembershipProposed(core.view().epoch(), withLearner(voters(3), N4, 99)));
        assertThat(acknowledge(core, N2, 3)).contains(new Effect.Commit(3));

        assertThat(promotes(core, N4)).isFalse();
    }

    @Test
    void learnerForWhoseRecordThereIsNoRoomBecomesAVoterOnceItsNamedDirectoryAnswers() {
        Membership members = voters(3);
        HardState full = new HardState(
                1, null, new TreeMap<>(hard(1, null).incarnations().headMap(N4)));
        for (int number = 100; number < 142; number++) {
            members = withLearner(members, longName(number), number);
            full = full.knowing(longName(number), Incarnation.of(number));
        }
        Sender late = new Sender(longName(999), Incarnation.of(999));
        RaftCore core = leaderWithoutId(withLearner(members, late.node(), 999), full);
        assertThat(promotes(core, late.node())).isFalse();

        run(core, new Event.AppendAnswered(core.view().epoch(), late, 2, new RaftResponse.Appended(2, 2)));

        assertThat(core.view().hasMet(late)).isFalse();
        assertThat(promotes(core, late.node())).isTrue();
    }

    @Test
    void recordsThatExceedTheirRoomAlreadyStillTakeALaterStart() {
        SortedMap<NodeId, Incarnation> known = new TreeMap<>();
        IntStream.range(100, 144).forEach(number -> known.put(longName(number), Incarnation.of(number)));
        Sender restarted = new Sender(longName(100), Incarnation.of(100).opened(1));
        HardState before = new HardState(1, null, known);

        assertThat(KnownIncarnations.with(before, restarted, new Membership(new TreeSet<>(known.keySet())), true))
                .isEqualTo(before.knowing(restarted.node(), restarted.incarnation()));
    }

    private static NodeId longName(int number) {
        return NodeId.of("x".repeat(61) + number);
    }

    @Test
    void laterChangeProvesThatTheAdmissionOfAnotherDirectoryIsCommitted() {
        RaftCore core = follower(3, 1, 1);
        Sender readded = new Sender(N4, Incarnation.of(77));
        Membership admitted = withLearner(voters(3), N4, 77);

        run(core, append(7, N2, 1, id(1, 1), 0, change(2, admitted)));
        run(core, new Event.PeerIntroduced(readded));
        assertThat(core.view().hasMet(readded)).isFalse();

        run(core, append(8, N2, 1, id(1, 2), 0, change(3, withLearner(admitted, N5, 5))));
        run(core, new Event.PeerIntroduced(readded));
        assertThat(core.view().hasMet(readded)).isTrue();
    }

    @Test
    void memberIsAdmittedByTheEntrySinceWhichItHasItsDirectory() {
        Membership first = withLearner(voters(3), N4, 4);
        MembershipHistory history = MembershipHistory.of(0, voters(3))
                .append(change(2, first))
                .append(change(3, withLearner(first, N5, 5)))
                .append(change(4, withLearner(first, N5, 55)));

        assertThat(Stream.of(N1, N4, N5, NodeId.of("n6")))
                .map(history::admittedAt)
                .containsExactly(0L, 2L, 4L, 4L);
    }

    @Test
    void formerVoterMayLeadOnlyUntilItsRemovalIsCommitted() {
        Predicate<Membership> votes = members -> members.hasVoter(N3);
        MembershipHistory removed = MembershipHistory.of(0, voters(3)).append(change(2, voters(2)));

        assertThat(MembershipHistory.of(0, voters(3)).mayLead(votes, 0)).isTrue();
        assertThat(removed.mayLead(votes, 1)).isTrue();
        assertThat(removed.mayLead(votes, 2)).isFalse();
        assertThat(MembershipHistory.of(2, voters(2)).mayLead(votes, 1)).isFalse();
    }
}
