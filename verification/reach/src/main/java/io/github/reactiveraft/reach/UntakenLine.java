package io.github.reactiveraft.reach;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.IMethodCoverage;

/**
 * A line with branches that nothing takes.
 *
 * @param line the line
 * @param untakenCount how many of its branches are untaken
 * @param branchCount how many it has
 */
record UntakenLine(SourceLine line, int untakenCount, int branchCount) {

    static List<UntakenLine> allOf(MeasuredClass type, IClassCoverage coverage) {
        // A line can have code of a method and of its lambdas.
        Map<SourceLine, UntakenLine> lines = new HashMap<>();
        for (IMethodCoverage method : coverage.getMethods()) {
            for (int number = method.getFirstLine(); number <= method.getLastLine(); number++) {
                ICounter branches = method.getLine(number).getBranchCounter();
                if (branches.getTotalCount() > 0) {
                    SourceLine line = type.line(method.getName(), number);
                    lines.merge(
                            line,
                            new UntakenLine(line, branches.getMissedCount(), branches.getTotalCount()),
                            UntakenLine::plus);
                }
            }
        }
        return lines.values().stream()
                .filter(line -> line.untakenCount > 0)
                .sorted(Comparator.comparingInt(untaken -> untaken.line.number()))
                .toList();
    }

    Reasons.Key key() {
        return new Reasons.Key(line.place(), untakenCount + " of " + branchCount + " branches");
    }

    /**
     * Whether a rule explains it: it is part of {@code toString}, or of the check of an invariant that was evaluated.
     * JaCoCo itself leaves out what the compiler adds, such as the default of an exhaustive switch.
     */
    boolean isExplainedByRule() {
        return line.isInToString() || (line.isInInvariantCheck() && untakenCount < branchCount);
    }

    private UntakenLine plus(UntakenLine other) {
        return new UntakenLine(line, untakenCount + other.untakenCount, branchCount + other.branchCount);
    }
}
