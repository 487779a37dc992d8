package io.github.reactiveraft.cli.connection;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.Problem.Severity;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cause with its consequences, as the commands and the page show it.
 *
 * @param text the cause, and the next step
 * @param warning whether it is only worth a look, and so fails no command
 * @param full whether it warns of a quota or a memory budget that is used up. Only {@code diagnose} fails for that,
 *     because the restarts that raise them wait for {@code status}
 * @param severity the worst of its own and those of its consequences
 */
public record ListedProblem(
        @Nullable String group,
        @Nullable String member,
        String text,
        boolean warning,
        boolean full,
        ProblemCode code,
        Severity severity,
        List<Line> consequences) {

    private static final int SHOWN_CAUSES = 10;
    private static final int SHOWN_CONSEQUENCES = 3;

    /** One problem without its consequences. */
    public record Line(
            ProblemCode code,
            Severity severity,
            @Nullable String group,
            @Nullable String member,
            String text) {

        private static Line of(Problem problem, boolean hasHosts) {
            return new Line(
                    problem.code(),
                    problem.severity(),
                    problem.group(),
                    Optional.ofNullable(problem.member()).map(NodeId::value).orElse(null),
                    hasHosts ? problem.sentenceWithGroup() : problem.sentence());
        }
    }

    static ListedProblem of(Problems.Tree tree, boolean hasHosts) {
        Line cause = Line.of(tree.cause(), hasHosts);
        return new ListedProblem(
                cause.group(),
                cause.member(),
                cause.text(),
                tree.severity() == Severity.WARNING,
                cause.code() == ProblemCode.QUOTA_FULL || cause.code() == ProblemCode.HEAP_FULL,
                cause.code(),
                tree.severity(),
                tree.consequences().stream().map(one -> Line.of(one, hasHosts)).toList());
    }

    /** The cause, and those of its consequences that are no warnings. */
    public Stream<Line> failures() {
        return Stream.concat(Stream.of(new Line(code, severity, group, member, text)), consequences.stream())
                .filter(line -> line.severity() != Severity.WARNING);
    }

    /** The first few for a terminal, and how many are left out. */
    public static List<String> lines(List<ListedProblem> problems) {
        List<String> lines = new ArrayList<>();
        problems.stream().limit(SHOWN_CAUSES).forEach(problem -> {
            lines.add((problem.warning() ? "Warning: " : "") + problem.text() + " [" + problem.code() + "]");
            lines.addAll(problem.consequenceLines());
        });
        if (problems.size() > SHOWN_CAUSES) {
            lines.add("And " + (problems.size() - SHOWN_CAUSES) + " more: see 'raft ui', or 'raft diagnose --json'");
        }
        return lines;
    }

    public List<String> consequenceLines() {
        int shown = code == ProblemCode.NO_ANSWER ? consequences.size() : SHOWN_CONSEQUENCES;
        Stream<String> first = consequences.stream().limit(shown).map(line -> "  " + line.text());
        int left = consequences.size() - shown;
        return Stream.concat(
                        first,
                        left > 0
                                ? Stream.of("  And " + left + " more of this cause: see 'raft ui', or add --json")
                                : Stream.empty())
                .toList();
    }
}
