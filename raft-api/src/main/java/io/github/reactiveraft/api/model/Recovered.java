package io.github.reactiveraft.api.model;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of a storage when it was opened.
 *
 * @param incarnation identifies the data and this opening
 * @param hardState term, vote and known incarnations
 * @param snapshot the newest adopted snapshot, or null if there is none
 * @param base the entry before the first one in the log, {@link EntryId#NONE} if the log is complete; at most the
 *     snapshot's last
 * @param termRuns where terms start in the log after the base, ascending; empty for an empty log
 * @param lastIndex the last log index; the base's for an empty log
 * @param lastTimestamp the last entry's log time; that of the snapshot for an empty log, 0 without one
 * @param membership the initial membership
 * @param lastKnown if damage has destroyed entries that may have been acknowledged, the last entry that the log had, or
 *     a later one; otherwise {@link EntryId#NONE}
 * @param stranded those of the lost entries that can still be read after the damage, in the order of the files
 * @param memberships the memberships in the log entries after the snapshot, by index. If the storage does not track
 *     them, this is null, and the node reads the log to find them
 */
public record Recovered(
        Incarnation incarnation,
        HardState hardState,
        @Nullable SnapshotMeta snapshot,
        EntryId base,
        List<TermRun> termRuns,
        long lastIndex,
        long lastTimestamp,
        Membership membership,
        EntryId lastKnown,
        List<StrandedRun> stranded,
        @Nullable SortedMap<Long, Membership> memberships) {

    public Recovered {
        termRuns = List.copyOf(termRuns);
        stranded = List.copyOf(stranded);
        memberships = memberships == null ? null : Collections.unmodifiableSortedMap(new TreeMap<>(memberships));
    }

    /** Returns a copy with the given {@link #memberships}. */
    public Recovered withMemberships(SortedMap<Long, Membership> found) {
        return new Recovered(
                incarnation,
                hardState,
                snapshot,
                base,
                termRuns,
                lastIndex,
                lastTimestamp,
                membership,
                lastKnown,
                stranded,
                found);
    }

    /** Describes a storage that does not track the {@link #memberships} in its log. */
    public Recovered(
            Incarnation incarnation,
            HardState hardState,
            @Nullable SnapshotMeta snapshot,
            EntryId base,
            List<TermRun> termRuns,
            long lastIndex,
            long lastTimestamp,
            Membership membership,
            EntryId lastKnown,
            List<StrandedRun> stranded) {
        this(
                incarnation,
                hardState,
                snapshot,
                base,
                termRuns,
                lastIndex,
                lastTimestamp,
                membership,
                lastKnown,
                stranded,
                null);
    }

    /** Whether damage has destroyed log entries that the node may have acknowledged. */
    public boolean isDoubtful() {
        return !lastKnown.equals(EntryId.NONE);
    }

    /** Describes a storage that has no {@link #stranded} entries. */
    public Recovered(
            Incarnation incarnation,
            HardState hardState,
            @Nullable SnapshotMeta snapshot,
            EntryId base,
            List<TermRun> termRuns,
            long lastIndex,
            long lastTimestamp,
            Membership membership,
            EntryId lastKnown) {
        this(
                incarnation,
                hardState,
                snapshot,
                base,
                termRuns,
                lastIndex,
                lastTimestamp,
                membership,
                lastKnown,
                List.of());
    }

    /** Describes a storage whose log is undamaged. */
    public Recovered(
            Incarnation incarnation,
            HardState hardState,
            @Nullable SnapshotMeta snapshot,
            EntryId base,
            List<TermRun> termRuns,
            long lastIndex,
            long lastTimestamp,
            Membership membership) {
        this(incarnation, hardState, snapshot, base, termRuns, lastIndex, lastTimestamp, membership, EntryId.NONE);
    }

    /** Describes a storage without a snapshot, whose log is undamaged and begins with the first entry. */
    public Recovered(
            Incarnation incarnation,
            HardState hardState,
            List<TermRun> termRuns,
            long lastIndex,
            long lastTimestamp,
            Membership membership) {
        this(incarnation, hardState, null, EntryId.NONE, termRuns, lastIndex, lastTimestamp, membership);
    }
}
