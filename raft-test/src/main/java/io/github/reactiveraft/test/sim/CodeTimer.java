package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.replicas.CodeClock;
import java.util.random.RandomGenerator;

/** Lets the calls to the state machines of one machine take their {@link CodeTimes}, in all its processes. */
final class CodeTimer implements CodeClock {
    private final Simulation simulation;
    private final RandomGenerator random;
    private CodeTimes times = CodeTimes.none();

    CodeTimer(Simulation simulation, NodeId machine) {
        this.simulation = simulation;
        this.random = simulation.random(machine + " code");
    }

    void use(CodeTimes next) {
        times = next;
    }

    void onApply() {
        spend(times.apply);
    }

    void onQuery() {
        spend(times.queries);
    }

    void onSnapshotWork() {
        spend(times.snapshots);
    }

    /** Spends a handler's time only in the pool. Elsewhere, it runs within an apply, a query or a test kit's trial. */
    @Override
    public void beforeHandler(String name) {
        if (simulation.poolThreads().isCurrent()) {
            spend(name.startsWith("query ") ? times.queries : times.handlers);
        }
    }

    @Override
    public void untimed(Runnable check) {
        simulation.untimed(check);
    }

    private void spend(CallTime time) {
        long nanos = time.drawNanos(random);
        if (nanos > 0 && simulation.isRunning() && simulation.isOwnThread()) {
            simulation.spend(nanos);
        }
    }
}
