package io.github.reactiveraft.test.chaos.mistakes;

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
 * @param violation what must not have happened, with the line that repeats it; empty if nothing
 */
public record MistakeReport(
        Duration elapsed,
        SortedMap<Mistake, Long> mistakes,
        FaultCounts faults,
        int operationCount,
        long traceHash,
        Optional<String> violation) {}
