package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps the state of a shard as it is while a backup captures all shards. A hold is a lease in the state, so it
 * outlasts a change of the leader, and ends by itself.
 */
record Holds(Draft draft) {

    /** When the hold ends by itself; empty if there is none. */
    static Optional<Instant> endOf(ServiceState state) {
        return state.data(OwnTables.LEASES.name()).size() == 0
                ? Optional.empty()
                : new StateView(state, true)
                        .expiry(OwnTables.LEASES, lease(state))
                        // The time is checked here, because a paused service still shows rows whose time is over.
                        .filter(end -> end.toEpochMilli() > state.position().time());
    }

    boolean isHeld() {
        return endOf(draft.state).isPresent();
    }

    /** No consumer has such a name. A restored cluster has another id, and so is not held. */
    private static String lease(ServiceState state) {
        return "hold of " + state.position().history();
    }

    JsonMessage hold() {
        if (draft.state.isMigrating()) {
            return Outcomes.BUSY;
        }
        draft.put(OwnTables.LEASES, lease(draft.state), draft.index(), draft.time() + BuiltIn.HOLD.toMillis());
        return ownIndex();
    }

    JsonMessage release(long hold) {
        if (!isHeld() || !draft.get(OwnTables.LEASES, lease(draft.state)).equals(Optional.of(hold))) {
            return HandlerRunner.NO_RESULT;
        }
        draft.remove(OwnTables.LEASES, lease(draft.state));
        return ownIndex();
    }

    private JsonMessage ownIndex() {
        return Outcomes.result(Json.utf8(String.valueOf(draft.index())));
    }
}
