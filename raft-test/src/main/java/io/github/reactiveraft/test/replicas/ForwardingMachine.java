package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import java.util.Optional;

/**
 * The base of a wrapper around a state machine. It passes on everything but commands and snapshots.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public abstract class ForwardingMachine<C, Q, R> implements StateMachine<C, Q, R> {

    private final StateMachine<C, Q, R> target;

    protected ForwardingMachine(StateMachine<C, Q, R> target) {
        this.target = target;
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
}
