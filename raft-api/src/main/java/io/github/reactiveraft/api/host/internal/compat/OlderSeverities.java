package io.github.reactiveraft.api.host.internal.compat;

import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;

/** Members of 0.6 report a full memory budget as an error, which would stop the rolling restart that enlarges it. */
public final class OlderSeverities {

    private OlderSeverities() {}

    public static Problem corrected(Problem problem) {
        return problem.code() == ProblemCode.HEAP_FULL ? problem.with(Problem.Severity.WARNING) : problem;
    }
}
