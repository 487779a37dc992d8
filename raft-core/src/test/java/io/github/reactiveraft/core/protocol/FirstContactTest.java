package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N1;
import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.id;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static io.github.reactiveraft.core.protocol.IdentityFixture.named;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.compat.FirstContactRules;
import io.github.reactiveraft.core.protocol.compat.LocalState;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Whom a node of a cluster without an id accepts")
class FirstContactTest {

    private static final long RECOVERED_TERM = Era.of(1).next(7).firstTerm();
    private static final Sender NEW_N2 = new Sender(N2, Incarnation.of(77));

    private final FirstContactRules rules = new FirstContactRules();

    private static LocalState own(long term, Membership members, NodeId... met) {
        SortedMap<NodeId, Incarnation> known = new TreeMap<>();
        Stream.of(met).forEach(node -> known.put(node, sender(node).incarnation()));
        return new LocalState(N1, term, id(term, 5), members, known, 5);
    }

    @ParameterizedTest
    @CsvSource({"n2, 0,", "n4, 0, SENDER", "n2, 1, SUPERSEDED"})
    void candidateOfAnEarlierEraIsAcceptedOnlyAsAnEmptyMember(
            String name, long lastIndex, RaftResponse.Refused.@Nullable Reason reason) {
        RaftResponse.Refused refused = rules.candidateRefusal(
                own(RECOVERED_TERM, named(1, 2, 3)), sender(NodeId.of(name)), 2, id(lastIndex, lastIndex));

        assertThat(refused == null ? null : refused.reason()).isEqualTo(reason);
    }

    @Test
    void reportOfAMemberThatWasNeverMetIsNotBelieved() {
        LocalState state = own(1, voters(3), N2);

        rules.onMembershipReported(state, sender(N3), id(1, 9), named(1, 77, 3));

        assertThat(rules.leaderRefusal(state, NEW_N2, 1)).isNotNull();
    }

    @Test
    void reportAdmitsOnlyTheDirectoryThatItNames() {
        LocalState state = own(1, voters(3), N2, N3);

        rules.onMembershipReported(state, sender(N3), id(1, 9), named(1, 77, 3));

        assertThat(rules.leaderRefusal(state, NEW_N2, 1)).isNull();
        assertThat(rules.leaderRefusal(state, new Sender(N2, Incarnation.of(78)), 1))
                .isNotNull();
    }

    @Test
    void noMoreUnlistedNodesAreAcceptedThanAClusterCanHave() {
        List<NodeId> unlisted = IntStream.rangeClosed(0, Membership.MAX_MEMBERS)
                .mapToObj(number -> NodeId.of("n" + (10 + number)))
                .toList();

        unlisted.forEach(rules::addRelative);

        assertThat(unlisted)
                .filteredOn(node -> rules.refusal(own(1, voters(3)), sender(node)) != null)
                .containsExactly(unlisted.get(Membership.MAX_MEMBERS));
    }
}
