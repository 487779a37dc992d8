package io.github.reactiveraft.core.runtime;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import java.util.List;

/**
 * Observes the steps of a node, for the simulator's safety checks. Its methods are called in order on the node's event
 * loop, and must not block. An exception stops the node. The types of {@code core.protocol} are not API; a module needs
 * {@code --add-exports} to use them.
 */
@SuppressWarnings("exports")
public interface StepObserver {

    /** Observes nothing. */
    StepObserver NONE = new StepObserver() {};

    /** The core took a step; its effects are about to be carried out. */
    default void onStep(Event event, List<Effect> effects, RaftView view) {}

    /** A reply is about to leave: what it confirms must be on disk. */
    default void onReply(Effect.Reply reply) {}

    /** These committed entries were applied, in order. */
    default void onApplied(EntryBatch entries) {}

    /** The state was replaced by a snapshot, which must be later than everything applied before. */
    default void onRestored(SnapshotMeta snapshot) {}
}
