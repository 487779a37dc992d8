package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftException;
import java.util.regex.Pattern;

/** A leader of release 0.3 has no idempotency keys, nor has one that can still be rolled back to that release. */
final class LegacyLeader {

    private static final Pattern NO_KEYS = Pattern.compile("has no command 'raft-once'|has no idempotency keys");

    private LegacyLeader() {}

    /** Whether such a leader has rejected a command because it came with a key. */
    static boolean hasRejectedKey(Throwable failure) {
        return failure instanceof RaftException.Rejected
                && NO_KEYS.matcher(String.valueOf(failure.getMessage())).find();
    }

    /**
     * Release 0.4 makes the keys of a guest from its cookies too, so those keys are sent as aliases. Its leader does
     * not know aliases.
     */
    static boolean hasRejectedAlias(Throwable failure) {
        return failure instanceof RaftException.Rejected
                && String.valueOf(failure.getMessage()).contains("takes the fields 'key' and 'command', and no others");
    }
}
