package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;

/** A leader of release 0.3 has no idempotency keys, nor has one that can still be rolled back to that release. */
final class LegacyLeader {

    private LegacyLeader() {}

    /** Whether such a leader has rejected a command because it came with a key. */
    static boolean hasRejectedKey(Throwable failure) {
        return failure instanceof RaftException.Rejected
                && (FailureReason.UNKNOWN_BUILT_IN.isReasonOf(failure)
                        || FailureReason.FEATURE_LEVEL_TOO_LOW.isReasonOf(failure));
    }

    /** A leader of release 0.4 does not know aliases. */
    static boolean hasRejectedAlias(Throwable failure) {
        return failure instanceof RaftException.Rejected && FailureReason.UNKNOWN_KEY_ALIAS.isReasonOf(failure);
    }
}
