package io.github.reactiveraft.api.model;

import java.util.Objects;

/**
 * Describes a snapshot: the state after an entry, which replaces all entries up to it (§7).
 *
 * @param lastIncluded that entry: lastIncludedTerm and lastIncludedIndex
 * @param timestamp the log time of that entry, in milliseconds since the epoch, 0 or later
 * @param membership the members as of that entry
 */
public record SnapshotMeta(EntryId lastIncluded, long timestamp, Membership membership) {

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if there is no entry or the time is negative
     */
    public SnapshotMeta {
        Objects.requireNonNull(membership, "membership");
        if (lastIncluded.equals(EntryId.NONE) || timestamp < 0) {
            throw new IllegalArgumentException("No snapshot can end with " + lastIncluded + " at " + timestamp);
        }
    }

    /** The index of the last included entry. */
    public long index() {
        return lastIncluded.index();
    }
}
