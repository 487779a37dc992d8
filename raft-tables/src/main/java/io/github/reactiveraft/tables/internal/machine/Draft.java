package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.schema.Schema;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The entry that the leader is making. Each change goes to the state of its batch, and into the entry's writes. */
final class Draft {

    /** The most bytes that expiries, timers or migrated rows write in one entry. An entry is always on the heap. */
    private static final int PORTION_BYTES = 1 << 20;

    final ServiceState state;
    final LeaderExecution.Context context;

    final Capacity capacity;

    /** The command version in force. */
    final int version;

    private final Writes writes;

    Draft(ServiceState state, LeaderExecution.Context context, Capacity capacity, int version) {
        this.capacity = capacity;
        this.version = version;
        this.state = state;
        this.context = context;
        ServiceState.Position before = state.position();
        long time = Math.max(before.time(), context.timestamp().toEpochMilli());
        this.writes = new Writes(context.term(), before.index(), time);
        state.moveTo(new ServiceState.Position(before.history(), context.index(), time));
    }

    long time() {
        return state.position().time();
    }

    long index() {
        return state.position().index();
    }

    /** Whether the entry takes more work of which it has so much already. The first always fits. */
    boolean hasRoom(int count) {
        return count == 0
                || (count < Tuning.of(context).intOf(Limit.BACKGROUND_ROWS)
                        && writes.byteCount() < PORTION_BYTES
                        && !context.isTimeUp());
    }

    void commit(Commit commit) {
        commit.tables().forEach(state::install);

        for (PendingTransaction.Effect effect : commit.effects()) {
            if (effect instanceof PendingTransaction.Write write) {
                writes.write(write.table(), write.keyBytes(), write.keyJson(), write.row());
            } else if (effect instanceof PendingTransaction.Emission event) {
                state.countChange(event.type().topic());
                writes.event(event.type().topic(), event.json());
            }
        }
    }

    void expire(String table, StoredRow row) {
        expire(table, row.key(), state.data(table).replace(row, null));
    }

    private void expire(String table, byte[] key, TableData withoutRow) {
        state.install(table, withoutRow);
        writes.expire(table, key, state.binding().keyJson(table, key));
    }

    /** Reads a row of one of the framework's tables. */
    <K, V> Optional<V> get(Table<K, V> table, K key) {
        return new StateView(state, true).get(table, key);
    }

    /** Writes a row of one of the framework's tables, whatever its size and the quota. */
    <K, V> void put(Table<K, V> table, K key, V value, long expiresAt) {
        TableDefinition types = state.definition().table(table);
        put(table, types.row(types.keys().encode(key), types.values().encode(value, Scope.LENIENT), expiresAt));
    }

    void put(Table<?, ?> table, StoredRow row) {
        TableDefinition types = state.definition().table(table);
        state.install(types.name(), state.data(types).with(row));
        writes.write(types, row.key(), row.key(), row);
    }

    <K> void remove(Table<K, ?> table, K key) {
        TableDefinition types = state.definition().table(table);
        byte[] bytes = types.keys().encode(key);
        TableData.Slot slot = state.data(types).find(bytes);
        if (slot.row() != null) {
            expire(types.name(), bytes, slot.replace(null));
        }
    }

    void bind(Schema schema) {
        state.bind(schema);
        writes.schema(schema);
    }

    /** See {@link ServiceState#switchTo}. */
    boolean switchTo(BuiltIn.SetSchema next) {
        boolean hasSwitched = state.switchTo(next, true);
        if (hasSwitched) {
            writes.schema(state.binding().schema());
            writes.migrating(state.migrating());
        }
        return hasSwitched;
    }

    /** Logs how far the migrations are now. */
    void saveMigrating() {
        writes.migrating(state.migrating());
    }

    void log(ServiceState.LogState log) {
        state.log(log);
        writes.log(log);
    }

    void resume() {
        state.resume();
        writes.resume();
    }

    /** Has all members drop their logs up to here, because the next release may not be able to start from those. */
    void compactLogs() {
        log(new ServiceState.LogState(index(), false, state.log().orElseThrow().handlersMayChangeFrom()));
    }

    List<ByteBuffer> finish(JsonMessage outcome) {
        List<ByteBuffer> entry = writes.finish(outcome, context::applyIndex);
        state.moveTo(
                new ServiceState.Position(state.position().history(), context.applyIndex(writes.byteCount()), time()));
        return entry;
    }
}
