package io.github.reactiveraft.core.runtime.internal.client;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.core.protocol.Effect.RoundBegun;
import io.github.reactiveraft.core.protocol.Event.ReadsAsked;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.publisher.Sinks.EmitFailureHandler;
import reactor.core.scheduler.Scheduler;
import reactor.util.concurrent.Queues;

/**
 * Gets the index that a linearizable read has to wait for, without an entry in the log (thesis §6.4): from the core if
 * this node leads, else from the leader. Reads that come while one index is being requested share the next one. On the
 * loop only, except where a method says otherwise.
 */
public final class ReadIndexRequests {

    private final RaftLoop loop;
    private final NodeId self;
    private final Supplier<@Nullable NodeId> leaderToAsk;
    private final AppliedIndexWaiters waiters;
    /** Bounded by the admission of reads. Cancelled reads leave with the others, after an election timeout at most. */
    private final Queue<PendingRead> queue =
            Queues.<PendingRead>unboundedMultiproducer().get();

    private final AtomicBoolean isScheduled = new AtomicBoolean();
    /** The leader to ask; one request at a time. */
    private final Sinks.Many<NodeId> leaders = Sinks.many().unicast().onBackpressureBuffer();
    /** The reads that wait for the index that is being requested. */
    private List<PendingRead> asking = List.of();

    /** The round that gives that index, if this node leads. */
    private @Nullable RoundBegun round;

    /**
     * Reads that wait for the first wakeup of this leader. Until then the state has the time of an earlier term, and
     * may show what has expired since, for example while the cluster was down. Bounded by the admission of reads.
     */
    private final List<PendingRead> beforeWakeup = new ArrayList<>();

    /** The greatest index that one of them has to reach. */
    private long indexBeforeWakeup;

    private boolean isWakeupAwaited;
    private long termOfWakeup;
    private long indexOfWakeup;

    private @Nullable RaftException closed;

    /**
     * @param leaderToAsk supplies null if this node leads; throws if nobody can be asked
     * @param waiters takes the reads that have their index
     */
    ReadIndexRequests(RaftLoop loop, NodeId self, Supplier<@Nullable NodeId> leaderToAsk, AppliedIndexWaiters waiters) {
        this.loop = loop;
        this.self = self;
        this.leaderToAsk = leaderToAsk;
        this.waiters = waiters;
    }

    /** Gets an index, and answers the read when the state has reached it; from any thread. */
    void ask(PendingRead read) {
        queue.add(read);
        askLater();
    }

    /** Not at once, because the caller may be inside a step of the core. */
    private void askLater() {
        if (!queue.isEmpty() && isScheduled.compareAndSet(false, true)) {
            loop.execute(this::askNext);
        }
    }

    private void askNext() {
        isScheduled.set(false);
        if (!asking.isEmpty()) {
            return;
        }
        List<PendingRead> batch = new ArrayList<>();
        for (PendingRead next = queue.poll(); next != null; next = queue.poll()) {
            batch.add(next);
        }
        if (batch.isEmpty()) {
            return;
        }
        try {
            if (closed != null) {
                throw StatusPublisher.ended(closed);
            }
            ask(batch, leaderToAsk.get());
        } catch (RaftException refused) {
            asking = List.of();
            batch.forEach(read -> read.failed(refused));
        }
    }

    private void ask(List<PendingRead> batch, @Nullable NodeId leader) {
        if (leader == null) {
            asking = batch;
            loop.step(new ReadsAsked());
            return;
        }
        List<PendingRead> own = new ArrayList<>();
        for (PendingRead read : batch) {
            if (read.isForwarded()) {
                read.failed(new RaftException.NotLeader(self, leader));
            } else {
                own.add(read);
            }
        }
        asking = own;
        if (!own.isEmpty()) {
            leaders.emitNext(leader, EmitFailureHandler.FAIL_FAST);
        }
    }

    /** The core tells what the reads have to wait for. */
    public void begun(RoundBegun effect) {
        round = effect;
    }

    /** The core has confirmed this round and all before it. */
    public void confirmed(long confirmedRound) {
        RoundBegun begun = round;
        if (begun != null && begun.round() <= confirmedRound) {
            round = null;
            if (isWakeupAwaited && termOfWakeup < loop.view().term()) {
                holdForWakeup(begun.readIndex());
            }
            answered(Math.max(begun.readIndex(), indexOfWakeup));
        }
    }

    /** The node's own questions for an index go on, because the wakeup may wait for one of them. */
    private void holdForWakeup(long index) {
        List<PendingRead> own = new ArrayList<>();
        for (PendingRead read : asking) {
            (read instanceof PendingRead.Index && !read.isForwarded() ? own : beforeWakeup).add(read);
        }
        asking = own;
        indexBeforeWakeup = Math.max(indexBeforeWakeup, index);
    }

    /** A {@link WakeupTimer} runs, and calls {@link #timeMoved} in each term that this node leads. */
    void awaitWakeups() {
        isWakeupAwaited = true;
    }

    /** @param index of the term's first wakeup; 0 if none was needed, or it was refused */
    void timeMoved(long term, long index) {
        if (term > termOfWakeup && term == loop.view().term()) {
            termOfWakeup = term;
            indexOfWakeup = index;
            answer(takeBeforeWakeup(), Math.max(indexBeforeWakeup, index));
        }
    }

    private List<PendingRead> takeBeforeWakeup() {
        List<PendingRead> batch = List.copyOf(beforeWakeup);
        beforeWakeup.clear();
        return batch;
    }

    /** This node does not lead. */
    public void refused() {
        fail(StatusPublisher.notLeading(loop.view()));
    }

    /** Nobody will learn whether this node still led when the reads came. */
    public void leadershipLost() {
        String message = self + " lost its leadership while reading: read again";
        takeBeforeWakeup().forEach(read -> read.failed(new RaftException.Unavailable(message)));
        if (round != null) {
            round = null;
            fail(new RaftException.Unavailable(message));
        }
    }

    /** Asks leaders for indexes, and emits their answers. */
    Flux<Long> answers(LeaderForwarding forwarding, Scheduler loopScheduler) {
        return leaders.asFlux()
                .concatMap(leader -> forwarding
                        .readIndex(leader)
                        .publishOn(loopScheduler)
                        .doOnNext(this::answered)
                        .onErrorResume(RaftException.class, cause -> {
                            fail(cause);
                            return Mono.empty();
                        }));
    }

    private void answered(long index) {
        answer(takeAsking(), index);
        askLater();
    }

    private void answer(List<PendingRead> reads, long index) {
        for (PendingRead read : reads) {
            if (read.isForwarded()) {
                read.answer(index);
            } else {
                waiters.await(index, read);
            }
        }
    }

    private void fail(RaftException cause) {
        takeAsking().forEach(read -> read.failed(cause));
        askLater();
    }

    private List<PendingRead> takeAsking() {
        List<PendingRead> batch = asking;
        asking = List.of();
        return batch;
    }

    /** Fails all reads, now and from now on. */
    void close(RaftException cause) {
        closed = cause;
        round = null;
        takeBeforeWakeup().forEach(read -> read.failed(cause));
        fail(cause);
    }
}
