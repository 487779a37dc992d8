package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.core.replicated.Replica;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/**
 * Finds wrong snapshots with the commands of a run, which is usually too short for a node to take one. It applies them
 * to two new state machines. One is never restored. The other is replaced before each command by one that has restored
 * its snapshot, as far as a budget of bytes allows. Both must stay the same.
 */
final class SnapshotCheck<C, Q, R> {

    private static final String NEVER_RESTORED = "without a snapshot";
    private static final String RESTORED = "after a snapshot was restored";
    private static final List<Output> THROWN = List.of(Output.said("the outcome", "an exception"));

    /** The last commands are applied a second time, to see what they make of the final state. */
    private static final int REPEATED_COUNT = 8;

    private final Supplier<? extends StateMachine<C, Q, R>> machines;
    private final List<ComparisonPoint> points;
    private final List<StateProbe> probes =
            new ArrayList<>(List.of(new StateProbe.Digest(), new StateProbe.NextWakeup()));
    private final boolean isStrict;

    /** In real time, for a state machine that uses threads of its own. */
    private final Duration timeout;

    private final long budgetBytes;
    private final int repeatedCount;
    private long spentBytes;

    /** The fields that differ between any two instances, such as a connection, and so prove nothing. */
    private Set<String> incidental = Set.of();

    /**
     * @param points the start, and then each command
     * @param questions the queries of the run
     * @param isStrict whether the test has asked for this check. Otherwise it is kept short, and reports only what
     *     callers could see
     */
    SnapshotCheck(
            Supplier<? extends StateMachine<C, Q, R>> machines,
            List<ComparisonPoint> points,
            List<StateProbe> questions,
            boolean isStrict) {
        this.machines = machines;
        this.points = new ArrayList<>(isStrict ? points : first(points));
        int count = this.points.size();
        this.repeatedCount = isStrict ? Math.min(REPEATED_COUNT, count - 1) : 0;
        for (int i = count - repeatedCount; i < count; i++) {
            this.points.add(this.points.get(i).repeatedAfter(this.points.get(this.points.size() - 1)));
        }
        this.probes.addAll(questions);
        this.isStrict = isStrict;
        this.timeout = Duration.ofSeconds(isStrict ? 30 : 0);
        this.budgetBytes = isStrict ? 8 << 20 : 64 << 10;
    }

    private static List<ComparisonPoint> first(List<ComparisonPoint> points) {
        long[] byteCount = {0};
        return points.stream()
                .limit(32)
                .takeWhile(point -> (byteCount[0] += point.commandLength()) <= 64 << 10)
                .toList();
    }

    /** Describes the first mistake. */
    Optional<String> run() {
        try {
            replay();
            return Optional.empty();
        } catch (WrongSnapshot wrong) {
            return Optional.of("The snapshots are wrong: " + wrong.getMessage());
        } catch (SnapshotCopier.Failure failure) {
            // A failure counts only if the test has asked for the check, as its machine need not have snapshots.
            return isStrict ? Optional.of("The snapshots are wrong: " + failure.getMessage()) : Optional.empty();
        } catch (RuntimeException | Error thrown) {
            if (isStrict) {
                throw thrown;
            }
            // The exception is ignored, because the test has not asked for these calls, and need not be ready for them.
            return Optional.empty();
        }
    }

    private void replay() {
        StateMachine<C, Q, R> settled = machines.get();
        StateMachine<C, Q, R> twin = machines.get();
        StateMachine<C, Q, R> moved = machines.get();
        for (int i = 1; i < points.size(); i++) {
            ComparisonPoint at = points.get(i - 1);
            ComparisonPoint next = points.get(i);
            if (spentBytes <= budgetBytes * i / points.size() || i == points.size() - repeatedCount) {
                incidental = isStrict ? Difference.allPaths(settled, twin) : Set.of("");
                if (!isSame(answers(settled, at), answers(twin, at))) {
                    return;
                }
                moved = throughSnapshot(moved, settled, at, next);
            }
            List<Output> expected = apply(settled, next);
            if (expected.equals(THROWN) || !isSame(expected, apply(twin, next))) {
                // The command cannot be repeated, or is not deterministic, which the comparison of replicas reports.
                return;
            }
            Optional<Divergence> seen = Divergence.first(expected, NEVER_RESTORED, apply(moved, next), RESTORED);
            if (seen.isPresent()) {
                throw new WrongSnapshot(
                        seen.get().told() + ". " + forgotten(settled, Difference.between(settled, moved)));
            }
        }
    }

    private static boolean isSame(List<Output> left, List<Output> right) {
        return Divergence.first(left, "", right, "").isEmpty();
    }

    /** Returns a new machine with the state of the given one, which is of no use afterwards. */
    private StateMachine<C, Q, R> throughSnapshot(
            StateMachine<C, Q, R> machine, StateMachine<C, Q, R> settled, ComparisonPoint at, ComparisonPoint next) {
        Bytes snapshot = SnapshotCopier.read(capture(machine), timeout);
        spentBytes += snapshot.length();
        StateMachine<C, Q, R> fresh = restored(machines.get(), snapshot);
        requireSame(settled, fresh, at, part -> forgotten(settled, part));

        boolean isRepeatable = snapshot.equals(SnapshotCopier.read(capture(machine), timeout));
        Publisher<ByteBuffer> captured = capture(machine);
        if (apply(machine, next).equals(THROWN)) {
            return fresh;
        }
        Bytes late = readLate(captured, next);
        if (!late.equals(snapshot)) {
            if (isRepeatable) {
                throw new WrongSnapshot("one that was taken before " + next
                        + " has other bytes if it is read after that command. " + Mistake.capturedLate());
            }
            requireSame(settled, restored(machines.get(), late), at, part -> Mistake.capturedLate());
        }
        requireSame(
                settled, restored(machine, snapshot), at, part -> Mistake.keptOrForgotten(settled.getClass(), part));
        return fresh;
    }

    private Bytes readLate(Publisher<ByteBuffer> captured, ComparisonPoint next) {
        try {
            return SnapshotCopier.read(captured, timeout);
        } catch (SnapshotCopier.Failure failure) {
            throw new WrongSnapshot(
                    failure.getMessage() + " if it is read after " + next + ". " + Mistake.capturedLate());
        }
    }

    private static Publisher<ByteBuffer> capture(StateMachine<?, ?, ?> machine) {
        try {
            return machine.snapshot();
        } catch (RuntimeException | AssertionError thrown) {
            return Flux.error(thrown);
        }
    }

    private StateMachine<C, Q, R> restored(StateMachine<C, Q, R> machine, Bytes snapshot) {
        SnapshotCopier.restore(machine, SnapshotCopier.unevenChunks(snapshot), timeout);
        return machine;
    }

    private List<Output> apply(StateMachine<C, Q, R> machine, ComparisonPoint point) {
        try {
            return CommandReplay.outputs(machine, point, point.applyTo(new Replica<>(machine)));
        } catch (IllegalStateException thrown) {
            return THROWN;
        }
    }

    private void requireSame(
            StateMachine<C, Q, R> expected,
            StateMachine<C, Q, R> actual,
            ComparisonPoint at,
            Function<Optional<Difference>, String> mistake) {
        Optional<Difference> part = Difference.between(expected, actual, incidental);
        Optional<Divergence> seen =
                Divergence.first(answers(expected, at), NEVER_RESTORED, answers(actual, at), RESTORED);
        if (seen.isPresent()) {
            throw new WrongSnapshot(seen.get().told() + ". " + mistake.apply(Difference.between(expected, actual)));
        } else if (part.isPresent()) {
            throw new WrongSnapshot((at.index() == 0 ? "the initial state" : "the state after " + at)
                    + " does not survive a snapshot. " + mistake.apply(part)
                    + " If the field is no part of the state, such as a cache, declare it transient.");
        }
    }

    private List<Output> answers(StateMachine<C, Q, R> machine, ComparisonPoint at) {
        List<Output> answers = new ArrayList<>();
        for (StateProbe probe : probes) {
            try {
                answers.add(probe.ask(machine, at, machines));
            } catch (RuntimeException | AssertionError thrown) {
                // An exception of digest() or query() does no harm to a node.
                answers.addAll(THROWN);
            }
        }
        return answers;
    }

    private static String forgotten(StateMachine<?, ?, ?> machine, Optional<Difference> part) {
        return Mistake.forgotten(machine.getClass(), part);
    }

    private static final class WrongSnapshot extends RuntimeException {
        private static final long serialVersionUID = 1L;

        WrongSnapshot(String message) {
            super(message, null, false, false);
        }
    }
}
