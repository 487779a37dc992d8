package io.github.reactiveraft.core.runtime.internal.watch;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.FluxSink;

/** One watcher's place in the ring; takes no more memory if it is slow. On the loop only, unless a method says so. */
final class WatchCursor<R> {

    private final ChangeRing<R> ring;
    private final Executor loop;
    private final int sliceCount;
    private final FluxSink<Change<R>> sink;
    /** Whether a task that emits changes is queued on the loop. */
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    /** The index of the latest change that was emitted; before the first one, the requested index. */
    private long from;

    private long place;

    /** @param from an index that is available or yet to come */
    WatchCursor(ChangeRing<R> ring, Executor loop, FluxSink<Change<R>> sink, long from, int sliceCount) {
        this.sliceCount = sliceCount;
        this.ring = ring;
        this.loop = loop;
        this.sink = sink;
        this.from = from;
        this.place = ring.placeOf(from);
    }

    /** The watcher wants more; from any thread. */
    void requested() {
        if (isScheduled.compareAndSet(false, true)) {
            loop.execute(() -> {
                isScheduled.set(false);
                emit();
            });
        }
    }

    /** Skips the first changes, which the watcher has already seen. */
    void skip(int count) {
        place += count;
    }

    /** Moves a cursor that has emitted nothing to an index that is available or yet to come. */
    void beginAt(long index) {
        from = index;
        place = ring.placeOf(index);
        emit();
    }

    /** New changes are there. A cursor that is further behind is scheduled already, if its watcher wants more. */
    void added(long firstNew) {
        if (Math.max(place, ring.firstPlace()) >= firstNew) {
            emit();
        }
    }

    private void emit() {
        for (int count = 0; sink.requestedFromDownstream() > 0 && !sink.isCancelled() && moveToNext(); count++) {
            if (count == sliceCount) {
                requested();
                return;
            }
            Change<R> change = ring.at(place++);
            from = change.index();
            sink.next(change);
        }
    }

    /** Skips changes before {@code from}, dropped or not; false if there is no later one yet. */
    private boolean moveToNext() {
        place = Math.max(place, ring.firstPlace());
        while (place < ring.endPlace() && ring.at(place).index() < from) {
            place++;
        }
        return place < ring.endPlace();
    }

    /** Whether the ring has changes up to this index that the watcher has yet to get. */
    boolean awaitsUpTo(long index) {
        return Math.max(place, ring.placeOf(from)) < ring.placeOf(index + 1);
    }

    /** Whether changes were dropped that the watcher should have got. */
    boolean hasMissedChanges() {
        return place < ring.firstPlace() && from < ring.availableFrom();
    }

    void end(RaftException cause) {
        if (!sink.isCancelled()) {
            sink.error(cause);
        }
    }
}
