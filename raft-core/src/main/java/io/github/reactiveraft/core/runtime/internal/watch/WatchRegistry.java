package io.github.reactiveraft.core.runtime.internal.watch;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.session.Topics;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.github.reactiveraft.core.runtime.internal.log.StartPoint;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The watchers of this replica. Each has a cursor in one ring of changes, and is as fast as its requests (ADR 0013).
 * Watchers are added and removed in tasks of their own on the loop, never while changes are emitted.
 */
public final class WatchRegistry<R> {

    private final NodeId self;
    private final ChangeRing<R> ring;
    private final Executor loop;
    private final int sliceCount;
    private final Mono<Void> caughtUp;
    private final Set<WatchCursor<R>> cursors = new LinkedHashSet<>();
    private final TopicWatchers<R> topics;
    private final StartPoint start;

    /** The cursors that watch from now on, until it is known which change is the first new one. */
    private final Map<WatchCursor<R>, Subscribed> beforeFirst = new LinkedHashMap<>();

    private long lastWithTopic;

    /** Whether a change or a snapshot has come since the start, and so a leader. */
    private boolean hasAdvanced;

    private volatile long keptBytes;
    private @Nullable RaftException closed;
    private volatile int cursorCount;
    /** Read on any thread, by watches that begin with the next change. */
    private volatile long lastApplied;

    private record Subscribed(long nextIndex, long nanos) {}

    /** @param caughtUp completes once this replica has everything that was acknowledged before the subscription */
    public WatchRegistry(
            NodeId self,
            ChangeRing<R> ring,
            Executor loop,
            Mono<Void> caughtUp,
            ChangeTopics<R> changeTopics,
            Scheduler timers,
            StartPoint start) {
        this.self = self;
        this.start = start;
        this.ring = ring;
        this.loop = loop;
        this.sliceCount = Tuning.of(timers).intOf(Limit.WATCH_SLICE_CHANGES);
        this.caughtUp = caughtUp;
        this.topics = new TopicWatchers<>(ring, changeTopics, loop, timers, this::compacted);
        this.lastApplied = ring.lastIndex();
    }

    /** All changes after the subscription, except those from before the node has started; from any thread. */
    public Flux<Change<R>> watch() {
        return Flux.defer(() -> {
            Subscribed subscribed = new Subscribed(lastApplied + 1, start.nanos());
            return onLoop(sink -> {
                if (admitsIndex(sink, Long.MAX_VALUE)) {
                    beforeFirst.put(add(sink, Long.MAX_VALUE, 0), subscribed);
                    findFirstChanges();
                }
            });
        });
    }

    private void findFirstChanges() {
        if (beforeFirst.isEmpty() || !hasAdvanced) {
            return;
        }
        if (start.isKnown()) {
            beforeFirst.entrySet().removeIf(waiting -> begin(waiting.getKey(), waiting.getValue()));
        } else {
            start.whenKnown(() -> loop.execute(this::findFirstChanges));
        }
    }

    /** False if the cursor has to wait, because the ring has only old changes. */
    private boolean begin(WatchCursor<R> cursor, Subscribed subscribed) {
        WatchPosition gone = ring.lastDropped();
        if (subscribed.nextIndex() < ring.availableFrom()
                && (gone == null || !start.hasNoCommandSince(gone, subscribed.nanos()))) {
            cursors.remove(cursor);
            cursor.end(compacted());
            return true;
        }
        long firstNew = ring.placeAfter(start::isAfter);
        if (firstNew == ring.endPlace()) {
            return false;
        }
        cursor.beginAt(Math.max(subscribed.nextIndex(), ring.at(firstNew).index()));
        return true;
    }

    /** All changes from an index on; from any thread. */
    public Flux<Change<R>> watch(long fromIndex) {
        if (fromIndex < 1) {
            return Flux.error(new IllegalArgumentException("A watch begins at index 1 or later, not at " + fromIndex));
        }
        return onLoop(sink -> enter(sink, fromIndex, 0));
    }

    /** All changes after a position; from any thread. */
    public Flux<Change<R>> watch(WatchPosition position) {
        if (!position.isOfKnownLog()) {
            return position.resume(index -> watch(index));
        }
        return whenReached(position, onLoop(sink -> enter(sink, position)));
    }

    /** The changes of a topic after a position; from any thread. */
    public Flux<Change<R>> watch(String topic, WatchPosition position) {
        return events(topic, position, false).mapNotNull(TopicEvent::change);
    }

    /** The same for a watcher that may have to continue on another member. */
    public Flux<TopicEvent<R>> watchWithBookmarks(String topic, WatchPosition position) {
        return events(topic, position, true);
    }

    private Flux<TopicEvent<R>> events(String topic, WatchPosition position, boolean withBookmarks) {
        return Flux.defer(() -> {
            String checked = Topics.checked(topic);
            Flux<TopicEvent<R>> rest = onLoop(sink -> {
                if (admitsLog(sink, position) && admitsIndex(sink, position.nextIndex())) {
                    topics.enter(checked, position, withBookmarks, sink);
                }
            });
            return position.isOfKnownLog() ? whenReached(position, rest) : rest;
        });
    }

    /** A replica that is behind cannot tell yet whether a position is of its log. */
    private <T> Flux<T> whenReached(WatchPosition position, Flux<T> rest) {
        // No change has the highest index: this watch only ends the waiting when the node ends.
        Mono<Void> ready = caughtUp.takeUntilOther(watch(Long.MAX_VALUE));
        return Flux.defer(() -> position.index() <= lastApplied ? rest : ready.thenMany(rest));
    }

    private <T> Flux<T> onLoop(Consumer<FluxSink<T>> task) {
        // Cursors emit only what was requested, so the sink never has to buffer.
        return Flux.create(sink -> loop.execute(() -> task.accept(sink)), FluxSink.OverflowStrategy.ERROR);
    }

    /** Ends the watch if not. */
    private boolean admitsLog(FluxSink<?> sink, WatchPosition position) {
        if (closed == null && position.isOfKnownLog() && ring.contradicts(position)) {
            sink.error(new RaftException.ForeignPosition("The log of " + self + " has no change at " + position
                    + ": that is of another cluster, or from before this one was bootstrapped again; read"
                    + " the state and watch from there"));
            return false;
        }
        return true;
    }

    /** Ends the watch if not. */
    private boolean admitsIndex(FluxSink<?> sink, long fromIndex) {
        if (closed != null || fromIndex < ring.availableFrom()) {
            sink.error(closed != null ? StatusPublisher.ended(closed) : compacted());
            return false;
        }
        return true;
    }

    private void enter(FluxSink<Change<R>> sink, WatchPosition position) {
        if (admitsLog(sink, position)) {
            enter(sink, position.nextIndex(), position.isWhole() ? 0 : position.count());
        }
    }

    private void enter(FluxSink<Change<R>> sink, long fromIndex, int seenCount) {
        if (admitsIndex(sink, fromIndex)) {
            add(sink, fromIndex, seenCount);
        }
    }

    private WatchCursor<R> add(FluxSink<Change<R>> sink, long fromIndex, int seenCount) {
        WatchCursor<R> cursor = new WatchCursor<>(ring, loop, sink, fromIndex, sliceCount);
        cursor.skip(seenCount);
        cursors.add(cursor);
        cursorCount = cursors.size();
        sink.onDispose(() -> loop.execute(() -> leave(cursor)));
        sink.onRequest(count -> cursor.requested());
        return cursor;
    }

    private void leave(WatchCursor<R> cursor) {
        cursors.remove(cursor);
        beforeFirst.remove(cursor);
        cursorCount = cursors.size();
    }

    /** How many watch; from any thread. */
    public int count() {
        return cursorCount + topics.count();
    }

    /** An entry was applied, and emitted these changes or none; on the loop only. */
    public void applied(long index, List<Change<R>> changes) {
        long firstNew = ring.endPlace();
        long bytesBefore = ring.addedBytes();
        List<TopicIndex.Entry> withTopics = topics.index(changes);
        lastWithTopic = withTopics.isEmpty() ? lastWithTopic : index;
        ring.add(index, changes, TopicIndex.bytesOf(withTopics));
        lastApplied = index;
        if (!changes.isEmpty()) {
            if (!cursors.isEmpty()) {
                endAll(WatchCursor::hasMissedChanges, this::compacted);
                cursors.forEach(cursor -> cursor.added(firstNew));
            }
            hasAdvanced = true;
            findFirstChanges();
            topics.added(withTopics, ring.addedBytes() - bytesBefore);
            keptBytes = ring.bytes();
        }
    }

    /** Keeps no more changes than this share of a host's memory. On the loop only. */
    public void limit(int share) {
        ring.limit(share);
        endAll(WatchCursor::hasMissedChanges, this::compacted);
        topics.added(List.of(), 0);
        keptBytes = ring.bytes();
    }

    /** Drops the changes of the newest command too, if they exceed the limit. */
    public void dropExcess() {
        ring.dropExcess();
        limit(ring.maxBytes());
    }

    /** Whether a watcher has yet to get a kept change up to this index; on the loop only. */
    public boolean isAwaitedUpTo(long index) {
        return cursors.stream().anyMatch(cursor -> cursor.awaitsUpTo(index)) || topics.awaitUpTo(index);
    }

    /** Drops the changes up to an index, and ends the watches that have yet to get one of them. On the loop only. */
    public void dropUpTo(long index) {
        topics.bookmarkAll();
        ring.dropUpTo(index);
        limit(ring.maxBytes());
    }

    /** The size of the kept changes; from any thread. */
    public long keptBytes() {
        return keptBytes;
    }

    /** The state was replaced by a snapshot. Watchers that wait for later changes stay. On the loop only. */
    public void jump(long index) {
        if (index > ring.lastIndex()) {
            ring.jump(index);
            lastApplied = index;
            endAll(WatchCursor::hasMissedChanges, this::compacted);
            topics.jumped();
        }
    }

    /** Likewise, with the newest snapshot: if that is the restored one, it tells which entry has this index. */
    public void restored(long index, @Nullable SnapshotMeta newest) {
        boolean isLater = index > ring.lastIndex();
        jump(index);
        if (newest != null) {
            ring.beginsAfter(newest);
        }
        // A later snapshot is restored next.
        if (isLater && (newest == null || newest.index() <= index)) {
            hasAdvanced = true;
            findFirstChanges();
        }
    }

    private RaftException compacted() {
        long availableFrom = ring.availableFrom();
        return new RaftException.Compacted(
                self + " has the changes from index " + availableFrom
                        + " on only: read the state with ReadMode.local(token) and watch from token.index() + 1",
                availableFrom);
    }

    /** Ends all watches; on the loop only. */
    public void close(RaftException cause) {
        closed = cause;
        beforeFirst.clear();
        endAll(cursor -> true, () -> cause);
        topics.close(cause);
    }

    private void endAll(Predicate<WatchCursor<R>> which, Supplier<RaftException> cause) {
        cursors.removeIf(cursor -> {
            boolean isDue = which.test(cursor);
            if (isDue) {
                cursor.end(cause.get());
            }
            return isDue;
        });
    }

    /** The latest index whose changes had a topic; on the loop only. */
    public long lastWithTopic() {
        return lastWithTopic;
    }
}
