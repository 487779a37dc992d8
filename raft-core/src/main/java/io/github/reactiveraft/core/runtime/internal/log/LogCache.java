package io.github.reactiveraft.core.runtime.internal.log;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.core.protocol.Effect.Persist;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.Throttle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import reactor.core.publisher.Mono;

/**
 * The log as replication and apply read it: the newest entries from memory, others from disk. Memory holds everything
 * that is not on disk yet, and of the rest what is still needed, as far as the limit allows. On the loop only.
 */
public final class LogCache {

    /** A joined batch takes at most this part of the limit, because batches are dropped as a whole. */
    private static final int JOINED_PART = 4;

    private final GroupContext group;
    private final int recentBytes;
    private final GroupStorage storage;
    private final int maxBytes;
    private final NavigableMap<Long, EntryBatch> batches = new TreeMap<>();
    private long byteCount;
    private long appliedCount;
    private volatile long appliedBytes;

    public LogCache(GroupContext group, GroupStorage storage, int maxBytes) {
        this.group = group;
        this.recentBytes = group.tuning().intOf(Limit.RECENT_LOG_BYTES);
        this.storage = storage;
        this.maxBytes = maxBytes;
    }

    /** Applies a write that is not on disk yet. */
    public void follow(Persist write) {
        SnapshotAdoption adoption = write.adoption();
        if (adoption != null && adoption.isReset()) {
            truncateFrom(1);
        }
        if (write.truncateFrom() > 0) {
            truncateFrom(write.truncateFrom());
        }
        append(write.entries());
    }

    public void append(EntryBatch batch) {
        if (!batch.isEmpty()) {
            batches.put(batch.firstIndex(), batch);
            byteCount += batch.byteCount();
        }
    }

    /** Removes this index and everything after it. */
    public void truncateFrom(long index) {
        while (!batches.isEmpty() && batches.lastEntry().getValue().lastIndex() >= index) {
            EntryBatch last = batches.pollLastEntry().getValue();
            byteCount -= last.byteCount();
            append(last.upTo(index - 1));
        }
    }

    /** Drops the oldest entries until the limit holds, but none that is not on disk yet. */
    public void trim(long durableIndex) {
        dropOldest(Math.min(maxBytes, group.host().bufferBytes()), durableIndex);
    }

    /**
     * Drops most entries up to an index that is applied here, and that all peers have if this node leads. Each garbage
     * collection would copy them, and take longer for it.
     */
    public void release(long unneededIndex) {
        dropOldest(recentBytes, unneededIndex);
    }

    /** Drops all entries that are on disk. */
    public void releaseAll(long durableIndex) {
        dropOldest(0, durableIndex);
    }

    /** The most bytes that may be read for one peer, or be on their way to it. */
    public int windowBytes(RaftLimits limits) {
        return Math.min(limits.windowBytes(), group.host().bufferBytes());
    }

    private void dropOldest(long keptBytes, long upToIndex) {
        while (byteCount > keptBytes && batches.firstEntry().getValue().lastIndex() <= upToIndex) {
            byteCount -= batches.pollFirstEntry().getValue().byteCount();
        }
    }

    /** The state machine has applied so many entries, of this size together. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the loop writes.
    public void applied(int count, long bytes) {
        appliedCount += count;
        appliedBytes += bytes;
    }

    /** The size of all entries that this node has applied. */
    public long appliedBytes() {
        return appliedBytes;
    }

    /** A new throttle for work that competes with this log; it may be used on either thread. */
    public Throttle throttle() {
        return new Throttle(group, storage, () -> appliedBytes);
    }

    /** A new throttle for a peer that catches up with this log. */
    public CatchUpThrottle catchUpThrottle() {
        return new CatchUpThrottle(group, storage, () -> appliedCount, () -> appliedBytes);
    }

    /** Whether an index is in memory; others must be read {@link #fromDisk}. */
    public boolean hasInMemory(long index) {
        return !batches.isEmpty()
                && index >= batches.firstKey()
                && index <= batches.lastEntry().getValue().lastIndex();
    }

    /** Entries from an index that {@link #hasInMemory}, up to the end of its batch; copies nothing. */
    public EntryBatch partFromMemory(long index) {
        return batches.floorEntry(index).getValue().from(index);
    }

    /**
     * Entries from an index that {@link #hasInMemory}: at least one, and no more than the limits allow. Keeps the
     * joined batch, as other peers are likely to need the same entries.
     */
    public EntryBatch fromMemory(long index, int maxEntries, int maxEntryBytes) {
        List<EntryBatch> found = new ArrayList<>();
        int entries = 0;
        int bytes = 0;
        Map.Entry<Long, EntryBatch> next = batches.floorEntry(index);
        while (next != null && entries < maxEntries && (bytes < maxEntryBytes || found.isEmpty())) {
            EntryBatch part = next.getValue().from(index);
            found.add(part);
            entries += part.count();
            bytes += part.byteCount();
            next = batches.higherEntry(next.getKey());
        }
        EntryBatch whole = EntryBatch.join(found);
        if (found.size() > 1 && whole.byteCount() <= maxBytes / JOINED_PART) {
            keepJoined(whole);
        }
        return whole.limit(maxEntries, maxEntryBytes);
    }

    private void keepJoined(EntryBatch whole) {
        Map.Entry<Long, EntryBatch> first = batches.floorEntry(whole.firstIndex());
        batches.subMap(first.getKey(), true, whole.lastIndex(), true).clear();
        EntryBatch before = first.getValue().upTo(whole.firstIndex() - 1);
        if (!before.isEmpty()) {
            batches.put(before.firstIndex(), before);
        }
        batches.put(whole.firstIndex(), whole);
    }

    /** At least one entry from a durable index on; answers on the loop, fails if the disk does. */
    public Mono<EntryBatch> fromDisk(long index, int maxDiskBytes) {
        return storage.onIo(() -> storage.log().read(index, maxDiskBytes)).publishOn(group.loop());
    }
}
