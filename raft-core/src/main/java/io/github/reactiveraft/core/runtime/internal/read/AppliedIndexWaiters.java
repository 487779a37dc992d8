package io.github.reactiveraft.core.runtime.internal.read;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.publisher.Sinks.EmitFailureHandler;

/**
 * Reads that wait until this node's state has reached their index. If it does not get there in time, the leader answers
 * them, or they fail. On the loop only.
 */
public final class AppliedIndexWaiters {

    /** A waiting read is checked this many times within its timeout, even if nothing else happens. */
    private static final int CHECKS = 8;

    private final GroupContext group;
    private final ObjLongConsumer<PendingRead> answerer;
    private final Duration timeout;
    /** By the index that the state must reach. */
    private final SortedMap<Long, List<Waiter>> waiting = new TreeMap<>();
    /** Reads that the leader answers; bounded by the admission of reads. */
    private final Sinks.Many<Mono<Void>> leaderReads = Sinks.many().unicast().onBackpressureBuffer();

    /** Emits when a read waits and none did before. */
    private final Sinks.Many<Boolean> firstWaits = Sinks.many().multicast().directBestEffort();

    private long lastApplied;
    private long restoringIndex;
    private BooleanSupplier isInQuestion = () -> false;
    private @Nullable RaftException closed;

    /** @param answerer gets each read whose index is reached, with the index of the state */
    AppliedIndexWaiters(GroupContext group, ObjLongConsumer<PendingRead> answerer) {
        this.answerer = answerer;
        this.group = group;
        this.timeout = group.timing().electionTimeoutMax();
    }

    /** Answers the read once the state has reached the index. */
    void await(long index, PendingRead read) {
        if (closed != null) {
            read.failed(StatusPublisher.ended(closed));
        } else if (isReadable() && lastApplied >= index) {
            answerer.accept(read, lastApplied);
        } else {
            boolean isFirst = waiting.isEmpty();
            add(new Waiter(index, group.time().nanos(), read));
            if (isFirst) {
                firstWaits.emitNext(true, EmitFailureHandler.FAIL_FAST);
            }
        }
    }

    private void add(Waiter waiter) {
        waiting.computeIfAbsent(waiter.index(), each -> new ArrayList<>()).add(waiter);
    }

    /** The state has reached an index, by applying entries or by restoring a snapshot. */
    public void applied(long index) {
        lastApplied = index;
        if (!waiting.isEmpty() && isReadable()) {
            takeAll(waiting.headMap(index + 1)).forEach(waiter -> answerer.accept(waiter.read(), lastApplied));
        }
    }

    /** The state will be replaced by this snapshot: no read may look at it until that is done. */
    public void adopted(SnapshotMeta snapshot) {
        restoringIndex = Math.max(restoringIndex, snapshot.index());
    }

    /** Lets reads wait while the state may be wrong. The condition must end only when entries are applied. */
    public void postponeWhile(BooleanSupplier condition) {
        isInQuestion = condition;
    }

    long lastApplied() {
        return lastApplied;
    }

    /** The index of the latest snapshot that has replaced the state, or is about to. */
    long restoringIndex() {
        return restoringIndex;
    }

    boolean isReadable() {
        return restoringIndex <= lastApplied && !isInQuestion.getAsBoolean();
    }

    /** While reads wait, checks them whenever the core's view has changed, and at intervals. */
    public Flux<RaftView> checks(RaftLoop loop, StatusPublisher publisher) {
        Flux<RaftView> ticks = Flux.interval(timeout.dividedBy(CHECKS), group.loop())
                .onBackpressureDrop()
                .map(tick -> loop.view());
        return firstWaits
                .asFlux()
                .switchMap(first -> Flux.merge(loop.views(), ticks).takeWhile(view -> !waiting.isEmpty()))
                .doOnNext(view -> check(view, publisher.status().storage()));
    }

    /** Finds reads that wait in vain: no leader sends the missing entries, the disk is stuck, or it takes too long. */
    void check(RaftView view, StorageHealth storage) {
        if (waiting.isEmpty()) {
            return;
        }
        NodeId leader = view.leader();
        if (leader == null) {
            fail(new RaftException.Unavailable(group.self() + " knows no leader in term " + view.term()
                    + ", and its state is behind: try again in a moment"));
            return;
        }
        RaftException stuck = storage.isWritable() || group.self().equals(leader)
                ? null
                : new RaftException.Unavailable(group.self() + " is behind, and its disk takes nothing (" + storage
                        + "): read from another member");
        for (Waiter waiter : takeAll(waiting)) {
            if (stuck != null || group.time().nanos() - waiter.since() >= timeout.toNanos()) {
                giveUp(waiter, leader, stuck);
            } else {
                add(waiter);
            }
        }
    }

    private void giveUp(Waiter waiter, NodeId leader, @Nullable RaftException stuck) {
        PendingRead read = waiter.read();
        Mono<Void> answered = read.fromLeader(leader);
        if (answered == null) {
            read.failed(
                    stuck != null
                            ? stuck
                            : new RaftException.Unavailable(group.self() + " has not got to index " + waiter.index()
                                    + " in time: read from another member, or again later"));
        } else if (leader.equals(group.self())) {
            // No other member has a later state.
            add(waiter);
        } else {
            leaderReads.emitNext(answered.doOnCancel(() -> read.failed(ended())), EmitFailureHandler.FAIL_FAST);
        }
    }

    private RaftException ended() {
        RaftException cause = closed;
        return cause == null ? new RaftException.Closed(group.self()) : StatusPublisher.ended(cause);
    }

    /** Lets leaders answer; emits nothing and does not end. Its cancellation fails the reads that wait for them. */
    Flux<Void> leaderAnswers() {
        return leaderReads.asFlux().flatMap(answer -> answer, Integer.MAX_VALUE);
    }

    /** Fails all reads, now and from now on. */
    void close(RaftException cause) {
        closed = cause;
        fail(cause);
    }

    private void fail(RaftException cause) {
        takeAll(waiting).forEach(waiter -> waiter.read().failed(cause));
    }

    private static List<Waiter> takeAll(SortedMap<Long, List<Waiter>> some) {
        List<Waiter> taken = some.values().stream().flatMap(List::stream).toList();
        some.clear();
        return taken;
    }

    private record Waiter(long index, long since, PendingRead read) {}
}
