package io.github.reactiveraft.test.cli;

import io.github.reactiveraft.test.chaos.SweepSummary;
import io.github.reactiveraft.test.chaos.verdict.Finding;

/**
 * What became of runs of one kind.
 *
 * @param summary of those that came to an end
 * @param brokenCount violations beside those of the summary
 * @param lostCount runs that were begun and never told of their end: something broke the thread they ran on
 */
record SweepOutcome(SweepSummary summary, int brokenCount, int lostCount) {

    static SweepOutcome empty() {
        return new SweepOutcome(new SweepSummary(), 0, 0);
    }

    int violationCount() {
        return summary.violations().size() + brokenCount;
    }

    /** A script that fails without any crash has no report that could tell the kind, so it counts against safety. */
    long count(Finding.Kind kind) {
        return summary.count(kind) + (kind == Finding.Kind.SAFETY ? brokenCount : 0);
    }

    int unknownCount() {
        return summary.doubts().size() + lostCount;
    }
}
