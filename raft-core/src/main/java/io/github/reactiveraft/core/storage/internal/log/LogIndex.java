package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.TermRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Knows the log's entries, terms, positions and memberships. Takes a few bytes of memory for every few KiB of log. */
public final class LogIndex {

    private final List<FrameRun> extents = new ArrayList<>();
    private final List<TermRun> termRuns = new ArrayList<>();
    private final NavigableMap<Long, Membership> memberships = new TreeMap<>();
    private long baseIndex;
    private long baseTerm;
    private long lastIndex;
    private boolean needsExtent = true;

    public long lastIndex() {
        return lastIndex;
    }

    /** The last entry; the base if the log is empty. */
    public EntryId lastEntry() {
        return new EntryId(lastTerm(), lastIndex);
    }

    /** The term of the last entry; that of the base if the log is empty. */
    public long lastTerm() {
        return termRuns.isEmpty() ? baseTerm : termRuns.get(termRuns.size() - 1).term();
    }

    public List<TermRun> termRuns() {
        return List.copyOf(termRuns);
    }

    /** The memberships that entries of the log have brought, by index. */
    public NavigableMap<Long, Membership> memberships() {
        return Collections.unmodifiableNavigableMap(memberships);
    }

    /** The entry before the first one, {@link EntryId#NONE} if the log starts at 1. */
    public EntryId base() {
        return baseIndex == 0 ? EntryId.NONE : new EntryId(baseTerm, baseIndex);
    }

    /** 0 if the log starts at 1. */
    public long baseIndex() {
        return baseIndex;
    }

    /** 0 if the log starts at 1. */
    public long baseTerm() {
        return baseTerm;
    }

    /** Whether an entry is the base or in the log. */
    public boolean contains(EntryId id) {
        return id.index() >= baseIndex && id.index() <= lastIndex && termAt(id.index()) == id.term();
    }

    /** The last entry of the log, or that of this snapshot if the log lacks it, and so is replaced by it. */
    public EntryId lastEntryWith(EntryId snapshot) {
        return contains(snapshot) ? lastEntry() : snapshot;
    }

    /** Replaces the log by an empty one that starts behind this entry. */
    public void startBehind(long index, long term) {
        extents.clear();
        termRuns.clear();
        memberships.clear();
        baseIndex = index;
        baseTerm = term;
        lastIndex = index;
        needsExtent = true;
    }

    /** Removes the entries in segments before this one. */
    public void forgetBefore(Segment first) {
        int gone = 0;
        while (gone < extents.size()
                && extents.get(gone).segment().header().number()
                        < first.header().number()) {
            gone++;
        }
        extents.subList(0, gone).clear();
        needsExtent = needsExtent || extents.isEmpty();
        moveBase(extents.isEmpty() ? lastIndex : extents.get(0).firstIndex() - 1);
    }

    /** Adds entries in a frame at this position. */
    public void append(Segment segment, long position, EntryBatch entries) {
        if (needsExtent || extents.get(extents.size() - 1).segment() != segment) {
            extents.add(new FrameRun(segment, entries.firstIndex()));
            needsExtent = false;
        }
        extents.get(extents.size() - 1).add(entries.firstIndex(), position, entries.lastIndex());
        lastIndex = entries.lastIndex();
        memberships.putAll(entries.memberships());
        if (termRuns.isEmpty() || entries.lastTerm() != lastTerm()) {
            for (TermRun run : entries.termRuns()) {
                if (termRuns.isEmpty() || run.term() != lastTerm()) {
                    termRuns.add(run);
                }
            }
        }
    }

    /**
     * Removes this index and everything after it.
     *
     * @param termBefore the term of the entry before the index, which becomes the base if it lies in a deleted segment
     */
    public void truncateFrom(long index, long termBefore) {
        termRuns.removeIf(run -> run.firstIndex() >= index);
        memberships.tailMap(index, true).clear();
        while (!extents.isEmpty() && extents.get(extents.size() - 1).firstIndex() >= index) {
            extents.remove(extents.size() - 1);
        }
        if (!extents.isEmpty()) {
            extents.get(extents.size() - 1).truncateFrom(index);
        }
        lastIndex = index - 1;
        needsExtent = true;
        if (lastIndex < baseIndex) {
            startBehind(lastIndex, termBefore);
        }
    }

    /** An independent index of the entries after this one, which must be in the log. */
    public LogIndex copyAfter(long index) {
        LogIndex copy = new LogIndex();
        copy.startBehind(baseIndex, baseTerm);
        extents.stream()
                .filter(extent -> extent.lastIndex() > index)
                .forEach(extent -> copy.extents.add(extent.copy()));
        copy.termRuns.addAll(termRuns);
        copy.memberships.putAll(memberships);
        copy.lastIndex = lastIndex;
        copy.moveBase(index);
        return copy;
    }

    public List<FrameRun> extents() {
        return List.copyOf(extents);
    }

    FrameRun extentOf(long index) {
        int low = 0;
        int high = extents.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (extents.get(middle).firstIndex() <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return extents.get(low);
    }

    private void moveBase(long index) {
        if (index <= baseIndex) {
            return;
        }
        baseTerm = termAt(index);
        baseIndex = index;
        memberships.headMap(index, true).clear();
        if (index == lastIndex) {
            termRuns.clear();
            return;
        }
        TermRun first = new TermRun(index + 1, termAt(index + 1));
        termRuns.removeIf(run -> run.firstIndex() <= index + 1);
        termRuns.add(0, first);
    }

    /** The term of an entry of the log, or of its base. */
    long termAt(long index) {
        long term = baseTerm;
        for (int at = termRuns.size() - 1; at >= 0; at--) {
            if (termRuns.get(at).firstIndex() <= index) {
                return termRuns.get(at).term();
            }
        }
        return term;
    }
}
