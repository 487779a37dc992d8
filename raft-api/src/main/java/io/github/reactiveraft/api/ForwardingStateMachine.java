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
 * A base class for wrapping a state machine, for example to add logging. It delegates every method, including those
 * that later releases add, so that optional ones such as {@link #digest} and {@link #nextWakeup} keep working. Override
 * the methods that you want to intercept.
 *
 * <p>A service of {@code raft-tables} runs its handlers through {@link #leaderExecution}. If you wrap one,
 * {@link #apply} receives only the writes of its commands, and {@link #query} does not receive its queries.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public abstract class ForwardingStateMachine<C, Q, R> implements StateMachine<C, Q, R> {

    private final StateMachine<C, Q, R> target;

    /**
     * Wraps the given state machine. A wrapper around a {@link BlockingStateMachine} or a {@link FileStateMachine} must
     * implement that interface too, and pass on its methods. Otherwise its node refuses to start.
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
    public boolean bypassesCommandQueues(C command) {
        return target.bypassesCommandQueues(command);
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
