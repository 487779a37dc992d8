package io.github.reactiveraft.api.host.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.Problem.Subject;
import io.github.reactiveraft.api.session.Problem.Wording;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.Problems;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokenConnectionsTest {

    @Test
    void probationIsAConsequenceOnlyAtAnEndOfTheBrokenConnection() {
        List<Problem> told = List.of(
                problem(ProblemCode.ONE_WAY, "h2", "h1"),
                problem(ProblemCode.ON_PROBATION, "h1", "h1"),
                problem(ProblemCode.ON_PROBATION, "h3", "h3"));

        assertThat(Problems.arrange(BrokenConnections.blamed(told, (member, group) -> true)))
                .extracting(tree -> tree.all().map(Problem::sentence).toList())
                .containsExactly(List.of("ONE_WAY h2", "ON_PROBATION h1"), List.of("ON_PROBATION h3"));
    }

    private static Problem problem(ProblemCode code, String member, String reporter) {
        return Problem.of(
                code, new Subject(null, NodeId.of(member), NodeId.of(reporter)), Wording.whole(code + " " + member));
    }
}
