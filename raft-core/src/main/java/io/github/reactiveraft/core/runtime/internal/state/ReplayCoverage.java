package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.core.internal.files.StoredDigest;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node may be one of the {@link Witnesses}. It may not if it has replayed a command that an earlier
 * run may have applied, and that no digest covers: this release may have treated it differently. It uses no clock and
 * no I/O. Each field has one thread that writes it, and any thread may ask.
 */
final class ReplayCoverage {

    private final long digestIndex;

    /** No earlier run has applied an entry after this one. */
    private final long formerLimit;

    private volatile long appliedIndex;
    private volatile long uncheckedIndex;
    private volatile long agreedIndex;

    /** @param lastIndex of the log at the start */
    ReplayCoverage(@Nullable StoredDigest stored, long lastIndex) {
        digestIndex = stored == null ? 0 : stored.entry().index();
        formerLimit = stored == null || stored.appliedLimit() == 0 ? lastIndex : stored.appliedLimit();
        uncheckedIndex = stored != null && stored.isUnchecked() ? digestIndex : 0;
    }

    /** Notes an applied entry; on the state machine's thread. */
    void onApplied(long index, boolean isExecuted) {
        appliedIndex = index;
        if (isExecuted && index > digestIndex && index <= formerLimit) {
            uncheckedIndex = index;
        }
    }

    /** A majority of witnesses has the present state; while no entry is being applied. */
    void onConfirmed() {
        uncheckedIndex = 0;
    }

    /** All members had the same state after this index; on the loop. */
    void onAgreed(long index) {
        agreedIndex = Math.max(agreedIndex, index);
    }

    boolean isUnchecked() {
        return uncheckedIndex > agreedIndex;
    }

    /**
     * The {@link StoredDigest#appliedLimit} at the end of this run. It is 0 if the end of the log says as much, so that
     * an idle node has nothing to write.
     *
     * @param isStateUsed false if the check of the replay has not passed, so that nobody has seen what was applied
     */
    long limitAtEnd(boolean isStateUsed, long lastIndex) {
        long limit = isStateUsed ? Math.max(formerLimit, appliedIndex) : formerLimit;
        return limit < lastIndex ? limit : 0;
    }
}
