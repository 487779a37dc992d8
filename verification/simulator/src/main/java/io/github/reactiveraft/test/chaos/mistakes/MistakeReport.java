package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.test.chaos.verdict.Verdicts;
import io.github.reactiveraft.test.sim.FaultCounts;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The result of a run with operators' mistakes.
 *
 * @param elapsed how long it took, in virtual time
 * @param mistakes how often each mistake was made
 * @param faults the crashes, partitions and slow links
 * @param operationCount the client operations that were checked
 * @param traceHash stands for everything that happened
 * @param verdicts how it was judged
 */
public record MistakeReport(
        Duration elapsed,
        SortedMap<Mistake, Long> mistakes,
        FaultCounts faults,
        int operationCount,
        long traceHash,
        Verdicts verdicts) {

    /** The finding of the gravest kind, with the line that repeats it; empty if there is none. */
    public Optional<String> violation() {
        return verdicts.violation();
    }
}
