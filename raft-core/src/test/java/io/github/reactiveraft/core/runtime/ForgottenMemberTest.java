package io.github.reactiveraft.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member whose disk was replaced looks well from the inside; only the others know that it does not count. */
class ForgottenMemberTest {

    private static final Refused LOST =
            new Refused(Reason.INCARNATION, "n1 was known as incarnation 5#1.2 and now is 1#1.1");

    private final Bench bench = new Bench();
    private final RunningNode<Long, Long, Long> node =
            new RunningNode<>(bench.parts(), bench.storage.open(Words.identity()), new Adder());

    @BeforeEach
    void start() {
        node.start().subscribe();
    }

    @Test
    void itSaysSoItselfWithCauseAndNextStep() {
        assertThat(node.status().problem()).isEmpty();

        bench.n2.last().answer(LOST);
        bench.n3.last().answer(LOST);
        bench.io.runAll();

        assertThat(node.status().problem())
                .hasValueSatisfying(problem -> assertThat(problem)
                        .isInstanceOf(RaftException.Unavailable.class)
                        .hasMessageContaining("n1 does not count towards the quorum for [n2, n3]")
                        .hasMessageContaining("it lost its disk")
                        .hasMessageContaining("start it in the directory that it had before"));
        assertThat(node.status().hasEnded()).isFalse();
    }

    @Test
    void itIsOverWhenTheMemberIsRecognised() {
        bench.n2.last().answer(LOST);
        bench.pass(Words.MAX);
        List.copyOf(bench.n2.calls()).forEach(call -> call.answer(new Status(Role.FOLLOWER, 0, null, 0, 0, 0)));
        bench.io.runAll();

        assertThat(node.status().problem()).isEmpty();
    }
}
