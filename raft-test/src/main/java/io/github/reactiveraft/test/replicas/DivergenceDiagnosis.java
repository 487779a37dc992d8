package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.StateMachine;
import java.util.List;
import java.util.function.Function;

/**
 * Finds the likely reason of a difference by executing the same commands again, with a snapshot on the way and without.
 */
final class DivergenceDiagnosis<C, Q, R> {

    private final CommandReplay<C, Q, R> rerun;

    DivergenceDiagnosis(CommandReplay<C, Q, R> rerun) {
        this.rerun = rerun;
    }

    /** @param again makes a machine that stands at the same point say what the two said */
    String of(
            Divergence divergence,
            ComparisonPoint point,
            ComparedReplica left,
            ComparedReplica right,
            Function<CommandReplay.Fed<C, Q, R>, List<Output>> again) {
        if (rerun.isShared()) {
            return Mistake.shared();
        }
        RealClock.moveOn();
        CommandReplay.Fed<C, Q, R> settled = rerun.upTo(point, 0);
        StateMachine<C, Q, R> machine = settled.machine();
        ComparedReplica repeated = new ComparedReplica(again.apply(settled), left.source());
        ComparedReplica other = repeated.isSame(left) ? right : left;
        boolean isRepeatable = repeated.isSame(left) || repeated.isSame(right);
        long restoredUpTo = other.source().restoredUpTo();
        ComparedReplica matching = repeated.isSame(left) ? left : right;
        boolean isOfNewerStart = isRepeatable
                && matching.source().startedAfter() > other.source().startedAfter();
        // The present state machines agree among themselves, also with the same snapshot, but not with an earlier one.
        if (isOfNewerStart
                && !divergence.isOrder()
                && (restoredUpTo == 0 || !(machine instanceof FileStateMachine))
                && repeated.isSame(new ComparedReplica(again.apply(rerun.upTo(point, restoredUpTo)), left.source()))) {
            return Mistake.changedHandler(matching.source().name());
        }
        if (restoredUpTo > 0 && machine instanceof FileStateMachine) {
            return Mistake.of(divergence, machine.getClass(), isRepeatable, Mistake::missingInCheckpoint);
        }
        return Mistake.of(
                divergence,
                machine.getClass(),
                isRepeatable,
                () -> restoredUpTo == 0
                        ? Mistake.sourceOfItsOwn(machine.getClass())
                        : Mistake.forgotten(
                                machine.getClass(),
                                Difference.between(
                                        machine, rerun.upTo(point, restoredUpTo).machine())));
    }
}
