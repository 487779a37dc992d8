package io.github.reactiveraft.core.internal.files;

import io.github.reactiveraft.api.model.EntryId;

/**
 * The digest that a node's state machine had right after an entry, in this run or an earlier one.
 *
 * @param value of {@link io.github.reactiveraft.api.StateMachine#digest}
 */
public record StoredDigest(EntryId entry, long value) {}
