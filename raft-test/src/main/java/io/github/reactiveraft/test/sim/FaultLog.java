package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.test.sim.check.Fingerprint;

/** Counts the faults of a run and adds them to its trace, so that failures show them. */
public final class FaultLog {

    private final Simulation simulation;
    private final FaultCounts counts = new FaultCounts();

    private record Injected(Fault fault, Object where) {
        @Override
        public String toString() {
            return fault + " " + where;
        }
    }

    FaultLog(Simulation simulation) {
        this.simulation = simulation;
    }

    /** How often each fault was injected so far. */
    public FaultCounts counts() {
        return counts;
    }

    /**
     * Records a fault.
     *
     * @param where the affected node, link or other object; the trace shows its {@code toString()}
     */
    public void onFault(Fault fault, Object where) {
        counts.add(fault);
        simulation.note(new Injected(fault, where), Fingerprint.of(fault.name()));
    }
}
