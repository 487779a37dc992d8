package io.github.reactiveraft.api.model;

/**
 * Tells a storage to make a completely written (staged) snapshot its current one, so that the log entries which it
 * covers can be deleted (§7).
 *
 * @param snapshot the completely staged snapshot
 * @param base the entry before the first one that stays in the log: the snapshot's last one, or an earlier one if
 *     entries are kept for slow followers
 * @param isReset whether to empty the log, because it does not contain the snapshot's last entry
 */
public record SnapshotAdoption(SnapshotMeta snapshot, EntryId base, boolean isReset) {

    /**
     * Checks that the log has no gap after the snapshot.
     *
     * @throws IllegalArgumentException if {@code base} would leave a gap between the snapshot's last entry and the log
     */
    public SnapshotAdoption {
        EntryId last = snapshot.lastIncluded();
        boolean isEarlier = base.index() < last.index() && base.term() <= last.term();
        if (!base.equals(last) && (isReset || !isEarlier)) {
            throw new IllegalArgumentException("A log behind " + base + " does not follow " + snapshot);
        }
    }
}
