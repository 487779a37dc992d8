package io.github.reactiveraft.core.runtime.internal.read;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.internal.FailureReason;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** A read that waits. {@link #answer}, {@link #failed} or the result of {@link #fromLeader} ends it, once. */
sealed interface PendingRead {

    MonoSink<?> sink();

    /** Called once, when the read is over, even if its subscriber has left. */
    Runnable end();

    /** Whether another member asks for the index, to read its own state. Such a read is never forwarded again. */
    default boolean isForwarded() {
        return false;
    }

    /**
     * Answers the read; on the loop.
     *
     * @param index of the present state; for another member, the index that its state must reach
     */
    void answer(long index);

    /**
     * Lets the leader answer from its own state, because this node's state does not get there.
     *
     * @return completes when the read was answered or has failed; null if only this node's state will do
     */
    default @Nullable Mono<Void> fromLeader(NodeId leader) {
        return null;
    }

    default void failed(RaftException cause) {
        end().run();
        sink().error(cause);
    }

    /** Runs a query, or throws {@link RaftException.Rejected}. */
    static <Q, R> R query(Function<Q, R> state, Q query) {
        try {
            return Objects.requireNonNull(state.apply(query), "it answered null");
        } catch (Throwable thrown) {
            throw FailureReason.QUERY_FAILED.attachTo(
                    new RaftException.Rejected("The query failed: " + thrown, thrown));
        }
    }

    /**
     * Queries this node's state.
     *
     * @param token receives the index of the state that answers, that one and no later one; or null
     * @param remote asks the leader instead; null if only this node's state will do
     */
    record Query<Q, R>(
            Function<Q, R> state,
            Q query,
            @Nullable ReadToken token,
            @Nullable BiFunction<NodeId, Q, Mono<R>> remote,
            MonoSink<R> sink,
            Runnable end)
            implements PendingRead {

        @Override
        public void answer(long index) {
            evaluate(index).run();
        }

        /** Runs the query on this thread. Returns what ends the read, for the loop. */
        Runnable evaluate(long index) {
            R answer;
            try {
                answer = PendingRead.query(state, query);
            } catch (RaftException.Rejected refused) {
                return () -> failed(refused);
            }
            return () -> {
                end.run();
                if (token != null) {
                    token.advance(index);
                }
                sink.success(answer);
            };
        }

        @Override
        public @Nullable Mono<Void> fromLeader(NodeId leader) {
            return remote == null
                    ? null
                    : remote.apply(leader, query)
                            .doOnTerminate(end)
                            .doOnNext(sink::success)
                            .doOnError(sink::error)
                            .onErrorComplete()
                            .then();
        }
    }

    /** Asks for the index itself: for another member, or to wait until this node's state has reached it. */
    record Index(boolean isForwarded, MonoSink<Long> sink, Runnable end) implements PendingRead {

        @Override
        public void answer(long index) {
            end.run();
            sink.success(index);
        }
    }
}
