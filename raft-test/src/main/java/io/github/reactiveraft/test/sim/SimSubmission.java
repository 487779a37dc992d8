package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * A command that was submitted to one node, and its outcome so far.
 *
 * @param <R> results
 */
public final class SimSubmission<R> {

    private final Bytes payload;
    private final Sinks.One<SimSubmission<R>> decided = Sinks.one();
    private long term;
    private long index;
    private long applicationIndex;
    private @Nullable R result;
    private @Nullable Throwable error;

    SimSubmission(Bytes payload) {
        this.payload = payload;
    }

    /**
     * Whether the node has either appended the command to its log as the leader, or answered with a result or an error.
     */
    public boolean isDecided() {
        return isAccepted() || error != null || result != null;
    }

    /**
     * Emits this object as soon as {@link #isDecided} is true. The signal comes in the middle of a step of the node, so
     * publish on another scheduler before you do more.
     */
    public Mono<SimSubmission<R>> decided() {
        return decided.asMono();
    }

    /** Whether the node, as leader, has added the command to its log. The command can still be lost. */
    public boolean isAccepted() {
        return index > 0;
    }

    /** The term of the leader; 0 unless accepted. */
    public long term() {
        return term;
    }

    /** The index in the leader's log; 0 unless accepted. */
    public long index() {
        return index;
    }

    /**
     * The position of the command in the leader's log, counting only commands and starting at 1. It is 0 unless the
     * command was {@link #isAccepted accepted}.
     */
    public long applicationIndex() {
        return applicationIndex;
    }

    /** The result of the state machine, once there is one. */
    public Optional<R> result() {
        return Optional.ofNullable(result);
    }

    /** Why there will be no result, once that is known. */
    public Optional<Throwable> error() {
        return Optional.ofNullable(error);
    }

    Bytes payload() {
        return payload;
    }

    void onAccepted(long leaderTerm, long logIndex, long commandIndex) {
        term = leaderTerm;
        index = logIndex;
        applicationIndex = commandIndex;
        decided.tryEmitValue(this);
    }

    void onResult(R value) {
        result = value;
        decided.tryEmitValue(this);
    }

    void onError(Throwable cause) {
        error = cause;
        decided.tryEmitValue(this);
    }

    void onCrash() {
        onError(new RaftException.OutcomeUnknown("The node crashed", null));
    }
}
