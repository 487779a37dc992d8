package io.github.reactiveraft.core.internal.files;

import io.github.reactiveraft.api.model.EntryId;

/**
 * The digest that a node's state machine had right after an entry, in this run or an earlier one.
 *
 * @param value of {@link io.github.reactiveraft.api.StateMachine#digest}
 * @param isUnchecked whether that state comes from a replay that nothing has checked
 * @param appliedLimit no run has applied an entry after this index; 0 if that is not known
 */
public record StoredDigest(EntryId entry, long value, boolean isUnchecked, long appliedLimit) {

    /** A digest without marks: it is not unchecked, and has no limit of applied entries. */
    public StoredDigest(EntryId entry, long value) {
        this(entry, value, false, 0);
    }

    public StoredDigest withMarks(boolean isUnchecked, long appliedLimit) {
        return new StoredDigest(entry, value, isUnchecked, appliedLimit);
    }
}
