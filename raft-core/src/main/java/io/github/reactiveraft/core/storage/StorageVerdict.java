package io.github.reactiveraft.core.storage;

/** The verdict on a directory or on one problem in it. Ordered from best to worst. */
public enum StorageVerdict {
    /**
     * A node can start with everything that was written. There may still be findings, if nothing that counts is lost:
     * one copy of term and vote; a snapshot that another one and the log replace; damage in a part of the log that
     * later entries or a snapshot make obsolete; obsolete files; a snapshot whose part of the log was not removed yet.
     * The next start cleans all this up, except for damage in the log, which stays until its segment is removed.
     */
    CLEAN,
    /**
     * The last write looks torn, as by a power cut, and nothing shows that it was synced. The next start removes it.
     * After a crash, damage to only the writes of about the last second can look the same.
     */
    TORN_TAIL,
    /**
     * Entries that may have been acknowledged are damaged or missing. A node starts with the log before the damage.
     * Until other members have sent it the missing entries, it does not start an election, and votes for no candidate
     * that lacks them.
     */
    DOUBTFUL,
    /**
     * Damage that no other member can repair, because the group has only one; a host's journal that the log needs, but
     * that is missing; or damage within the newest snapshot. A node refuses to start; or it stops when it restores the
     * state, and puts that snapshot aside, so that its next start does without it.
     */
    CORRUPT,
    /**
     * The identity, or term and vote, are lost, or the format version is another one. A directory is also unusable if
     * it is marked as outdated or as diverged, or if the file of a pending forced recovery is damaged.
     */
    UNUSABLE;

    /** Whether a node can start with everything that it ever acknowledged. */
    public boolean isSound() {
        return this == CLEAN || this == TORN_TAIL;
    }

    public StorageVerdict worse(StorageVerdict other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
