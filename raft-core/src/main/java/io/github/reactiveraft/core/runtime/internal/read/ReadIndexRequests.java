package io.github.reactiveraft.core.runtime.internal.read;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.BatchPacing;
import io.github.reactiveraft.core.protocol.Effect.RoundBegun;
import io.github.reactiveraft.core.protocol.Event.ReadsAsked;
import io.github.reactiveraft.core.runtime.internal.forwarding.LeaderForwarding;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.core.publisher.Sinks.EmitFailureHandler;
import reactor.core.scheduler.Scheduler;
import reactor.util.concurrent.Queues;

/**
 * Gets the index that a linearizable read has to wait for, without an entry in the log (thesis §6.4): from the core if
 * this node leads, else from the leader. Reads that come together share one index, and {@link BatchPacing} decides how
 * many indexes are requested at a time. On the loop only, except where a method says otherwise.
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
    private final BatchPacing pacing;
    private final Runnable wake = this::askLater;

    /** The requests to a leader on another node; bounded by the pacing. */
    private final Sinks.Many<Forwarding> forwardings = Sinks.many().unicast().onBackpressureBuffer();

    /** The requests for an index that are under way, in their order. */
    private final Set<Request> requests = new LinkedHashSet<>();

    /** The request that the core is being asked for. */
    private @Nullable Request offered;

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

    /** Reads that share an index. */
    private static final class Request {
        final List<PendingRead> reads;
        final long sentAt;

        /** The round that gives the index, if this node leads. */
        @Nullable
        RoundBegun round;

        Request(List<PendingRead> reads, long sentAt) {
            this.reads = reads;
            this.sentAt = sentAt;
        }
    }

    private record Forwarding(NodeId leader, Request request) {}

    /**
     * @param leaderToAsk supplies null if this node leads; throws if nobody can be asked
     * @param waiters takes the reads that have their index
     */
    ReadIndexRequests(
            GroupContext group, RaftLoop loop, Supplier<@Nullable NodeId> leaderToAsk, AppliedIndexWaiters waiters) {
        this.loop = loop;
        this.self = group.self();
        this.leaderToAsk = leaderToAsk;
        this.waiters = waiters;
        this.pacing = new BatchPacing(1, group.loop(), group.time()::nanos);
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
        if (queue.isEmpty() || !pacing.isDue(requests.size(), wake)) {
            return;
        }
        List<PendingRead> batch = new ArrayList<>();
        for (PendingRead next = queue.poll(); next != null; next = queue.poll()) {
            batch.add(next);
        }
        NodeId leader;
        try {
            if (closed != null) {
                throw StatusPublisher.ended(closed);
            }
            leader = leaderToAsk.get();
        } catch (RaftException refused) {
            batch.forEach(read -> read.failed(refused));
            return;
        }
        if (leader == null) {
            offered = begin(batch);
            loop.step(new ReadsAsked());
        } else {
            forward(batch, leader);
        }
    }

    /** Begins a new request. Reads never join one that is under way, because its index may be older than they are. */
    private Request begin(List<PendingRead> reads) {
        Request request = new Request(reads, pacing.sent());
        requests.add(request);
        return request;
    }

    private void forward(List<PendingRead> batch, NodeId leader) {
        List<PendingRead> own = new ArrayList<>();
        for (PendingRead read : batch) {
            if (read.isForwarded()) {
                read.failed(new RaftException.NotLeader(self, leader));
            } else {
                own.add(read);
            }
        }
        if (!own.isEmpty()) {
            forwardings.emitNext(new Forwarding(leader, begin(own)), EmitFailureHandler.FAIL_FAST);
        }
    }

    /** The core tells what the reads have to wait for. */
    public void begun(RoundBegun effect) {
        Objects.requireNonNull(offered).round = effect;
        offered = null;
    }

    /** The core has confirmed this round and all before it. */
    public void confirmed(long confirmedRound) {
        for (Request request : List.copyOf(requests)) {
            RoundBegun round = request.round;
            if (round != null && round.round() <= confirmedRound) {
                if (isWakeupAwaited && termOfWakeup < loop.view().term()) {
                    holdForWakeup(request.reads, round.readIndex());
                }
                answered(request, Math.max(round.readIndex(), indexOfWakeup));
            }
        }
    }

    /** The node's own questions for an index go on, because the wakeup may wait for one of them. */
    private void holdForWakeup(List<PendingRead> reads, long index) {
        Predicate<PendingRead> isHeld = read -> !(read instanceof PendingRead.Index) || read.isForwarded();
        reads.stream().filter(isHeld).forEach(beforeWakeup::add);
        reads.removeIf(isHeld);
        indexBeforeWakeup = Math.max(indexBeforeWakeup, index);
    }

    /** Notes that a timer for wakeups runs, which calls {@link #timeMoved} in each term that this node leads. */
    public void awaitWakeups() {
        isWakeupAwaited = true;
    }

    /**
     * The log time has moved in this term, so reads need not wait for it any more.
     *
     * @param index of the term's first wakeup; 0 if none was needed, or it was refused
     */
    public void timeMoved(long term, long index) {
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
        fail(Objects.requireNonNull(offered), StatusPublisher.notLeading(loop.view()));
        offered = null;
    }

    /** Nobody will learn whether this node still led when the reads came. */
    public void leadershipLost() {
        String message = self + " lost its leadership while reading: read again";
        takeBeforeWakeup().forEach(read -> read.failed(new RaftException.Unavailable(message)));
        requests.stream()
                .filter(request -> request.round != null)
                .toList()
                .forEach(request -> fail(request, new RaftException.Unavailable(message)));
    }

    /** Asks leaders for indexes, and emits their answers. */
    Flux<Long> answers(LeaderForwarding forwarding, Scheduler loopScheduler) {
        return forwardings
                .asFlux()
                .flatMap(
                        next -> forwarding
                                .readIndex(next.leader())
                                .publishOn(loopScheduler)
                                .doOnNext(index -> answered(next.request(), index))
                                .doOnError(RaftException.class, cause -> fail(next.request(), cause))
                                .onErrorComplete(RaftException.class),
                        1 + BatchPacing.MAX_PACED_COUNT);
    }

    private void answered(Request request, long index) {
        if (requests.remove(request)) {
            pacing.answered(request.sentAt);
            answer(request.reads, index);
            askLater();
        }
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

    private void fail(Request request, RaftException cause) {
        if (requests.remove(request)) {
            request.reads.forEach(read -> read.failed(cause));
            askLater();
        }
    }

    /** Fails all reads, now and from now on. */
    void close(RaftException cause) {
        closed = cause;
        takeBeforeWakeup().forEach(read -> read.failed(cause));
        List.copyOf(requests).forEach(request -> fail(request, cause));
        askLater();
    }
}
