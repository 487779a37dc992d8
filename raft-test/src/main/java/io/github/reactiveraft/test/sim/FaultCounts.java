package io.github.reactiveraft.test.sim;

import java.util.EnumMap;
import java.util.Map;

/** Counts injected faults by kind. Not thread-safe. */
public final class FaultCounts {

    private final Map<Fault, Long> counts = new EnumMap<>(Fault.class);

    /** Starts at zero. */
    public FaultCounts() {}

    /** Counts one fault of this kind. */
    public void add(Fault fault) {
        counts.merge(fault, 1L, Long::sum);
    }

    /** Counts this many faults of one kind. */
    public void add(Fault fault, long count) {
        if (count > 0) {
            counts.merge(fault, count, Long::sum);
        }
    }

    /** Adds the counts of another run, or of another part of this run. */
    public void addAll(FaultCounts others) {
        others.counts.forEach((fault, count) -> counts.merge(fault, count, Long::sum));
    }

    /** How often a fault was injected. */
    public long count(Fault fault) {
        return counts.getOrDefault(fault, 0L);
    }

    /** Returns a readable list of the injected kinds of faults and their counts. */
    @Override
    public String toString() {
        return counts.toString();
    }
}
