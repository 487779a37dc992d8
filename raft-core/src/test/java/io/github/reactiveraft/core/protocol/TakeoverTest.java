package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N1;
import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.hard;
import static io.github.reactiveraft.core.protocol.Fixture.id;
import static io.github.reactiveraft.core.protocol.Fixture.log;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static io.github.reactiveraft.core.protocol.IdentityFixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.Recovered;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("thesis §3.10: who starts an election when the leader asks for it")
class TakeoverTest {

    private static RaftCore node(Membership members, EntryId lastKnown) {
        return new RaftCore(
                N1,
                new Recovered(
                        Incarnation.of(1),
                        hard(2, null),
                        null,
                        EntryId.NONE,
                        log(1, 2).runs(),
                        2,
                        2,
                        members,
                        lastKnown));
    }

    static Stream<Arguments> successors() {
        Membership asLearner =
                new Membership(voters(3).voters().tailSet(N2), voters(3).members());
        return Stream.of(
                Arguments.of("an intact voter", node(voters(3), EntryId.NONE), 2, 2, true),
                Arguments.of("one that has lost entries", node(voters(3), id(2, 3)), 2, 2, false),
                Arguments.of("a learner", node(asLearner, EntryId.NONE), 2, 2, false),
                Arguments.of("one that is behind", node(voters(3), EntryId.NONE), 2, 3, false),
                Arguments.of("one whose term is not on disk", node(voters(3), EntryId.NONE), 3, 2, false));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("successors")
    void onlyAnIntactVoterWithTheWholeLogTakesOver(
            String who, RaftCore core, long term, long lastIndex, boolean takesOver) {
        run(core, new Event.TimeoutNowReceived(7, sender(N2), new RaftRequest.TimeoutNow(term, N2, id(2, lastIndex))));

        assertThat(core.view().role()).as(who).isEqualTo(takesOver ? Role.CANDIDATE : Role.FOLLOWER);
        assertThat(core.view().term()).isEqualTo(takesOver ? term + 1 : term);
    }
}
