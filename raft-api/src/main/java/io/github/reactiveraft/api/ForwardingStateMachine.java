package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The base of a wrapper around a state machine. It passes on every method, also those that later releases add, so the
 * wrapper cannot lose a digest or a wakeup. Override what you want to see. The handlers of a service run behind
 * {@link #leaderExecution}, so {@link #apply} sees only their writes, and {@link #query} nothing.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public abstract class ForwardingStateMachine<C, Q, R> implements StateMachine<C, Q, R> {

    private final StateMachine<C, Q, R> target;

    /**
     * A wrapper around a {@link BlockingStateMachine} or a {@link FileStateMachine} must implement that interface too,
     * and pass on its methods. Otherwise its node refuses to start.
     */
    protected ForwardingStateMachine(StateMachine<C, Q, R> target) {
        this.target = Objects.requireNonNull(target, "target");
    }

    /** The state machine that this one wraps. */
    public final StateMachine<C, Q, R> wrapped() {
        return target;
    }

    @Override
    public R apply(C command, ApplyContext<R> context) {
        return target.apply(command, context);
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return target.snapshot();
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return target.restore(chunks);
    }

    @Override
    public byte @Nullable [] keyOf(R change) {
        return target.keyOf(change);
    }

    @Override
    public R query(Q query) {
        return target.query(query);
    }

    @Override
    public long digest() {
        return target.digest();
    }

    @Override
    public Codec<C> commandCodec() {
        return target.commandCodec();
    }

    @Override
    public int commandVersion() {
        return target.commandVersion();
    }

    @Override
    public int commandVersionAt(int featureLevel) {
        return target.commandVersionAt(featureLevel);
    }

    @Override
    public Optional<Wakeup<C>> nextWakeup() {
        return target.nextWakeup();
    }

    @Override
    public void validate(C command) {
        target.validate(command);
    }

    @Override
    public Optional<C> upgradeCommand() {
        return target.upgradeCommand();
    }

    @Override
    public Optional<LeaderExecution> leaderExecution() {
        return target.leaderExecution();
    }

    @Override
    public String topicOf(R change) {
        return target.topicOf(change);
    }

    @Override
    public int commandVersionOf(C command) {
        return target.commandVersionOf(command);
    }

    @Override
    public Codec<Q> queryCodec() {
        return target.queryCodec();
    }

    @Override
    public Codec<R> resultCodec() {
        return target.resultCodec();
    }

    @Override
    public void drawOn(HeapBudget budget) {
        target.drawOn(budget);
    }

    @Override
    public Map<String, Long> figures() {
        return target.figures();
    }
}
