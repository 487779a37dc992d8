package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.ReportedProblem;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.Problems;
import java.util.List;

/** A cause with the severity of its consequences. */
public record ReportedCause(String code, String severity, String sentence) implements ReportedProblem {

    /** The one to fix first comes first. */
    public static List<ReportedProblem> among(List<Problem> problems) {
        return Problems.arrange(problems).stream()
                .<ReportedProblem>map(tree -> new ReportedCause(
                        tree.cause().code().name(),
                        tree.severity().name(),
                        tree.cause().sentenceWithGroup()))
                .toList();
    }
}
