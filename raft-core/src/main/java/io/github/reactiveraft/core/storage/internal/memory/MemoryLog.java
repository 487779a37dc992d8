package io.github.reactiveraft.core.storage.internal.memory;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.TermRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A log in memory. */
public final class MemoryLog {

    /** Batches by first index, without gaps. */
    private final TreeMap<Long, EntryBatch> batches = new TreeMap<>();

    private EntryId base = EntryId.NONE;

    /** The entry before the first one. */
    public EntryId base() {
        return base;
    }

    /** The last entry; the base if the log is empty. */
    public EntryId lastId() {
        return batches.isEmpty() ? base : batches.lastEntry().getValue().lastId();
    }

    public long lastIndex() {
        return lastId().index();
    }

    /** The timestamp of the last entry. */
    public long lastTimestamp(long ifEmpty) {
        return batches.isEmpty() ? ifEmpty : batches.lastEntry().getValue().timestamp(lastIndex());
    }

    public List<TermRun> termRuns() {
        List<TermRun> runs = new ArrayList<>();
        for (EntryBatch batch : batches.values()) {
            for (TermRun run : batch.termRuns()) {
                if (runs.isEmpty() || runs.get(runs.size() - 1).term() != run.term()) {
                    runs.add(run);
                }
            }
        }
        return runs;
    }

    /** The memberships that entries after this index have brought, by index. */
    public SortedMap<Long, Membership> memberships(long after) {
        TreeMap<Long, Membership> found = new TreeMap<>();
        batches.values().forEach(batch -> found.putAll(batch.memberships()));
        return found.tailMap(after, false);
    }

    /** Whether an entry is the base or in the log. */
    boolean contains(EntryId id) {
        if (id.index() <= base.index()) {
            return id.equals(base);
        }
        Map.Entry<Long, EntryBatch> batch = batches.floorEntry(id.index());
        return batch != null
                && batch.getValue().lastIndex() >= id.index()
                && batch.getValue().term(id.index()) == id.term();
    }

    public EntryBatch read(long fromIndex, int maxBytes) {
        Map.Entry<Long, EntryBatch> first = batches.floorEntry(fromIndex);
        if (first == null || first.getValue().lastIndex() < fromIndex) {
            throw new IllegalArgumentException(
                    "No entry " + fromIndex + " in a log from " + base + " to " + lastIndex());
        }
        List<EntryBatch> parts = new ArrayList<>();
        int left = maxBytes;
        for (EntryBatch batch : batches.tailMap(first.getKey()).values()) {
            EntryBatch live = batch.from(fromIndex);
            if (!parts.isEmpty() && live.byteCount() > left) {
                break;
            }
            EntryBatch part = live.limit(Integer.MAX_VALUE, left);
            parts.add(part);
            left = Math.max(0, left - part.byteCount());
            if (part.count() < live.count()) {
                break;
            }
        }
        return EntryBatch.join(parts);
    }

    public void append(EntryBatch entries) {
        if (!entries.isEmpty()) {
            batches.put(entries.firstIndex(), entries);
        }
    }

    /** Removes this index and everything after it. */
    public void truncateFrom(long index) {
        batches.tailMap(index).clear();
        Map.Entry<Long, EntryBatch> last = batches.lastEntry();
        if (last != null) {
            batches.put(last.getKey(), last.getValue().upTo(index - 1));
        }
    }

    /** Removes this entry and everything before it. */
    void forgetUpTo(EntryId id) {
        if (id.index() <= base.index()) {
            return;
        }
        Map.Entry<Long, EntryBatch> split = batches.floorEntry(id.index());
        EntryBatch rest = split == null ? EntryBatch.empty() : split.getValue().from(id.index() + 1);
        batches.headMap(id.index(), true).clear();
        append(rest);
        base = id;
    }

    /** Replaces the log by an empty one that starts behind this entry. */
    void startBehind(EntryId id) {
        batches.clear();
        base = id;
    }
}
