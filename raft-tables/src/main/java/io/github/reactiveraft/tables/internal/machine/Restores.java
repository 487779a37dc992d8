package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.StoredRow;

/**
 * Keeps the workers of consumers from carrying the former cluster's history into a restored one. Until it notices that
 * its lease is gone, such a worker delivers events that the backup lacks, and acknowledges effects that the restore has
 * undone. So its lease ends at once, and the keys of deliveries wait for as long as a lease lasts.
 */
final class Restores {

    /** No consumer has such a name. */
    private static final String FORMER_WORKERS = "workers before the restore";

    private Restores() {}

    /** Whether the state is still that of the cluster from which this one was restored or recovered. */
    static boolean isOfFormerCluster(ServiceState state, String history) {
        String former = state.position().history();
        return !former.isEmpty() && !history.isEmpty() && !former.equals(history);
    }

    /** Takes the place of the first writes, because the leader has computed those without knowing of the restore. */
    static JsonMessage begin(ServiceState state, String history, long timestamp) {
        long time = Math.max(state.position().time(), timestamp);
        state.moveTo(new ServiceState.Position(history, state.position().index(), time));
        TableDefinition leases = state.definition().table(OwnTables.LEASES);
        for (StoredRow lease : state.data(leases).select(KeyRange.ALL).stream().toList()) {
            state.install(leases.name(), state.data(leases).replace(lease, null));
        }
        StoredRow wait = leases.row(
                leases.keys().encode(FORMER_WORKERS),
                leases.values().encode(0L, Scope.LENIENT),
                time + BuiltIn.LEASE.toMillis());
        state.install(leases.name(), state.data(leases).with(wait));
        return Outcomes.BUSY;
    }

    static boolean mayFormerWorkersRun(Draft draft) {
        return draft.get(OwnTables.LEASES, FORMER_WORKERS).isPresent();
    }
}
