package io.github.reactiveraft.test.cli;

import io.github.reactiveraft.test.chaos.SweepSummary;
import io.github.reactiveraft.test.chaos.mistakes.Mistake;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.sim.Fault;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a sweep found out.
 *
 * @param seeds how many seeds were run to their end
 * @param clusterHours virtual time of all runs together
 * @param speedup that time in relation to real time
 * @param wallSeconds real time
 * @param faults how often each kind of fault was injected in the runs of seeds, by its name
 * @param operationsChecked client operations that were judged
 * @param snapshotsTakenOver how often a member gave up its log for a snapshot of another
 * @param crashPoints how many crash points were run to their end
 * @param violations runs in which something happened that must not happen
 * @param violationsByKind how many of those runs have broken a rule of safety, of progress and of wording
 * @param expected how many runs have met each known limit, by its name
 * @param unknown runs without a complete verdict on safety
 * @param missing kinds of faults that seeds might have injected and none did
 * @param seedsWithMistakes in how many of the seeds an operator made mistakes
 * @param mistakes how often each mistake was made, by its name
 */
record SweepConclusion(
        int seeds,
        double clusterHours,
        double speedup,
        double wallSeconds,
        Map<String, Long> faults,
        long operationsChecked,
        long snapshotsTakenOver,
        int crashPoints,
        int violations,
        Map<String, Long> violationsByKind,
        Map<String, Long> expected,
        int unknown,
        List<String> missing,
        int seedsWithMistakes,
        Map<String, Long> mistakes)
        implements Conclusion {

    /** With fewer seeds some kind of fault, or a snapshot that is taken over, may be missing by chance. */
    private static final int TELLING_SEED_COUNT = 100;

    static SweepConclusion of(SweepOutcome seeds, SweepOutcome points, Stopwatch stopwatch) {
        SweepSummary ofSeeds = seeds.summary();
        SweepSummary ofPoints = points.summary();
        Duration elapsed = ofSeeds.elapsed().plus(ofPoints.elapsed());
        Map<String, Long> faults = new LinkedHashMap<>();
        for (Fault fault : Fault.values()) {
            faults.put(fault.name(), ofSeeds.faults().count(fault));
        }
        Map<String, Long> mistakes = new LinkedHashMap<>();
        for (Mistake mistake : Mistake.values()) {
            mistakes.put(mistake.name(), ofSeeds.count(mistake));
        }
        Map<String, Long> byKind = new LinkedHashMap<>();
        for (Finding.Kind kind : Finding.Kind.values()) {
            byKind.put(FindingText.nameOf(kind), seeds.count(kind) + points.count(kind));
        }
        Map<String, Long> expected = new LinkedHashMap<>();
        for (KnownLimit limit : KnownLimit.values()) {
            expected.put(limit.name(), ofSeeds.count(limit) + ofPoints.count(limit));
        }
        return new SweepConclusion(
                ofSeeds.runCount(),
                NumberFormats.rounded(NumberFormats.hours(elapsed)),
                NumberFormats.rounded(stopwatch.speedup(elapsed)),
                NumberFormats.rounded(NumberFormats.seconds(stopwatch.elapsed())),
                faults,
                ofSeeds.operationCount() + ofPoints.operationCount(),
                ofSeeds.takenOverCount() + ofPoints.takenOverCount(),
                ofPoints.runCount(),
                seeds.violationCount() + points.violationCount(),
                byKind,
                expected,
                seeds.unknownCount() + points.unknownCount(),
                ofSeeds.missing().stream().map(Fault::name).toList(),
                ofSeeds.mistakeRunCount(),
                mistakes);
    }

    @Override
    public boolean hasPassed() {
        boolean isTested = (missing.isEmpty() && snapshotsTakenOver > 0) || hasFewSeeds();
        return violations == 0 && unknown == 0 && isTested;
    }

    private boolean hasFewSeeds() {
        return seeds - seedsWithMistakes < TELLING_SEED_COUNT;
    }

    /** Says the same to people. */
    void tell(PrintWriter people) {
        people.println(NumberFormats.format(
                "%s and %s: %.2f cluster hours in %.1f s, %,.0f times real time; %,d operations checked,"
                        + " %,d snapshots taken over.",
                NumberFormats.count(seeds, "seed", "seeds"),
                NumberFormats.count(crashPoints, "crash point", "crash points"),
                clusterHours,
                wallSeconds,
                speedup,
                operationsChecked,
                snapshotsTakenOver));
        if (seeds > 0) {
            people.println("Faults: " + faults);
        }
        if (seedsWithMistakes > 0) {
            people.println("Operators' mistakes in " + NumberFormats.count(seedsWithMistakes, "seed", "seeds") + ": "
                    + mistakes);
        }
        if (!missing.isEmpty()) {
            String weight = hasFewSeeds() ? ", which so few seeds do not make a finding" : "";
            people.println("Enabled, and never injected" + weight + ": " + String.join(", ", missing));
        }
        expected.forEach((name, count) -> {
            if (count > 0) {
                people.println(NumberFormats.format(
                        "Expected in %,d of the runs, %s: %s",
                        count, name, KnownLimit.valueOf(name).reason()));
            }
        });
        people.println("Violations by kind: " + violationsByKind);
        people.println(NumberFormats.count(violations, "violation", "violations") + ", " + unknown + " unknown.");
    }
}
