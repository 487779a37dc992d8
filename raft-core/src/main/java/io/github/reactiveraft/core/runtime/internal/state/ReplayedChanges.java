package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/**
 * Keeps the changes of a replay from the watchers until its {@link ReplayCheck} has passed. If they outgrow the memory
 * for watches, it lets them go, because a watcher must be able to follow a long replay. On the loop only.
 */
public final class ReplayedChanges<R> {

    private final ReplayCheck check;
    private final Codec<R> results;
    private final long maxBytes;
    private final ObjLongConsumer<List<Change<R>>> watchers;

    /** The held changes by their index. Each counts with at least a few bytes, so the limit bounds their number too. */
    private final SortedMap<Long, List<Change<R>>> held = new TreeMap<>();

    private long byteCount;
    private long lastHeld;

    public ReplayedChanges(
            ReplayCheck check, Codec<R> results, long maxBytes, ObjLongConsumer<List<Change<R>>> watchers) {
        this.check = check;
        this.results = results;
        this.maxBytes = maxBytes;
        this.watchers = watchers;
    }

    /** An entry was applied, and emitted these changes or none. */
    public void applied(long index, List<Change<R>> changes) {
        if (check.isPending() && byteCount <= maxBytes) {
            lastHeld = index;
            if (!changes.isEmpty()) {
                held.put(index, changes);
                changes.forEach(change -> byteCount += Long.SIZE + sizeOf(change));
            }
            return;
        }
        release();
        watchers.accept(changes, index);
    }

    /** The check has passed between two entries. */
    public void confirmed() {
        if (lastHeld > 0) {
            held.putIfAbsent(lastHeld, List.of());
        }
        release();
    }

    private void release() {
        lastHeld = 0;
        if (!held.isEmpty()) {
            held.forEach((earlier, its) -> watchers.accept(its, earlier));
            held.clear();
        }
    }

    private int sizeOf(Change<R> change) {
        try {
            return results.encode(change.value()).length;
        } catch (Throwable unencodable) {
            return 0;
        }
    }

    /** Drops the held changes: a snapshot has replaced the state, so nothing will tell whether they were right. */
    public void restored() {
        held.clear();
    }
}
