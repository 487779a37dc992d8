package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.replicated.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The commands of a run, executed once more outside of the cluster, with what every node has around a state machine.
 */
final class CommandReplay<C, Q, R> {

    private final Supplier<? extends StateMachine<C, Q, R>> machines;
    private final List<ComparisonPoint> points;

    /** A machine to which commands were applied, and what the last of them made it put out. */
    record Fed<C, Q, R>(StateMachine<C, Q, R> machine, List<Output> outputs) {}

    /** @param points grow with the run */
    CommandReplay(Supplier<? extends StateMachine<C, Q, R>> machines, List<ComparisonPoint> points) {
        this.machines = machines;
        this.points = points;
    }

    /** Whether there is one machine for all, and not a new one each time. */
    @SuppressWarnings("ReferenceEquality")
    boolean isShared() {
        StateMachine<C, Q, R> one = machines.get();
        StateMachine<C, Q, R> other = machines.get();
        return one == other;
    }

    /** Applies all commands to a machine to which none was applied. */
    void feed(StateMachine<C, Q, R> machine) {
        Replica<C, R> replica = new Replica<>(machine);
        points.stream().filter(point -> point.index() > 0).toList().forEach(point -> point.applyTo(replica));
    }

    /**
     * A new machine that stands at a point.
     *
     * @param restoredUpTo where its state moves into another new machine, by a snapshot; 0 for nowhere
     */
    Fed<C, Q, R> upTo(ComparisonPoint last, long restoredUpTo) {
        StateMachine<C, Q, R> machine = machines.get();
        Replica<C, R> replica = new Replica<>(machine);
        List<Output> outputs = List.of();
        boolean isRestored = restoredUpTo == 0;
        for (ComparisonPoint point : points) {
            if (!isRestored && point.index() > restoredUpTo) {
                machine = restored(machine);
                replica = new Replica<>(machine);
                isRestored = true;
            }
            if (point.index() > last.index()) {
                break;
            }
            if (point.index() > 0) {
                outputs = outputs(machine, point, point.applyTo(replica));
            }
        }
        return new Fed<>(isRestored ? machine : restored(machine), outputs);
    }

    /** Whether what a machine puts out at one point is another thing behind the next one. */
    boolean givesAway(ComparisonPoint before, ComparisonPoint next) {
        StateMachine<C, Q, R> machine = machines.get();
        Replica<C, R> replica = new Replica<>(machine);
        Applied<R> applied = Applied.nothing();
        List<Output> then = List.of();
        for (ComparisonPoint point : points) {
            if (point.index() > 0 && point.index() <= before.index()) {
                applied = point.applyTo(replica);
                then = outputs(machine, before, applied);
            }
        }
        next.applyTo(replica);
        return Divergence.first(then, "", outputs(machine, before, applied), "").isPresent();
    }

    private StateMachine<C, Q, R> restored(StateMachine<C, Q, R> machine) {
        StateMachine<C, Q, R> fresh = machines.get();
        return SnapshotCopier.of(machine)
                .flatMap(state -> SnapshotCopier.restored(fresh, state))
                .orElse(fresh);
    }

    static <R> List<Output> outputs(StateMachine<?, ?, R> machine, ComparisonPoint point, Applied<R> applied) {
        List<Output> outputs = new ArrayList<>();
        @Nullable R result = applied.result();
        outputs.add(Output.of(point.name(ComparedMachine.RESULT), machine.resultCodec(), result));
        for (Change<R> change : applied.changes()) {
            outputs.add(Output.of(point.name(ComparedMachine.CHANGE), machine.resultCodec(), change.value()));
        }
        return outputs;
    }
}
