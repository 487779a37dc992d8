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
 * @param lastKnown if the log has lost entries by damage that may have been acknowledged: the last entry that it had,
 *     or a later one; otherwise {@link EntryId#NONE}
 * @param stranded those of the lost entries that can still be read after the damage, in the order of the files
 * @param memberships those that entries of the log after the snapshot have brought, by index; null if the storage does
 *     not know: then the node reads the log for them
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

    /** The same content with these memberships in the log. */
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

    /** Without knowing whether the log changes the membership. */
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

    /** Whether the log has lost entries by damage that may have been acknowledged. */
    public boolean isDoubtful() {
        return !lastKnown.equals(EntryId.NONE);
    }

    /** Without readable entries after the damage. */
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

    /** Without damage. */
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

    /** Without a snapshot or damage: a log from the first entry on. */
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
