package io.github.reactiveraft.core.runtime.internal.watch;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.session.TopicRange;
import io.github.reactiveraft.api.spi.TopicEvent;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.FluxSink;

/**
 * One watcher's position among the changes of its topic. It need not move while other topics change, so it may lie far
 * before the ring. On the loop only, unless a method says so.
 */
final class TopicCursor<R> {

    private final String topic;
    private final @Nullable TopicRange range;
    private final ChangeRing<R> ring;
    private final TopicIndex<R> index;
    private final Executor loop;
    private final int sliceCount;
    private final FluxSink<TopicEvent<R>> sink;
    /** Whether a task that emits changes is queued on the loop. */
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    /** Of the latest event; before the first one, the requested position. */
    private WatchPosition last;
    /** Where the search for the next change begins. */
    private long place;

    /** Whether the ring has no later change for this watcher, so that it need not search. */
    private boolean isAtEnd;

    private boolean isBetweenSlices;
    private boolean isBookmarkDue;
    private boolean hasEmitted;
    private boolean isEnded;

    /** @param after all later changes are in the ring or yet to come */
    TopicCursor(
            String topic,
            @Nullable TopicRange range,
            WatchPosition after,
            ChangeRing<R> ring,
            TopicIndex<R> index,
            Executor loop,
            int sliceCount,
            FluxSink<TopicEvent<R>> sink) {
        this.sliceCount = sliceCount;
        this.topic = topic;
        this.range = range;
        this.ring = ring;
        this.index = index;
        this.loop = loop;
        this.sink = sink;
        this.last = after;
        this.place = ring.placeOf(after.nextIndex());
    }

    @Nullable
    TopicRange range() {
        return range;
    }

    boolean wants(TopicIndex.Entry entry) {
        return range == null || entry.key() == null || range.contains(entry.key());
    }

    /** The ring has got a change that this watcher wants. */
    void added(TopicIndex.Entry entry) {
        if (isAtEnd) {
            isAtEnd = false;
            place = Math.max(place, entry.place());
        }
        emit();
    }

    /** The watcher wants more; from any thread. */
    void requested() {
        if (isScheduled.compareAndSet(false, true)) {
            loop.execute(() -> {
                isScheduled.set(false);
                isBetweenSlices = false;
                emit();
            });
        }
    }

    /** Sends a bookmark, once the watcher has all its changes and wants more. */
    void bookmark() {
        isBookmarkDue = true;
        emit();
    }

    /** Emits what is there and was requested, one slice at most. */
    void emit() {
        for (int count = 0; !isBetweenSlices && isOpen() && sink.requestedFromDownstream() > 0; count++) {
            TopicIndex.Entry next = next();
            if (next == null) {
                emitBookmark();
                return;
            } else if (next.failure() != null) {
                end(new RaftException.Rejected(
                        "The change at index " + next.position().index() + " may belong to any topic: correct topicOf,"
                                + " or read the state and watch behind it. topicOf failed with " + next.failure(),
                        null));
            } else if (count == sliceCount) {
                isBetweenSlices = true;
                requested();
            } else {
                place = next.place() + 1;
                send(TopicEvent.of(marked(ring.at(next.place()))));
            }
        }
    }

    private TopicIndex.@Nullable Entry next() {
        TopicIndex.Entry next = isAtEnd ? null : index.next(topic, place);
        while (next != null && !(isBefore(next.position()) && wants(next))) {
            place = next.place() + 1;
            next = index.next(topic, place);
        }
        isAtEnd = next == null;
        return next;
    }

    /** Whether the ring has changes up to this index that the watcher has yet to get. */
    boolean awaitsUpTo(long upTo) {
        TopicIndex.Entry next = isOpen() ? next() : null;
        return next != null && next.position().index() <= upTo;
    }

    /** The watcher of a range learns which of its changes is the last one of an entry. */
    private Change<R> marked(Change<R> change) {
        TopicIndex.Entry following = range == null ? null : next();
        if (range == null || (following != null && following.position().index() == change.index())) {
            return change;
        }
        WatchPosition at = change.position();
        return new Change<>(
                change.index(),
                change.value(),
                new WatchPosition(at.index(), at.total(), at.total(), at.term(), at.timestamp()));
    }

    private void emitBookmark() {
        if (!isBookmarkDue) {
            return;
        }
        isBookmarkDue = false;
        WatchPosition newest = ring.firstPlace() < ring.endPlace()
                ? ring.at(ring.endPlace() - 1).position()
                : last;
        if (isBefore(newest)) {
            send(TopicEvent.bookmark(newest));
        } else if (!hasEmitted) {
            // Renews the client's timeout, which the fail-overs of a quiet watch would use up otherwise.
            send(TopicEvent.bookmark(last));
        }
    }

    private void send(TopicEvent<R> event) {
        last = event.position();
        hasEmitted = true;
        sink.next(event);
    }

    /** Whether the watcher has yet to pass the change with this position. */
    boolean isBefore(WatchPosition change) {
        return change.index() == last.index()
                ? !last.isWhole() && last.count() < change.count()
                : last.index() < change.index();
    }

    /** The lowest index that may have changes for the watcher. */
    long nextIndex() {
        return last.nextIndex();
    }

    private boolean isOpen() {
        return !isEnded && !sink.isCancelled();
    }

    void end(RaftException cause) {
        if (isOpen()) {
            isEnded = true;
            sink.error(cause);
        }
    }
}
