package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.test.chaos.mistakes.Mistake;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.FaultCounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What became of many runs together. One thread at a time. */
public final class SweepSummary {

    private final FaultCounts faults = new FaultCounts();
    private final SortedSet<Fault> enabled = new TreeSet<>();
    private final List<ChaosReport> violations = new ArrayList<>();
    private final List<ChaosReport> doubts = new ArrayList<>();
    private final SortedMap<Mistake, Long> mistakes = new TreeMap<>();
    private final SortedMap<KnownLimit, Long> expected = new TreeMap<>();
    private Duration elapsed = Duration.ZERO;
    private long operationCount;
    private long takenOverCount;
    private int runCount;
    private int mistakeRunCount;

    /** Starts with nothing. */
    public SweepSummary() {}

    /** Adds what became of one more run. */
    public void add(ChaosReport report) {
        runCount++;
        elapsed = elapsed.plus(report.elapsed());
        operationCount += report.operationCount();
        takenOverCount += report.takenOverCount();
        faults.addAll(report.faults());
        enabled.addAll(report.enabled());
        report.mistakes().forEach((mistake, count) -> mistakes.merge(mistake, count, Long::sum));
        mistakeRunCount += report.mistakes().isEmpty() ? 0 : 1;
        report.verdicts().expected().forEach(limit -> expected.merge(limit, 1L, Long::sum));
        if (report.violation().isPresent()) {
            violations.add(report);
        }
        if (report.doubt().isPresent()) {
            doubts.add(report);
        }
    }

    /** How many runs there were. */
    public int runCount() {
        return runCount;
    }

    /** How much time they took together, in virtual time. */
    public Duration elapsed() {
        return elapsed;
    }

    /** How many client operations were judged. */
    public long operationCount() {
        return operationCount;
    }

    /** How often a member gave up its log for a snapshot of another. */
    public long takenOverCount() {
        return takenOverCount;
    }

    /** What was done to the clusters. */
    public FaultCounts faults() {
        return faults;
    }

    /** In how many runs an operator made mistakes. */
    public int mistakeRunCount() {
        return mistakeRunCount;
    }

    /** How often operators made this mistake. */
    public long count(Mistake mistake) {
        return mistakes.getOrDefault(mistake, 0L);
    }

    /** The runs in which something happened that must not happen. */
    public List<ChaosReport> violations() {
        return Collections.unmodifiableList(violations);
    }

    /** How many runs have a finding of this kind. One run may have findings of several kinds. */
    public long count(Finding.Kind kind) {
        return violations.stream()
                .filter(report -> report.verdicts().violations().containsKey(kind))
                .count();
    }

    /** How many runs have met this known limit. */
    public long count(KnownLimit limit) {
        return expected.getOrDefault(limit, 0L);
    }

    /** The runs without a complete verdict on safety. */
    public List<ChaosReport> doubts() {
        return Collections.unmodifiableList(doubts);
    }

    /** The kinds of faults that might have happened and never did: what they test was not tested. */
    public SortedSet<Fault> missing() {
        SortedSet<Fault> missing = new TreeSet<>(enabled);
        missing.removeIf(fault -> faults.count(fault) > 0);
        return missing;
    }
}
