package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.protocol.Quorum;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The situation of a node at one moment.
 *
 * @param address where it listens
 * @param leaderless how long it has not led nor heard a leader; zero if there is one
 * @param isElectionOverdue whether that is longer than elections take
 * @param byQuorum its readiness, as far as that depends on signs of a majority
 * @param quorum decides what a majority is
 */
record NodeFacts(
        RaftStatus status,
        String group,
        String address,
        Duration leaderless,
        boolean isElectionOverdue,
        Readiness byQuorum,
        Quorum quorum) {

    NodeId self() {
        return status.node();
    }

    boolean hasLeader() {
        return leaderless.isZero();
    }

    /** The start of a sentence of a node with a leader. */
    String situation() {
        return status.role() == Role.LEADER
                ? self() + " leads"
                : self() + " follows " + status.leader().map(NodeId::value).orElse("a leader");
    }

    /** A problem that this node reports. */
    Problem problem(ProblemCode code, @Nullable NodeId member, Problem.Wording wording) {
        return Problem.of(code, new Problem.Subject(group, member, self()), wording);
    }

    /** One about itself. */
    Problem own(ProblemCode code, String sentence) {
        return problem(code, self(), Problem.Wording.whole(sentence));
    }

    Problem own(ProblemCode code, String predicate, String remedy) {
        return problem(code, self(), new Problem.Wording(null, predicate, remedy));
    }
}
