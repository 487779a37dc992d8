package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Runs the migrations on the leader, a portion of rows in each entry. */
final class Migrations {

    /** So many failed rows of a migration are always listed; more only while they leave half of the quota free. */
    private static final int LISTED_ROWS = 10_000;

    static final String NO_MEMORY_TEXT =
            "A migration cannot go on, because the heap of a member is full: " + Capacity.HEAP_REMEDY;

    /** The key of a lease that says so. No consumer has such a name. */
    private static final String NO_MEMORY = "migration without memory";

    private final Draft draft;
    private final ServiceState state;
    private final HandlerRunner handlers;
    private final FailureLog failures;

    Migrations(Draft draft, HandlerRunner handlers, FailureLog failures) {
        this.draft = draft;
        this.state = draft.state;
        this.handlers = handlers;
        this.failures = failures;
    }

    static boolean hasFailedRows(ServiceState state) {
        return hasFailedRows(state, "");
    }

    static boolean hasFailedRows(ServiceState state, String prefix) {
        return new StateView(state, true)
                .scan(OwnTables.FAILED, Range.all().startingWith(FailedWork.MIGRATION + prefix))
                .findFirst()
                .isPresent();
    }

    /** Whether the migration that is running has no room on the heaps. It goes on when there is some. */
    static boolean waitsForMemory(ServiceState state) {
        return state.isMigrating()
                && new StateView(state, true).get(OwnTables.LEASES, NO_MEMORY).isPresent();
    }

    /** For a command that has to wait for a migration. It does not wait for an operator. */
    static JsonMessage busy(ServiceState state) {
        return waitsForMemory(state) ? Outcomes.rejected(NO_MEMORY_TEXT) : Outcomes.BUSY;
    }

    void runPortion() {
        draft.remove(OwnTables.LEASES, NO_MEMORY);

        for (int count = 0; state.isMigrating() && draft.hasRoom(count); count++) {
            if (!runNextRow()) {
                break;
            }
        }
        draft.saveMigrating();
    }

    /** Returns false if the row has to wait. */
    private boolean runNextRow() {
        ServiceState.Migrating before = state.migrating();
        String name = before.names().get(0);
        Definition.Migration migration =
                Objects.requireNonNull(state.definition().migrations().get(name));
        KeyRange rest = before.lastKey().map(KeyRange.ALL::after).orElse(KeyRange.ALL);
        Iterator<StoredRow> rows =
                state.data(migration.table().name()).select(rest).iterator();
        if (!rows.hasNext()) {
            failures.migrated(name, state);
            state.migrating(ServiceState.Migrating.of(
                    before.names().subList(1, before.names().size())));
            return true;
        }
        StoredRow row = rows.next();
        HandlerRunner.Ended ended = run(name, migration, row, true);
        if (ended.kind() == HandlerRunner.Kind.FULL) {
            handlers.log("migration " + name, ended);
            draft.put(OwnTables.LEASES, NO_MEMORY, draft.index(), draft.time() + BuiltIn.LEASE.toMillis());
        }
        if (ended.mustWait()) {
            return false;
        }
        boolean hasFailed = ended.kind() != HandlerRunner.Kind.DONE;
        if (hasFailed) {
            list(name, state.definition().table(migration.table()), row, ended);
        }
        state.migrating(new ServiceState.Migrating(
                before.names(), Optional.of(row.key()), before.failedCount() + (hasFailed ? 1 : 0)));
        return true;
    }

    private HandlerRunner.Ended run(String name, Definition.Migration migration, StoredRow row, boolean mayOverwrite) {
        if (row.expiresAt() <= state.expiredUpTo()) {
            return HandlerRunner.Ended.done(HandlerRunner.NO_RESULT, null);
        }
        for (String other : onSameTable(migration)) {
            if (other.equals(name)) {
                break;
            } else if (listed(other, row).isPresent()) {
                return new HandlerRunner.Ended(
                        HandlerRunner.Kind.FAILED,
                        HandlerRunner.NO_RESULT,
                        null,
                        new HandlerException(
                                "The migration " + other + " has failed for this row: retry or discard that first",
                                null));
            }
        }
        TableDefinition table = state.definition().table(migration.table());
        HandlerInspector.Call call = tx -> {
            migration.code().accept(table.decode(row, state.binding().stored()), tx);
            return null;
        };
        HandlerRunner.Ended ended = handlers.attempt("migration " + name, row.key(), () -> {
            PendingTransaction transaction = handlers.begin("migration " + name, migration.source(), call, true);
            transaction.shard = state.definition().scopeOfShard();
            transaction.capacity = draft.capacity;
            try {
                call.run(transaction);
                Commit commit = new Commit(transaction);
                commit.requireOnly(migration.table(), row.key(), migration.tables());
                if (!mayOverwrite) {
                    new WrittenRows(draft).requireNoneIn(commit, migration.table());
                }
                return HandlerRunner.Ended.done(HandlerRunner.NO_RESULT, commit)
                        .unless(draft.capacity.refusalOfMigration(commit));
            } finally {
                transaction.end();
            }
        });
        if (ended.commit() != null) {
            new WrittenRows(draft).noteMigration(name, ended.commit(), migration.table());
        }
        return ended;
    }

    /** The names of the migrations that read the same table, in their order. */
    private List<String> onSameTable(Definition.Migration migration) {
        return state.definition().migrations().entrySet().stream()
                .filter(other -> other.getValue().table().equals(migration.table()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Optional<BuiltIn.Failed> listed(String name, StoredRow row) {
        Table<?, ?> table = Objects.requireNonNull(
                        state.definition().migrations().get(name))
                .table();
        return draft.get(
                OwnTables.FAILED,
                FailedWork.MIGRATION + name + "/"
                        + Json.text(state.definition().table(table).keys().toJson(row.key())));
    }

    private void list(String name, TableDefinition table, StoredRow row, HandlerRunner.Ended ended) {
        String key = Json.text(table.keys().toJson(row.key()));
        handlers.logRow("migration " + name, key, ended);
        String id = FailedWork.MIGRATION + name + "/";
        BuiltIn.Failed failed = state.migrating().failedCount() < LISTED_ROWS
                        || (state.byteCount() < state.binding().schema().quota() / 2 && draft.capacity.hasHeapRoom())
                ? new BuiltIn.Failed(id + key, draft.time(), ended.describeCause(), key, row.key(), row.hash())
                : new BuiltIn.Failed(
                        id,
                        draft.time(),
                        "More rows have failed than can be listed. The last is this one",
                        key,
                        new byte[0],
                        0);
        new WrittenRows(draft).begin();
        draft.put(OwnTables.FAILED, failed.id(), failed, SortedRows.NEVER);
    }

    /** Throws a {@link Refusal} if the row cannot be migrated any more. */
    HandlerRunner.Ended retry(BuiltIn.Failed failed, boolean mayOverwrite) {
        String name = failed.id().split("/", -1)[1];
        Definition.Migration migration = state.definition().migrations().get(name);
        if (migration == null || failed.key().length == 0) {
            throw new Refusal(
                    "The migration " + name
                            + " cannot run for this any more: repair the rows with a command or a new migration, and then discard it");
        }
        if (state.isMigrating()) {
            throw new Refusal("A migration is running: try again when it is over");
        }
        StoredRow row = state.data(migration.table().name()).get(failed.key());
        if (row == null || row.hash() != failed.hash()) {
            throw new Refusal(
                    "The row has been written or removed since, so it may be migrated already: check it, and then discard this");
        }
        HandlerRunner.Ended ended = run(name, migration, row, mayOverwrite);
        StoredRow migrated = state.data(migration.table().name()).get(failed.key());
        // The later migrations that have waited for this one go on from what it has written.
        if (migrated != null) {
            onSameTable(migration).stream()
                    .flatMap(other -> listed(other, row).stream())
                    .filter(waiting -> waiting.hash() == row.hash())
                    .forEach(waiting -> draft.put(
                            OwnTables.FAILED,
                            waiting.id(),
                            new BuiltIn.Failed(
                                    waiting.id(),
                                    waiting.time(),
                                    waiting.cause(),
                                    waiting.work(),
                                    waiting.key(),
                                    migrated.hash()),
                            SortedRows.NEVER));
        }
        return ended;
    }
}
