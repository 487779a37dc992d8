package io.github.reactiveraft.reach.worker;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * What a run has taken, or may take.
 *
 * @param processor the processor time of the whole JVM, which other work on the machine hardly changes
 * @param elapsed the time on the clock
 */
public record Cost(Duration processor, Duration elapsed) {

    /** No time at all. */
    public static final Cost NONE = new Cost(Duration.ZERO, Duration.ZERO);

    /** Reads the clocks of a process that is alive. Only the difference between two readings has a meaning. */
    public static Cost reading(ProcessHandle process) {
        return new Cost(process.info().totalCpuDuration().orElse(Duration.ZERO), Duration.ofNanos(System.nanoTime()));
    }

    /** Adds another cost. */
    public Cost plus(Cost other) {
        return new Cost(processor.plus(other.processor), elapsed.plus(other.elapsed));
    }

    /** Subtracts an earlier reading. */
    public Cost minus(Cost other) {
        return new Cost(processor.minus(other.processor), elapsed.minus(other.elapsed));
    }

    /** Multiplies both times. */
    public Cost times(int factor) {
        return new Cost(processor.multipliedBy(factor), elapsed.multipliedBy(factor));
    }

    /** Takes the larger of each time. */
    public Cost max(Cost other) {
        return new Cost(
                Collections.max(List.of(processor, other.processor)), Collections.max(List.of(elapsed, other.elapsed)));
    }
}
