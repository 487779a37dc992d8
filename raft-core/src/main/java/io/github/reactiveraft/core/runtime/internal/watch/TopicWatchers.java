package io.github.reactiveraft.core.runtime.internal.watch;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.session.TopicRange;
import io.github.reactiveraft.api.spi.TopicEvent;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import reactor.core.Disposable;
import reactor.core.publisher.FluxSink;
import reactor.core.scheduler.Scheduler;

/**
 * The watchers of topics. A change touches only those of its topic: when it is added, and when it is dropped (ADR
 * 0031). They are added and removed in tasks of their own. On the loop only, unless a method says so.
 */
final class TopicWatchers<R> {

    /** Bookmarks by time serve where few changes come: a member that restarts has none from before its snapshot. */
    static final long BOOKMARK_SECONDS = 5;

    /** Each remote watcher gets so many bookmarks while the ring is filled once. */
    private static final int BOOKMARKS_PER_RING = 4;

    /** Limits what bookmarks add to the cost of a change, however many watch. */
    private static final int MIN_BYTES_PER_BOOKMARK = 256;

    private final ChangeRing<R> ring;
    private final TopicIndex<R> index;
    private final Executor loop;
    private final Scheduler timers;
    private final Supplier<RaftException> compacted;
    private final Set<TopicCursor<R>> all = new LinkedHashSet<>();
    private final Map<String, CursorsOfTopic<R>> byTopic = new LinkedHashMap<>();
    /** The remote watchers with their timers; the first one gets the next bookmark. */
    private final Map<TopicCursor<R>, Disposable> remote = new LinkedHashMap<>();

    private long bytesSinceBookmark;
    private volatile int count;

    TopicWatchers(
            ChangeRing<R> ring,
            ChangeTopics<R> changeTopics,
            Executor loop,
            Scheduler timers,
            Supplier<RaftException> compacted) {
        this.ring = ring;
        this.index = new TopicIndex<>(changeTopics);
        this.loop = loop;
        this.timers = timers;
        this.compacted = compacted;
    }

    /** From any thread. */
    int count() {
        return count;
    }

    /** @param name of a topic, or of a {@link TopicRange} */
    void enter(String name, WatchPosition after, boolean withBookmarks, FluxSink<TopicEvent<R>> sink) {
        String topic = TopicRange.topicOf(name);
        int sliceCount = Tuning.of(timers).intOf(Limit.WATCH_SLICE_CHANGES);
        TopicCursor<R> cursor =
                new TopicCursor<>(topic, TopicRange.parse(name), after, ring, index, loop, sliceCount, sink);
        all.add(cursor);
        byTopic.computeIfAbsent(topic, first -> new CursorsOfTopic<>()).add(cursor);
        count = all.size();
        if (withBookmarks) {
            Runnable tick = () -> loop.execute(cursor::bookmark);
            remote.put(cursor, timers.schedulePeriodically(tick, BOOKMARK_SECONDS, BOOKMARK_SECONDS, TimeUnit.SECONDS));
            cursor.bookmark();
        }
        sink.onDispose(() -> loop.execute(() -> leave(topic, cursor)));
        sink.onRequest(more -> cursor.requested());
    }

    private void leave(String topic, TopicCursor<R> cursor) {
        if (Objects.requireNonNull(byTopic.get(topic)).remove(cursor)) {
            byTopic.remove(topic);
        }
        Disposable timer = remote.remove(cursor);
        if (timer != null) {
            timer.dispose();
        }
        all.remove(cursor);
        count = all.size();
    }

    /** Indexes changes that are about to enter the ring. */
    List<TopicIndex.Entry> index(List<Change<R>> changes) {
        return index.add(ring.endPlace(), changes);
    }

    /** The ring has taken these entries among changes of so many bytes, and may have dropped others. */
    void added(List<TopicIndex.Entry> entries, long bytes) {
        forgetDropped();
        for (int i = 0; i < entries.size(); i++) {
            TopicIndex.Entry entry = entries.get(i);
            forWatchersOf(entry, cursor -> cursor.added(entry));
        }
        if (!remote.isEmpty()) {
            bookmarkInTurn(bytes);
        }
    }

    private void forgetDropped() {
        long first = ring.firstPlace();
        for (TopicIndex.Entry gone = index.pollBefore(first); gone != null; gone = index.pollBefore(first)) {
            WatchPosition position = gone.position();
            forWatchersOf(gone, cursor -> {
                if (cursor.isBefore(position)) {
                    cursor.end(compacted.get());
                }
            });
        }
    }

    private void forWatchersOf(TopicIndex.Entry entry, Consumer<TopicCursor<R>> action) {
        CursorsOfTopic<R> ofTopic = byTopic.get(entry.topic());
        if (entry.failure() != null) {
            all.forEach(action);
        } else if (ofTopic != null) {
            ofTopic.forEachOf(entry, action);
        }
    }

    /** In turn, because bookmarks for thousands at once would hold up the loop. */
    private void bookmarkInTurn(long bytes) {
        long bytesEach = Math.max(MIN_BYTES_PER_BOOKMARK, ring.maxBytes() / BOOKMARKS_PER_RING / remote.size());
        bytesSinceBookmark += bytes;
        for (long due = Math.min(remote.size(), bytesSinceBookmark / bytesEach); due > 0; due--) {
            TopicCursor<R> first = remote.keySet().iterator().next();
            remote.put(first, remote.remove(first));
            first.bookmark();
        }
        bytesSinceBookmark %= bytesEach;
    }

    /** Whether the ring has changes up to this index that a watcher has yet to get. */
    boolean awaitUpTo(long upTo) {
        return all.stream().anyMatch(cursor -> cursor.awaitsUpTo(upTo));
    }

    /** Tells all remote watchers how far they have got, so that they can continue elsewhere without those changes. */
    void bookmarkAll() {
        remote.keySet().forEach(TopicCursor::bookmark);
    }

    /** The ring has jumped over changes, whose topics nobody knows here. */
    void jumped() {
        forgetDropped();
        for (TopicCursor<R> cursor : all) {
            if (cursor.nextIndex() < ring.availableFrom()) {
                cursor.end(compacted.get());
            }
        }
    }

    void close(RaftException cause) {
        all.forEach(cursor -> cursor.end(cause));
    }
}
