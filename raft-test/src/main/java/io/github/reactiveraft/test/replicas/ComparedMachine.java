package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.replicas.ComparisonPoint.Source;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The state machine of one replica. Reports what it does to the {@link ReplicaComparison}. The methods for blocking do
 * nothing unless the user's machine has them.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class ComparedMachine<C, Q, R> extends ForwardingMachine<C, Q, R>
        implements BlockingStateMachine<C, Q, R> {

    static final String RESULT = "the result of ";
    static final String CHANGE = "a change told by ";

    private final ReplicaComparison<C, Q, R> comparison;
    private final CodeClock clock;
    private final StateMachine<C, Q, R> machine;
    private final @Nullable BlockingStateMachine<C, Q, R> blocking;
    private final List<Given<R>> given = new ArrayList<>();
    private Source source;
    private @Nullable ComparisonPoint point;
    private boolean hasLeft;
    private boolean isHidden;

    /** What the last command put out, and how it looked then. */
    private record Given<R>(Output output, @Nullable R value) {}

    ComparedMachine(
            ReplicaComparison<C, Q, R> comparison,
            String name,
            StateMachine<C, Q, R> machine,
            ComparisonPoint start,
            CodeClock clock) {
        super(machine);
        this.comparison = comparison;
        this.clock = clock;
        this.machine = machine;
        this.source = new Source(name, 0, comparison.lastIndex());
        this.point = start;
        this.blocking = machine instanceof BlockingStateMachine<C, Q, R> store ? store : null;
        this.isHidden = blocking != null;
    }

    /** Whether its state must not be looked at now: it has not been cleared yet, is closed, or is within a batch. */
    boolean isHidden() {
        return isHidden;
    }

    /** The user's own. */
    StateMachine<C, Q, R> machine() {
        return machine;
    }

    /** Behind which command it stands; null while its state is being replaced. */
    @Nullable
    ComparisonPoint point() {
        return point;
    }

    Source source() {
        return source;
    }

    /** The state has become that of a snapshot up to an index. */
    public void onRestored(long index) {
        source = new Source(source.name(), index, source.startedAfter());
        point = comparison.pointUpTo(index);
        clock.untimed(() -> comparison.onArrived(this));
    }

    /** The store of a {@link FileStateMachine} was opened. */
    public void onOpened() {
        isHidden = false;
    }

    /** The store of a {@link FileStateMachine} is being closed, for good or to restore a snapshot. */
    public void onClosed() {
        isHidden = true;
        point = null;
        given.clear();
    }

    /** The process is gone, or proves nothing any more. */
    public void leave() {
        hasLeft = true;
        comparison.leave(this);
    }

    @Override
    public R apply(C command, ApplyContext<R> context) {
        isHidden = blocking != null;
        if (hasLeft) {
            return machine.apply(command, context);
        }
        ComparisonPoint before = point;
        ComparisonPoint next = comparison.pointOf(command, context);
        Emitting emitting = new Emitting(context);
        R result = machine.apply(command, emitting);
        if (before != null) {
            requireUnchanged(before, next);
        }
        point = next;
        give(next.name(RESULT), result);
        emitting.changes.forEach(change -> give(next.name(CHANGE), change));
        clock.untimed(() ->
                comparison.onApplied(this, given.stream().map(Given::output).toList()));
        return result;
    }

    private void give(Object what, @Nullable R value) {
        given.add(new Given<>(Output.of(what, machine.resultCodec(), value), value));
    }

    /** Another command has been applied: nothing of what was put out before may have changed by it. */
    private void requireUnchanged(ComparisonPoint before, ComparisonPoint next) {
        for (Given<R> each : given) {
            Output now = Output.of(each.output().what(), machine.resultCodec(), each.value());
            if (!now.isSame(each.output())) {
                comparison.onChanged(this, before, each.output(), next, now);
            }
        }
        given.clear();
    }

    @Override
    public void clear() {
        if (blocking != null) {
            blocking.clear();
            isHidden = false;
        }
    }

    @Override
    public void endBatch() {
        if (blocking != null) {
            blocking.endBatch();
            isHidden = false;
            if (!hasLeft) {
                clock.untimed(() -> comparison.onBatchEnded(this));
            }
        }
    }

    @Override
    public Mono<Void> eraseRemoved() {
        return blocking == null ? Mono.empty() : blocking.eraseRemoved();
    }

    /** The answers of a view are not compared, because the replica may have moved on by then. */
    @Override
    public Optional<QueryView<Q, R>> openView() {
        return blocking == null ? Optional.empty() : blocking.openView();
    }

    @Override
    public R query(Q query) {
        ComparisonPoint here = hasLeft ? null : point;
        R answer;
        try {
            answer = machine.query(query);
        } catch (RuntimeException refused) {
            if (here != null) {
                onAnswered(query, StateProbe.Answer.refused(here, query, refused));
            }
            throw refused;
        }
        if (here != null) {
            onAnswered(query, StateProbe.Answer.answered(machine, here, query, answer));
        }
        return answer;
    }

    /**
     * Other replicas are asked the same if the query gets through its codec whole. A test that reads from one node does
     * not need that; whether it holds is for the contract to say.
     */
    private void onAnswered(Q query, Output answer) {
        Output encoded = Output.of("", machine.queryCodec(), query);
        if (Difference.between(query, encoded.value()).isEmpty()) {
            clock.untimed(() -> comparison.onAnswered(this, encoded.encoded(), answer));
        }
    }

    @Override
    public long digest() {
        long digest = machine.digest();
        ComparisonPoint here = point;
        if (here != null && !hasLeft) {
            clock.untimed(
                    () -> comparison.compare(this, new StateProbe.Digest(), StateProbe.Digest.said(digest, here)));
        }
        return digest;
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return machine.snapshot();
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        point = null;
        given.clear();
        return machine.restore(chunks);
    }

    /** Passes everything on and remembers what was emitted. */
    private final class Emitting implements ApplyContext<R> {
        private final ApplyContext<R> context;
        private final List<R> changes = new ArrayList<>(1);

        Emitting(ApplyContext<R> context) {
            this.context = context;
        }

        @Override
        public long index() {
            return context.index();
        }

        @Override
        public long term() {
            return context.term();
        }

        @Override
        public Instant timestamp() {
            return context.timestamp();
        }

        @Override
        public int commandVersion() {
            return context.commandVersion();
        }

        @Override
        public Optional<ClusterId> clusterId() {
            return context.clusterId();
        }

        @Override
        public RandomGenerator random() {
            return context.random();
        }

        @Override
        public void emit(R change) {
            changes.add(change);
            context.emit(change);
        }
    }
}
