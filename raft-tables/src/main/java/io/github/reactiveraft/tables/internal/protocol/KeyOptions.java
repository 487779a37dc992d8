package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.StoredAs;
import java.util.Optional;

/**
 * The optional fields of a {@link KeyedCommand}. A leader rejects those that it does not know.
 *
 * @param alias a second key under which the outcome is found and kept
 * @param sharedKey a key that other callers may send too. Those whose own key differs are refused
 * @param keepsOneKey whether the outcome is kept only under the shared key, or without one only under the key. It is
 *     still looked for under all of them
 * @param overtakes whether the key's event is {@link BuiltIn#DELIVERY_WINDOW} or more ahead of an unfinished one. Only
 *     a group whose leaders all read the {@link DeliveryWindow} takes that
 * @param late whether the command is no part of the delivery whose id it has, so that a key which is not found is new
 */
@StoredAs("raft-once")
public record KeyOptions(
        Optional<String> alias,
        Optional<String> sharedKey,
        @Default("false") boolean keepsOneKey,
        @Default("false") boolean overtakes,
        @Default("false") boolean late) {

    public static final KeyOptions NONE = new KeyOptions(Optional.empty(), Optional.empty(), false, false, false);

    public KeyOptions withAlias(String other) {
        return new KeyOptions(Optional.of(other), sharedKey, keepsOneKey, overtakes, late);
    }

    public KeyOptions withSharedKey(String other) {
        return new KeyOptions(alias, Optional.of(other), keepsOneKey, overtakes, late);
    }

    public KeyOptions keepingOneKey() {
        return new KeyOptions(alias, sharedKey, true, overtakes, late);
    }

    public KeyOptions overtaking() {
        return new KeyOptions(alias, sharedKey, keepsOneKey, true, late);
    }

    public KeyOptions asLate() {
        return new KeyOptions(alias, sharedKey, keepsOneKey, overtakes, true);
    }

    /** Whether a command was rejected because its options need another release of the leader, or a feature level. */
    public static boolean areTooNew(Throwable failure) {
        FailureReason reason = FailureReason.of(failure);
        return failure instanceof RaftException.Rejected
                && (reason == FailureReason.UNKNOWN_KEY_ALIAS
                        || reason == FailureReason.UNKNOWN_KEY_OPTION
                        || reason == FailureReason.FEATURE_LEVEL_TOO_LOW);
    }
}
