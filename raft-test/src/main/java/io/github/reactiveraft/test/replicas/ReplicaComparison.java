package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.tables.internal.machine.ServiceMachine;
import io.github.reactiveraft.test.replicas.ComparisonPoint.Said;
import io.github.reactiveraft.test.replicas.ComparisonPoint.Source;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the replicas of one simulated cluster. After each command, they must have the same outputs, the same state
 * and the same answers to queries. Any difference ends the run, whichever replica is right. Only the simulation's
 * thread may use it.
 *
 * <p>States are compared by their snapshots. To limit the cost, small states are compared after every command, large
 * ones now and then, and all of them {@link #compareAll at the end}. A {@link FileStateMachine} is compared by its
 * digest instead, because equal states can have different files and fields.
 *
 * <p>The code of a state machine with a {@link LeaderExecution} need not be deterministic. So its answers are not
 * compared, and its commands are not executed again.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class ReplicaComparison<C, Q, R> {

    /**
     * For so many commands it is remembered what they made the first replica put out, if that takes no more than so
     * many bytes.
     */
    private static final int MOST_OPEN = 1_000;

    private static final long MOST_BYTES = 16 << 20;
    private static final int MOST_QUESTIONS = 16;

    private final Supplier<? extends StateMachine<C, Q, R>> machines;
    private final Consumer<Throwable> failures;
    private final CommandReplay<C, Q, R> rerun;
    private final List<ComparisonPoint> points = new ArrayList<>();
    private final Deque<ComparisonPoint> open = new ArrayDeque<>();
    private final List<ComparedMachine<C, Q, R>> standing = new ArrayList<>();
    private final Set<StateProbe> questions = new LinkedHashSet<>();
    private final Set<Class<?>> shown = new LinkedHashSet<>();
    private final ComparisonBudget states = new ComparisonBudget();
    private final ComparisonBudget answers = new ComparisonBudget();
    private final HandlerCheck handlers;

    /** Of any replica; null unless the leader executes the commands. */
    private @Nullable LeaderExecution execution;

    private long openBytes;
    private boolean isOver;
    private boolean beginsEmpty = true;
    private boolean hasFiles;

    /** Whether a state machine is blocking. It may have an outside store, so snapshots are checked only on request. */
    private boolean blocks;

    /** For state machines without files. */
    public ReplicaComparison(Supplier<? extends StateMachine<C, Q, R>> machines, Consumer<Throwable> failures) {
        this(machines, new TemporaryStores(null), failures);
    }

    /**
     * Starts without replicas.
     *
     * @param machines creates a new state machine
     * @param stores opens the state machines that execute commands again; the caller closes it
     * @param failures is told about the first difference
     */
    public ReplicaComparison(
            Supplier<? extends StateMachine<C, Q, R>> machines, TemporaryStores stores, Consumer<Throwable> failures) {
        this.machines = () -> stores.cleared(machines.get());
        this.failures = failures;
        this.handlers = new HandlerCheck(this::onMistake, (name, thrown) -> {});
        this.rerun = new CommandReplay<>(this.machines, points);
        ComparisonPoint start = new ComparisonPoint(null, Codec.bytes(), Bytes.empty());
        start.open(List.of(), Source.NOBODY);
        points.add(start);
    }

    /** Adds a replica that has applied nothing yet. Its node must use the returned state machine. */
    public ComparedMachine<C, Q, R> join(String name, StateMachine<C, Q, R> machine) {
        return join(name, machine, new CodeClock() {});
    }

    /** Like {@link #join(String, StateMachine)}, for a replica whose code takes time. */
    public ComparedMachine<C, Q, R> join(String name, StateMachine<C, Q, R> machine, CodeClock clock) {
        ComparedMachine<C, Q, R> joining = new ComparedMachine<>(this, name, machine, points.get(0), clock);
        standing.add(joining);
        execution = machine.leaderExecution().orElse(execution);
        hasFiles |= machine instanceof FileStateMachine;
        blocks |= machine instanceof BlockingStateMachine;
        StateMachine<?, ?, ?> inner = machine;
        while (inner instanceof ForwardingStateMachine<?, ?, ?> wrapper) {
            inner = wrapper.wrapped();
        }
        if (inner instanceof ServiceMachine service) {
            boolean isChecked = machine instanceof ServiceMachine;
            service.inspectWith((handler, source, call, transactions) -> {
                if (isChecked) {
                    clock.untimed(() -> handlers.inspect(handler, source, call, transactions));
                }
                clock.beforeHandler(handler);
            });
        }
        return joining;
    }

    /** The first state comes from a backup, so an empty replica differs from it, and no command is executed again. */
    public void beginWithBackup() {
        beginsEmpty = false;
        points.get(0).close();
    }

    private void onMistake(AssertionError mistake) {
        if (!isOver) {
            end(String.valueOf(mistake.getMessage()));
        }
    }

    /** The index of the last command that any replica has applied. */
    long lastIndex() {
        return points.get(points.size() - 1).index();
    }

    void leave(ComparedMachine<C, Q, R> replica) {
        standing.remove(replica);
    }

    /** The place behind a command that is about to be applied. */
    ComparisonPoint pointOf(C command, ApplyContext<R> context) {
        ComparisonPoint last = points.get(points.size() - 1);
        if (context.index() <= last.index()) {
            letClocksShow(ComparisonPoint.class);
            return pointUpTo(context.index());
        }
        Codec<C> codec = standing.get(0).commandCodec();
        ComparisonPoint next = new ComparisonPoint(context, codec, Bytes.of(codec.encode(command)));
        points.add(next);
        return next;
    }

    /**
     * Virtual time takes no real time: two replicas that look at the clock would mostly see the same. Once of a kind is
     * enough.
     */
    private void letClocksShow(Class<?> kind) {
        if (shown.add(kind)) {
            RealClock.moveOn();
        }
    }

    /** The place behind the last command up to an index. */
    ComparisonPoint pointUpTo(long index) {
        int low = 0;
        int high = points.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (points.get(middle).index() <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return points.get(low);
    }

    /** A replica has applied a command. */
    void onApplied(ComparedMachine<C, Q, R> replica, List<Output> outputs) {
        ComparisonPoint point = replica.point();
        if (isOver || point == null) {
            return;
        }
        if (open.isEmpty() || open.getLast().index() < point.index()) {
            open(point, outputs, replica.source());
            if (states.isThere()) {
                states.spend(compare(replica, new StateProbe.State()));
            }
        } else if (point.isOpen()) {
            ComparedReplica first = new ComparedReplica(point.outputs(), point.source());
            ComparedReplica other = new ComparedReplica(outputs, replica.source());
            if (!first.isSame(other)) {
                differ(point, first, other, CommandReplay.Fed::outputs);
            }
            onArrived(replica);
        }
    }

    /**
     * A state machine that blocks shows its state only here, so replicas are compared where their batches end alike.
     */
    void onBatchEnded(ComparedMachine<C, Q, R> replica) {
        ComparisonPoint point = replica.point();
        StateProbe state =
                replica.machine() instanceof FileStateMachine ? new StateProbe.Digest() : new StateProbe.State();
        onArrived(replica);
        if (point != null && !point.probes().containsKey(state) && states.isThere()) {
            states.spend(compare(replica, state));
        }
    }

    private void open(ComparisonPoint point, List<Output> outputs, Source source) {
        point.open(outputs, source);
        open.add(point);
        openBytes += byteCount(outputs);
        while (open.size() > MOST_OPEN || (openBytes > MOST_BYTES && open.size() > 1)) {
            ComparisonPoint oldest = open.remove();
            openBytes -= byteCount(oldest.outputs());
            oldest.close();
        }
        states.earn();
        answers.earn();
    }

    private static long byteCount(List<Output> outputs) {
        return outputs.stream().mapToLong(output -> output.encoded().length()).sum();
    }

    /** A replica has got to a point: it has to say there what others have said. */
    void onArrived(ComparedMachine<C, Q, R> replica) {
        ComparisonPoint point = replica.point();
        if (point != null) {
            List.copyOf(point.probes().keySet()).forEach(probe -> compare(replica, probe));
        }
    }

    /**
     * A replica has answered a client: those beside it have to answer alike, now, and those behind it when they get
     * here.
     */
    void onAnswered(ComparedMachine<C, Q, R> replica, Bytes query, Output answer) {
        StateProbe question = new StateProbe.Answer(query);
        ComparisonPoint point = replica.point();
        if (point == null || isOver || execution != null) {
            return;
        }
        if (questions.size() < MOST_QUESTIONS) {
            questions.add(question);
        }
        if (answers.isThere() || point.probes().containsKey(question)) {
            answers.spend(
                    point.probes().containsKey(question) ? 0 : answer.encoded().length());
            compare(replica, question, answer);
            standing.stream()
                    .filter(other -> other != replica && other.point() == point)
                    .toList()
                    .forEach(other -> compare(other, question));
        }
    }

    /** Answers how many bytes that took. */
    private long compare(ComparedMachine<C, Q, R> replica, StateProbe probe) {
        ComparisonPoint point = replica.point();
        boolean isOfFiles = probe instanceof StateProbe.State && replica.machine() instanceof FileStateMachine;
        if (isOver || point == null || !point.isOpen() || isOfFiles || replica.isHidden()) {
            return 0;
        }
        Output output = probe.ask(replica.machine(), point, machines);
        compare(replica, probe, output);
        return output.encoded().length();
    }

    /**
     * Differences that are gone once both sides are decoded mean nothing: the order of a hash set in a snapshot, for
     * one.
     */
    void compare(ComparedMachine<C, Q, R> replica, StateProbe probe, Output output) {
        ComparisonPoint point = replica.point();
        if (isOver || point == null || !point.isOpen()) {
            return;
        }
        Said before = point.probes().putIfAbsent(probe, new Said(output, replica.source()));
        if (before == null || before.output().encoded().equals(output.encoded())) {
            return;
        }
        if (Difference.between(before.output().value(), output.value()).isPresent()) {
            ComparedReplica first = new ComparedReplica(List.of(before.output()), before.source());
            ComparedReplica other = new ComparedReplica(List.of(output), replica.source());
            differ(point, first, other, again -> List.of(probe.ask(again.machine(), point, machines)));
        }
    }

    /** What one command put out is not any more what it was, behind the next one; perhaps who got it has changed it. */
    void onChanged(
            ComparedMachine<C, Q, R> replica, ComparisonPoint before, Output then, ComparisonPoint next, Output now) {
        if (isOver || !beginsEmpty || !rerun.givesAway(before, next)) {
            return;
        }
        Divergence divergence = new Divergence(then, "when it was put out", now, "after the next command");
        end("Something changed " + replica.source().name() + ": " + divergence.told() + ". " + Mistake.givenAway());
    }

    private void differ(
            ComparisonPoint point,
            ComparedReplica left,
            ComparedReplica right,
            Function<CommandReplay.Fed<C, Q, R>, List<Output>> again) {
        Divergence divergence = left.divergence(right);
        if (execution != null || !beginsEmpty) {
            boolean logsCommands = execution != null && point.version() < execution.commandVersion();
            end("Replicas differ: " + divergence.told() + ". " + (logsCommands ? Mistake.changedByRelease() : ""));
            return;
        }
        end("Replicas differ: " + divergence.told() + ". "
                + new DivergenceDiagnosis<>(rerun).of(divergence, point, left, right, again));
    }

    /** Ignores all differences from now on. */
    public void ignoreDifferences() {
        isOver = true;
    }

    private void end(String message) {
        isOver = true;
        failures.accept(new ReplicasDiffer(message));
    }

    /**
     * Compares all replicas that have applied the same commands, however large they are. Also compares them with a new
     * state machine that executes all commands now, so that a difference is found even if only one node has applied
     * anything.
     */
    public void compareAll() {
        if (isOver) {
            return;
        }
        List.copyOf(standing).forEach(this::compareAll);
        if (execution != null || !beginsEmpty) {
            return;
        }
        RealClock.moveOn();
        ComparedMachine<C, Q, R> again = join("in a second run of the same commands", machines.get());
        try {
            rerun.feed(again);
            compareAll(again);
        } catch (RuntimeException thrown) {
            end("Replicas differ: a second run of the same commands fails with " + thrown);
        }
        leave(again);
    }

    /** See {@link SnapshotCheck}. Empty if nothing is wrong, or if the commands cannot be executed again. */
    public Optional<String> findWrongSnapshot(boolean isStrict) {
        if (isOver || execution != null || !beginsEmpty || hasFiles || (blocks && !isStrict)) {
            return Optional.empty();
        }
        return new SnapshotCheck<>(machines, List.copyOf(points), List.copyOf(questions), isStrict).run();
    }

    private void compareAll(ComparedMachine<C, Q, R> replica) {
        List<StateProbe> probes = new ArrayList<>(List.of(new StateProbe.State(), new StateProbe.Digest()));
        probes.addAll(questions);
        probes.forEach(probe -> compare(replica, probe));
    }

    /**
     * Keeps comparisons cheap: so many bytes may be looked at for each command, on average, however large a state is.
     */
    private static final class ComparisonBudget {

        private static final int BYTES_PER_COMMAND = 1024;

        private long left;

        /** One more command was applied. */
        void earn() {
            left = Math.min(left + BYTES_PER_COMMAND, BYTES_PER_COMMAND);
        }

        /** Whether all that was spent is earned again. */
        boolean isThere() {
            return left >= 0;
        }

        void spend(long byteCount) {
            left -= byteCount;
        }
    }
}
