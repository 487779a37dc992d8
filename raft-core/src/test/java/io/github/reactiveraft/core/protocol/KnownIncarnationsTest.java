package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Sender;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KnownIncarnationsTest {

    /** So many of the longest names fit into the hard state. */
    private static final int ROOM = 43;

    private static Sender node(int number) {
        return new Sender(NodeId.of("n".repeat(61) + (100 + number)), Incarnation.of(number + 1));
    }

    private static Membership members(int count, IntPredicate isVoter) {
        SortedSet<NodeId> voters = new TreeSet<>();
        SortedMap<NodeId, Member> all = new TreeMap<>();
        for (int number = 0; number < count; number++) {
            all.put(node(number).node(), new Member("", number + 1));
            if (isVoter.test(number)) {
                voters.add(node(number).node());
            }
        }
        return new Membership(voters, all);
    }

    private static HardState knowing(int... numbers) {
        SortedMap<NodeId, Incarnation> known = new TreeMap<>();
        IntStream.of(numbers)
                .forEach(number -> known.put(node(number).node(), node(number).incarnation()));
        return new HardState(4, N1, known);
    }

    private static HardState full() {
        return knowing(IntStream.range(0, ROOM).toArray());
    }

    @Test
    void clusterWithAnIdForgetsFormerMembersAtOnce() {
        assertThat(KnownIncarnations.with(knowing(0, 7), node(1), members(2, number -> true), true))
                .isEqualTo(knowing(0, 1));
    }

    @Test
    void clusterWithoutAnIdForgetsThemOnlyWhenThereIsNoRoom() {
        Membership members = members(2, number -> true);

        assertThat(KnownIncarnations.with(knowing(0, 7), node(1), members, false))
                .isEqualTo(knowing(0, 1, 7));
        assertThat(KnownIncarnations.with(full(), node(ROOM), members, false)).isEqualTo(knowing(0, 1, ROOM));
    }

    @Test
    void voterTakesTheRoomOfLearners() {
        Membership members = members(ROOM + 1, number -> number == 0 || number == ROOM);

        assertThat(KnownIncarnations.with(full(), node(ROOM), members, true)).isEqualTo(knowing(0, ROOM));
    }

    @Test
    void nobodyTakesTheRoomOfAVoter() {
        assertThat(KnownIncarnations.with(full(), node(ROOM), members(ROOM + 1, number -> true), true))
                .isNull();
        assertThat(KnownIncarnations.with(full(), node(ROOM), members(ROOM + 1, number -> number < ROOM), true))
                .isNull();
    }

    @Test
    void laterStartOfAKnownMemberNeedsNoRoom() {
        Sender restarted = new Sender(node(0).node(), node(0).incarnation().opened(5));

        HardState next = KnownIncarnations.with(full(), restarted, members(ROOM, number -> true), true);

        assertThat(requireNonNull(next).incarnations())
                .hasSize(ROOM)
                .containsEntry(restarted.node(), restarted.incarnation());
    }
}
