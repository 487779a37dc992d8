package io.github.reactiveraft.core.runtime.internal.read;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.Admission;
import io.github.reactiveraft.api.session.NamedCodec;
import io.github.reactiveraft.api.session.PayloadCodec;
import io.github.reactiveraft.api.session.Retries;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.core.runtime.internal.forwarding.LeaderForwarding;
import io.github.reactiveraft.core.runtime.internal.group.BatchRoom;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.util.retry.Retry;

/**
 * Takes the reads of the application, of clients in other processes, and of members that do not lead. Admits each one
 * here, once, within the limit of what may wait. Then it gets an index to read at, and waits until the state has
 * reached that. For any thread.
 */
public final class ClientReads<Q, R> {

    private final GroupContext group;
    private final RaftLoop loop;

    // Fields, so that a read does not create them anew.
    private final Function<Q, R> state;
    private final Supplier<Codec<Q>> queryCodec;
    private final boolean isService;
    private final Supplier<Codec<R>> resultCodec;
    private final UnaryOperator<R> unshared;

    private final PayloadCodec payloads;
    private final LeaderForwarding forwarding;
    private final Retries retries;
    private final UnaryOperator<RaftException> refusal;
    private final Admission admission;
    private final Admission attempts;
    /** Ends the counting of a read. Its bytes are not counted, because queries are small. */
    private final Runnable release;

    private final BiFunction<NodeId, Q, Mono<R>> leader = this::readFromLeader;
    private final AppliedIndexWaiters waiters;
    private final ReadIndexRequests requests;
    private final @Nullable QueryRounds<Q, R> rounds;

    /** @param leaderToAsk supplies null if this node leads; throws if nobody can be asked */
    public ClientReads(
            RaftLoop loop,
            StateMachine<?, Q, R> machine,
            GroupContext group,
            Supplier<@Nullable NodeId> leaderToAsk,
            Supplier<RaftStatus> statuses,
            LeaderForwarding forwarding,
            Retries retries,
            UnaryOperator<RaftException> refusal) {
        this.group = group;
        this.loop = loop;
        this.rounds = QueryRounds.of(group, machine, statuses);
        this.state = rounds == null ? machine::query : rounds::query;
        this.isService = machine.leaderExecution().orElse(null) instanceof RoomCheck;
        this.queryCodec = NamedCodec.queries(machine);
        this.resultCodec = NamedCodec.results(machine);
        this.unshared = answer -> PayloadCodec.unshared(resultCodec, answer);
        this.payloads = new PayloadCodec(group.limits().entryBytes());
        this.forwarding = forwarding;
        this.retries = retries;
        this.refusal = refusal;
        this.admission = group.newAdmission();
        this.attempts = group.newAdmission();
        this.release = () -> admission.release(0);
        this.waiters = rounds == null ? new AppliedIndexWaiters(group, PendingRead::answer) : rounds.waiters();
        this.requests = new ReadIndexRequests(group, loop, leaderToAsk, waiters);
    }

    public ReadIndexRequests requests() {
        return requests;
    }

    public AppliedIndexWaiters waiters() {
        return waiters;
    }

    /** Lets leaders and other threads answer reads; its elements mean nothing. */
    public Flux<?> answers() {
        return Flux.merge(
                requests.answers(forwarding, group.loop()),
                waiters.leaderAnswers(),
                rounds == null ? Flux.empty() : rounds.run());
    }

    private void admit() {
        RaftException overloaded = admission.admit(0);
        if (overloaded != null) {
            throw refusal.apply(overloaded);
        }
    }

    /** One read of the application; waits for a leader if there is none. */
    public Mono<R> read(Q query, ReadMode mode) {
        return Mono.defer(() -> {
            if (mode instanceof ReadMode.Local local) {
                local.token()
                        .bindTo(group.settings().cluster(), group.settings().group());
            }
            Q asked = PayloadCodec.unsharedRequest(queryCodec, query);
            admit();
            return retries.work(left -> attempt(asked, mode).map(unshared), () -> {}, release);
        });
    }

    /** A caller that cancels gives its room back, but its read may stay with a state machine that hangs. */
    private Mono<R> attempt(Q query, ReadMode mode) {
        if (rounds == null) {
            return read(query, mode, () -> {});
        }
        return Mono.defer(() -> {
            RaftException overloaded = attempts.admit(0);
            return overloaded == null
                    ? read(query, mode, () -> attempts.release(0))
                    : Mono.error(refusal.apply(overloaded));
        });
    }

    /** One read of a client in another process, which retries by itself. Admitted at once, so subscribe once. */
    public Mono<R> readOnce(Q query, ReadMode mode) {
        admit();
        return read(query, mode, release);
    }

    /**
     * Linearizable reads of a client in another process, which wait for their index as one. Empty if they have to go
     * one by one: there is no room for all of them, or one cannot be decoded.
     */
    public Mono<List<BatchOutcome>> readBatch(List<BatchItem> queries) {
        int count = queries.size();
        return Mono.<List<BatchOutcome>>create(sink -> {
                    if (admission.admitAll(count, 0)) {
                        ask(queries, sink, () -> admission.releaseAll(count, 0));
                    } else {
                        sink.success();
                    }
                })
                .onErrorResume(failure -> Mono.just(Collections.nCopies(count, new BatchOutcome.Failed(failure))));
    }

    private void ask(List<BatchItem> items, MonoSink<List<BatchOutcome>> sink, Runnable end) {
        List<Q> queries = new ArrayList<>(items.size());
        try {
            items.forEach(item -> queries.add(payloads.decode(queryCodec, item.payload())));
        } catch (Throwable reportedByTheSingleRead) {
            end.run();
            sink.success();
            return;
        }
        requests.ask(new PendingRead.Query<>(this::answerAll, queries, null, this::askAll, sink, end));
    }

    private List<BatchOutcome> answerAll(List<Q> queries) {
        List<BatchOutcome> outcomes = new ArrayList<>(queries.size());
        BatchRoom room = new BatchRoom(group.heap());
        for (Q query : queries) {
            try {
                outcomes.add(new BatchOutcome.Done(
                        room.take(() -> payloads.encode(resultCodec, PendingRead.query(state, query)))));
            } catch (Throwable refused) {
                outcomes.add(new BatchOutcome.Failed(refused));
            }
        }
        return outcomes;
    }

    private Mono<List<BatchOutcome>> askAll(NodeId node, List<Q> queries) {
        BatchRoom room = new BatchRoom(group.heap());
        return Flux.fromIterable(queries)
                .flatMapSequential(
                        query -> BatchOutcome.of(readFromLeader(node, query)
                                .map(answer -> room.take(() -> payloads.encode(resultCodec, answer)))),
                        queries.size(),
                        1)
                .collectList();
    }

    private Mono<R> read(Q query, ReadMode mode, Runnable whenDone) {
        if (mode instanceof ReadMode.Local local) {
            ReadToken token = local.token();
            return Mono.create(sink -> {
                long index = token.index();
                PendingRead read = new PendingRead.Query<>(state, query, token, null, sink, whenDone);
                loop.execute(() -> waiters.await(index, read));
            });
        }
        return Mono.create(sink -> requests.ask(new PendingRead.Query<>(state, query, null, leader, sink, whenDone)));
    }

    private Mono<R> readFromLeader(NodeId node, Q query) {
        return Mono.defer(() -> forwarding.read(node, payloads.encodeRequest(queryCodec, query)))
                .map(answer -> payloads.decodeResult(resultCodec, answer));
    }

    /** Completes once the state has everything that was acknowledged before; waits for a leader if necessary. */
    public Mono<Void> caughtUp() {
        return caughtUpOnce()
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, group.timing().heartbeat())
                        .scheduler(group.loop())
                        .filter(ClientReads::isTemporary));
    }

    /** Likewise, but fails without a leader. */
    public Mono<Void> caughtUpOnce() {
        return Mono.defer(() -> readIndex(false)).then();
    }

    static boolean isTemporary(Throwable failure) {
        return failure instanceof RaftException.Unavailable
                || failure instanceof RaftException.NotLeader
                || failure instanceof RaftException.Overloaded;
    }

    /**
     * An index to read at. Admitted at once, so subscribe once.
     *
     * @param isForwarded whether another member asks, which then waits for its own state
     */
    public Mono<Long> readIndex(boolean isForwarded) {
        admit();
        return Mono.create(sink -> requests.ask(new PendingRead.Index(isForwarded, sink, release)));
    }

    /** Answers another member's query from this node's state. Admitted at once, so subscribe once. */
    public Mono<Bytes> answer(Bytes payload) {
        // Only services check the size here. For other state machines, a local read has no such limit, and must not
        // fail because a lagging member has forwarded it.
        if (isService) {
            requireRoom(payload.length());
        }
        Q query = payloads.decode(queryCodec, payload);
        admit();
        return Mono.<R>create(sink -> requests.ask(new PendingRead.Query<>(state, query, null, null, sink, release)))
                .map(answer -> PayloadCodec.OF_MEMBERS.encode(resultCodec, answer));
    }

    /** Refuses a query that is too large for the heap, before it is decoded. */
    public void requireRoom(int length) {
        if (group.heap().isTooLarge(length)) {
            throw new RaftException.Rejected(
                    "The query is too large for the heap of a member: send less at once, or raise -Xmx on the members",
                    null);
        }
    }

    /** Fails all reads, now and from now on. */
    public void close(RaftException cause) {
        requests.close(cause);
        waiters.close(cause);
        if (rounds != null) {
            rounds.close(cause);
        }
    }
}
