package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.Hashes;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.util.Arrays;
import java.util.List;

/**
 * Notes which rows commands write while a migration has failed rows, so that a retry cannot undo their work. Say that a
 * migration moves accounts to a new table, and fails for one. Its owner then makes a deposit there, or closes the
 * account, and a retry would put the old balance in its place.
 *
 * <p>The notes are limited. Without a complete list of writes, every row that exists counts as written. Without one of
 * removals, every row does. The notes expire when the row with the empty key is gone.
 */
record WrittenRows(Draft draft) {

    private static final int MOST_WRITES = 20_000;
    private static final int MOST_NOTES = 40_000;
    private static final byte[] NOTHING = {};

    static boolean isKept(ServiceState state) {
        return state.data(OwnTables.WRITTEN.name()).get(NOTHING) != null;
    }

    private TableData notes() {
        return draft.state.data(OwnTables.WRITTEN.name());
    }

    /** Before a failed row is listed. If others are listed already, it is too late for a complete list. */
    void begin() {
        if (draft.version >= LibraryFeature.CONFLICTS_OF_FAILED_ROWS.version()
                && !Migrations.hasFailedRows(draft.state)) {
            draft.put(OwnTables.WRITTEN, TableDefinition.opaqueRow(NOTHING, NOTHING, SortedRows.NEVER));
        }
    }

    void endUnlessNeeded() {
        StoredRow mark = notes().get(NOTHING);
        if (mark != null && !Migrations.hasFailedRows(draft.state)) {
            draft.expire(OwnTables.WRITTEN.name(), mark);
        }
    }

    void note(List<? extends PendingTransaction.Effect> effects) {
        if (!isKept(draft.state)) {
            return;
        }
        for (PendingTransaction.Write write : usersWrites(effects)) {
            StoredRow row = write.row();
            boolean stays = row != null && row.expiresAt() == SortedRows.NEVER;
            if (notes().size() < (stays ? MOST_WRITES : MOST_NOTES) && notes().get(keyOf(write)) == null) {
                draft.put(OwnTables.WRITTEN, TableDefinition.opaqueRow(keyOf(write), NOTHING, draft.time()));
            }
        }
    }

    /**
     * A migration may carry the writes of commands into other tables, where the retry of another one would meet them.
     */
    void noteMigration(String name, Commit commit, Table<?, ?> table) {
        if (isKept(draft.state)
                && draft.state.definition().migrations().keySet().stream()
                        .anyMatch(other -> !other.equals(name) && Migrations.hasFailedRows(draft.state, other + "/"))) {
            note(usersWrites(commit.effects()).stream()
                    .filter(write -> !write.table().table().equals(table))
                    .toList());
        }
    }

    /** Throws a {@link Refusal} if the retry for a row would change one that a command may have written. */
    void requireNoneIn(Commit retry, Table<?, ?> table) {
        for (PendingTransaction.Write write : usersWrites(retry.effects())) {
            if (write.table().table().equals(table) ? notes().get(keyOf(write)) != null : mayBeWritten(write)) {
                throw new Refusal(
                        "It would change the row "
                                + BuiltIn.Failed.shortened(
                                        Json.text(write.table().keys().toJson(write.keyBytes()))) + " of the table "
                                + write.table().name()
                                + ", which a command may have written or removed since. Merge the rows with a command, and discard this; or, if the migration merges them, add --unsafe-overwrite");
            }
        }
    }

    private boolean mayBeWritten(PendingTransaction.Write write) {
        boolean exists = draft.state.data(write.table()).get(write.keyBytes()) != null;
        return !isKept(draft.state)
                || notes().size() >= (exists ? MOST_WRITES : MOST_NOTES)
                || notes().get(keyOf(write)) != null;
    }

    private static List<PendingTransaction.Write> usersWrites(List<? extends PendingTransaction.Effect> effects) {
        return effects.stream()
                .filter(PendingTransaction.Write.class::isInstance)
                .map(PendingTransaction.Write.class::cast)
                .filter(write ->
                        write.table().topic() != null || write.table().table().equals(OwnTables.TIMERS))
                .toList();
    }

    private static byte[] keyOf(PendingTransaction.Write write) {
        return Arrays.copyOf(
                Hashes.sha256(Json.concat(Json.utf8(write.table().name() + '/'), write.keyBytes())), Long.BYTES);
    }
}
