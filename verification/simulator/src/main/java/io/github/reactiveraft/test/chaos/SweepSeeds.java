package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.test.chaos.mistakes.MistakePlan;
import io.github.reactiveraft.test.chaos.mistakes.MistakeReport;
import io.github.reactiveraft.test.chaos.mistakes.MistakeRun;
import java.util.Collections;
import java.util.function.Consumer;

/**
 * Decides which kind of run a seed of the sweep stands for: in every fourth, an operator makes mistakes, and in every
 * eighth, releases of a service are deployed. In every sixteenth, a service gets full.
 */
public final class SweepSeeds {

    private static final int MISTAKES_EVERY = 4;
    private static final int DEPLOYS_EVERY = 8;

    private SweepSeeds() {}

    /** Whether the seed draws a {@link MistakePlan}, and not a {@link ChaosPlan}. */
    public static boolean hasMistakes(long seed) {
        return Math.floorMod(seed, MISTAKES_EVERY) == 1;
    }

    /** Whether the seed's {@link ChaosPlan} is run with a service, whose releases change all the time. */
    public static boolean hasDeploys(long seed) {
        return Math.floorMod(seed, DEPLOYS_EVERY) == 3;
    }

    /** Whether the seed's {@link ChaosPlan} is run with a service that gets full, and gets a bad release. */
    public static boolean hasLimits(long seed) {
        return Math.floorMod(seed, 2 * DEPLOYS_EVERY) == 15;
    }

    /** The nth seed with mistakes, counted from 0, that is not less than {@code from}. */
    public static long withMistakes(long from, int number) {
        return from + Math.floorMod(1 - from, MISTAKES_EVERY) + (long) number * MISTAKES_EVERY;
    }

    /**
     * Runs a seed on this thread.
     *
     * @param reproduction how to repeat it, for people: best the command line
     */
    public static ChaosReport run(long seed, String reproduction) {
        if (hasLimits(seed)) {
            return new LimitsRun(ChaosPlan.of(seed), reproduction).run();
        }
        if (hasDeploys(seed)) {
            return new DeployRun(ChaosPlan.of(seed), reproduction).run();
        }
        return hasMistakes(seed)
                ? report(
                        seed,
                        reproduction,
                        MistakeRun.of(MistakePlan.of(seed), reproduction).run())
                : ChaosRun.of(ChaosPlan.of(seed), reproduction);
    }

    /** Runs a seed on this thread, and hands over everything that happens, one event a line. */
    public static ChaosReport replay(long seed, String reproduction, Consumer<String> events) {
        if (hasLimits(seed)) {
            return new LimitsRun(ChaosPlan.of(seed), reproduction)
                    .listen(events)
                    .run();
        }
        if (hasDeploys(seed)) {
            return new DeployRun(ChaosPlan.of(seed), reproduction)
                    .listen(events)
                    .run();
        }
        return hasMistakes(seed)
                ? report(
                        seed,
                        reproduction,
                        MistakeRun.of(MistakePlan.of(seed), reproduction).replay(events))
                : ChaosRun.replay(ChaosPlan.of(seed), reproduction, events);
    }

    private static ChaosReport report(long seed, String reproduction, MistakeReport report) {
        return new ChaosReport(
                seed,
                reproduction,
                report.elapsed(),
                Collections.emptySortedSet(),
                report.faults(),
                report.mistakes(),
                report.operationCount(),
                0,
                report.traceHash(),
                report.verdicts());
    }
}
