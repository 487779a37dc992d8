package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.tables.internal.client.RecordCalls;
import java.util.Objects;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Calls a {@link RecordMachine}, and gives each result the type that its command or query names. It adds only these
 * types to the {@link RaftClient} that it wraps, whose rules for threads, retries and errors apply. It needs no
 * closing.
 */
public final class RecordClient {

    private final RaftClient<Command<?>, Query<?>, ServiceMessage> raft;

    private RecordClient(RaftClient<Command<?>, Query<?>, ServiceMessage> raft) {
        this.raft = Objects.requireNonNull(raft, "raft");
    }

    /** Wraps a node, a remote client, or the client of a simulated cluster. */
    public static RecordClient of(RaftClient<Command<?>, Query<?>, ServiceMessage> raft) {
        return new RecordClient(raft);
    }

    /**
     * Executes a command once, like {@link RaftClient#submit}.
     *
     * @return the result, or empty if that is null; or the handler's {@link Refusal}; or a {@link RaftException}. That
     *     is {@link RaftException.Rejected} if the command, or the state after it, cannot be stored, or if the command
     *     uses something that not all members know yet
     */
    public <R> Mono<R> submit(Command<R> command) {
        return UserCodeGuard.around(RecordCalls.result(command, raft.submit(command)));
    }

    /**
     * Answers a query from a state that includes every command acknowledged before the read began.
     *
     * @return the answer, or empty if that is null; or the handler's {@link Refusal}; or a {@link RaftException}
     */
    public <R> Mono<R> read(Query<R> query) {
        return read(query, ReadMode.LINEARIZABLE);
    }

    /** Answers a query from a state that is as fresh as the mode demands; otherwise like {@link #read(Query)}. */
    public <R> Mono<R> read(Query<R> query, ReadMode mode) {
        return UserCodeGuard.around(RecordCalls.answer(query, raft.read(query, mode)));
    }

    /**
     * Watches the events of a type from now on, like {@link RaftClient#watch()}.
     *
     * @param type a record, or a sealed interface of records; other events are skipped
     */
    public <E> Flux<Change<E>> watch(Class<E> type) {
        return events(type, raft.watch());
    }

    /** Watches the events of a type from a log index on, like {@link RaftClient#watch(long)}. */
    public <E> Flux<Change<E>> watch(Class<E> type, long fromIndex) {
        return events(type, raft.watch(fromIndex));
    }

    /** Resumes a watch right after the event with this position, like {@link RaftClient#watch(WatchPosition)}. */
    public <E> Flux<Change<E>> watch(Class<E> type, WatchPosition position) {
        return events(type, raft.watch(position));
    }

    private static <E> Flux<Change<E>> events(Class<E> type, Flux<Change<ServiceMessage>> changes) {
        return UserCodeGuard.around(Flux.defer(() -> RecordCalls.events(type, changes)));
    }
}
