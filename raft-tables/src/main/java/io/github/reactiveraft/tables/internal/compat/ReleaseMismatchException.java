package io.github.reactiveraft.tables.internal.compat;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import org.jspecify.annotations.Nullable;

/**
 * Stops a member whose handler does what the schema in force does not allow. A member with the former release has
 * certainly done something else, so neither a commit nor a rollback would keep the replicas equal.
 */
final class ReleaseMismatchException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    private ReleaseMismatchException(String handler, RuntimeException cause) {
        super(
                "This release cannot execute the " + handler + " as the former release does: " + cause.getMessage()
                        + ". Run the former release again. Then make this change only if isEnabled() is true for a feature; or, if the command fails in the former release, take a snapshot before you upgrade",
                cause);
    }

    /**
     * @param noticed what the transaction has noticed
     * @param thrown what has ended it
     */
    static void throwIfAny(String handler, @Nullable RuntimeException noticed, @Nullable RuntimeException thrown) {
        if (noticed != null) {
            throw new ReleaseMismatchException(handler, noticed);
        }
        if (thrown instanceof InvalidValueException invalid
                && invalid.kind() == InvalidValueException.Kind.NOT_IN_FORCE) {
            throw new ReleaseMismatchException(handler, invalid);
        }
    }
}
