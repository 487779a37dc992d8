package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.test.chaos.mistakes.Mistake;
import io.github.reactiveraft.test.chaos.verdict.Verdicts;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.FaultCounts;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * What became of one run.
 *
 * @param seed what decided it
 * @param reproduction how to repeat it, for people
 * @param elapsed how long it took, in virtual time
 * @param enabled the kinds of faults that might happen
 * @param faults those that did
 * @param mistakes how often an operator made each mistake; empty in most runs
 * @param operationCount the client operations that were judged
 * @param takenOverCount how often a member gave up its log for a snapshot of another
 * @param traceHash stands for everything that happened
 * @param verdicts how it was judged
 */
public record ChaosReport(
        long seed,
        String reproduction,
        Duration elapsed,
        SortedSet<Fault> enabled,
        FaultCounts faults,
        SortedMap<Mistake, Long> mistakes,
        int operationCount,
        long takenOverCount,
        long traceHash,
        Verdicts verdicts) {

    /** The finding of the gravest kind, with the line that repeats it; empty if there is none. */
    public Optional<String> violation() {
        return verdicts.violation();
    }

    /** Why there is no complete verdict on safety; empty if there is one. */
    public Optional<String> doubt() {
        return verdicts.doubt();
    }

    /** Whether nothing was violated and nothing is unknown. */
    public boolean isSound() {
        return verdicts.isSound();
    }
}
