package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.json.UnknownFields;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Handler;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import io.github.reactiveraft.tables.internal.store.ValueChunks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The effects of one handler. They go to its own versions of the tables, which a {@link Commit} installs. So a rollback
 * has nothing to undo.
 */
public final class PendingTransaction extends StateView implements Transaction {

    /** The most writes and events of one handler, and the most bytes in them. */
    static final int MAX_EFFECTS = 100_000;

    static final long MAX_BYTES = 64L << 20;

    /** What a removal or an event takes on the heap beside its own bytes, in each of its copies. */
    private static final int CHANGE_BYTES = 64;

    /** Far enough that no log time gets there, and near enough that no sum overflows. */
    static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

    private final long seed;
    private final Scope scope;
    private final Map<String, TableData> touched = new HashMap<>(2);
    private final List<Effect> effects = new ArrayList<>(2);
    /** Removals of rows that were not there, while {@link WrittenRows} needs them. */
    final List<Write> idleRemovals = new ArrayList<>(0);

    private long effectBytes;
    private long heapBytes;

    /** Set before the handler runs, unless the transaction is a trial or a replay. */
    @Nullable
    Capacity capacity;

    /** Whether a row that is replaced passes on the fields that only a later release knows. */
    boolean keepsLaterFields = true;

    private @Nullable RandomGenerator random;
    private @Nullable RuntimeException mismatch;
    private volatile boolean isOver;

    /** What a handler has done, in its order. */
    public sealed interface Effect {}

    /** The row is null for a removal. The JSON of the key is there only if the table has a topic. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Write(
            TableDefinition table,
            byte[] keyBytes,
            byte[] keyJson,
            @Nullable StoredRow row) implements Effect {}

    @SuppressWarnings("ArrayRecordComponent")
    public record Emission(Definition.EventType type, byte[][] json) implements Effect {}

    /** @param seed differs between the transactions of one entry */
    public PendingTransaction(ServiceState state, long seed, boolean seesMigrations) {
        super(state, seesMigrations);
        this.scope = state.scope();
        this.seed = seed;
    }

    @Override
    TableData data(TableDefinition table) {
        TableData own = touched.get(table.name());
        return own == null ? super.data(table) : own;
    }

    @Override
    <T> T decoding(Supplier<T> decoder) {
        try {
            return decoder.get();
        } catch (InvalidValueException unreadable) {
            mismatch = state.binding().isAhead() ? unreadable : mismatch;
            throw ofStoredData(unreadable);
        }
    }

    /** The release that has written a row could read it, so only a constructor can be at fault otherwise. */
    private RuntimeException ofStoredData(InvalidValueException invalid) {
        return invalid.kind() == InvalidValueException.Kind.MALFORMED
                        && state.binding().hasUnknown()
                ? meet(Obstacle.Kind.LATER_DATA, invalid)
                : invalid;
    }

    /** Encodes a value under the schema in force. */
    private byte[] encode(JsonType type, Object value) {
        return inForce(() -> type.encode(value, scope));
    }

    /** Like {@link #encode}, but it also proves that the bytes can be read, which would be too late to learn later. */
    private byte[] encodeReadable(JsonType type, Object value) {
        byte[] json = encode(type, value);
        type.decode(json);
        return json;
    }

    <T> T inForce(Supplier<T> encoder) {
        try {
            return encoder.get();
        } catch (InvalidValueException invalid) {
            if (invalid.kind() != InvalidValueException.Kind.NOT_IN_FORCE) {
                throw invalid;
            }
            mismatch = invalid;
            throw state.binding().isAhead() ? meet(Obstacle.Kind.NOT_IN_FORCE, invalid) : invalid;
        }
    }

    /** For replaying: why this member cannot do what the former release does, even if the handler has caught it. */
    public @Nullable RuntimeException mismatch() {
        return mismatch;
    }

    @Override
    public <K, V> V put(Table<K, V> table, K key, V value) {
        return put(table, key, value, SortedRows.NEVER);
    }

    @Override
    public <K, V> V put(Table<K, V> table, K key, V value, Duration timeToLive) {
        if (timeToLive.isNegative() || timeToLive.isZero()) {
            throw new IllegalArgumentException("A time to live must be positive, but is " + timeToLive);
        }
        return put(table, key, value, after(timeToLive));
    }

    @Override
    public <K, V> V put(Table<K, V> table, K key, V value, Instant expiry) {
        if (expiry.isAfter(now())) {
            return put(table, key, value, after(Duration.between(now(), expiry.isAfter(LATEST) ? LATEST : expiry)));
        } else if (expiry.isAfter(Instant.ofEpochMilli(state.expiredUpTo()))) {
            return put(table, key, value, expiry.plusNanos(999_999).toEpochMilli());
        }
        remove(table, key);
        return value;
    }

    /** Rounded up to a later millisecond than the present one. */
    long after(Duration delay) {
        if (delay.toSeconds() > LATEST.getEpochSecond()) {
            return LATEST.toEpochMilli();
        }
        return state.position().time()
                + (delay.isNegative() ? 1 : Math.max(1, delay.plusNanos(999_999).toMillis()));
    }

    <K, V> V put(Table<K, V> table, K key, V value, long expiresAt) {
        TableDefinition types = state.definition().table(table);
        boolean isKept = !scope.hides(types.element());
        if (!isKept && state.log().isPresent()) {
            throw new IllegalStateException("The table " + types.name() + " is retired, so it takes no rows");
        }
        byte[] json = isKept ? encode(types.values(), value) : types.values().encode(value, Scope.LENIENT);
        TableData data = data(types);
        byte[] keyBytes = types.keys().encode(key);
        shard.requireRow(types, key);
        TableData.Slot slot = find(data, keyBytes);
        StoredRow old = slot.row();
        // With the old key, the garbage collector has one array less to copy.
        StoredRow row =
                types.checkedRow(old == null ? keyBytes : old.key(), withUnknownFields(types, old, json), expiresAt);
        types.requireStorable(row);
        requireUnique(types, data, old, row);
        write(types, key, row.key(), row);
        touched.put(types.name(), slot.replace(scope.hidden().isEmpty() ? row : withHiddenFields(types, row, value)));
        return value;
    }

    private byte[] withUnknownFields(TableDefinition table, @Nullable StoredRow old, byte[] json) {
        try {
            return old != null && keepsLaterFields && state.binding().hasUnknown() && isLive(old)
                    ? UnknownFields.carryOver(
                            table.values(), old.value(), json, state.binding().known())
                    : json;
        } catch (InvalidValueException wouldBeLost) {
            throw ofStoredData(wouldBeLost);
        }
    }

    /** The handler reads back the hidden fields that it has written, though they are not kept. */
    private StoredRow withHiddenFields(TableDefinition table, StoredRow row, Object value) {
        try {
            byte[] json = withUnknownFields(table, row, table.values().encode(value, Scope.LENIENT));
            return table.checkedRow(row.key(), json, row.expiresAt());
        } catch (InvalidValueException inHiddenField) {
            // A field that is not kept must not make the command fail.
            return row;
        }
    }

    private void write(TableDefinition table, Object key, byte[] keyBytes, @Nullable StoredRow row) {

        byte[] keyJson = table.topic() == null || scope.hides(table.element())
                ? keyBytes
                : inForce(() -> table.keys().toJson(key, scope));
        record(
                new Write(table, keyBytes, keyJson, row),
                table.element(),
                row == null ? keyBytes.length : row.byteCount());
        takeMemory(keyJson.length + (row == null ? CHANGE_BYTES + keyBytes.length : row.heapBytes()));
    }

    /** Rows that had equal fields before the index was declared unique may keep them. */
    private void requireUnique(TableDefinition table, TableData data, @Nullable StoredRow old, StoredRow row) {
        for (int i = 0; i < table.indexes().size(); i++) {
            TableDefinition.IndexDefinition index = table.indexes().get(i);
            byte[] entry = row.indexKeys()[i];
            boolean isKept = old != null && isLive(old) && Arrays.equals(old.indexKeys()[i], entry);
            if (!index.isUnique() || entry.length == 0 || isKept || scope.hides(index.element())) {
                continue;
            }
            KeyRange equal = KeyRange.ALL.withPrefix(Arrays.copyOf(entry, entry.length - row.key().length));
            if (data.select(i, equal, false).stream().anyMatch(this::isLive)) {
                Refusal duplicate = new Refusal(new Refusal.Duplicate(index.name()));
                throw state.definition().all().containsKey(index.element())
                        ? duplicate
                        : meet(Obstacle.Kind.LATER_INDEX, duplicate);
            }
        }
    }

    @Override
    public <K> boolean remove(Table<K, ?> table, K key) {
        TableDefinition types = state.definition().table(table);
        byte[] keyBytes = types.keys().encode(key);
        TableData.Slot slot = find(data(types), keyBytes);
        StoredRow old = slot.row();
        // A row that got into the wrong shard before its table declared a shard key can still be removed.
        if (old == null) {
            shard.requireRow(types, key);
        }
        // A timer that is due has not run yet, so it can still be cancelled.
        if (old == null || !(isLive(old) || table.equals(OwnTables.TIMERS))) {
            if (WrittenRows.isKept(state) && idleRemovals.size() < MAX_EFFECTS) {
                idleRemovals.add(new Write(types, keyBytes, keyBytes, null));
            }
            return false;
        }
        write(types, key, old.key(), null);
        touched.put(types.name(), slot.replace(null));
        return true;
    }

    @Override
    public void emit(Object event) {
        Definition.EventType type = state.definition().events().get(event.getClass());
        if (type == null) {
            throw Definition.undeclared("event " + event.getClass().getName(), "event()");
        }

        if (scope.hidden().isEmpty()
                || !(scope.hides(type.element())
                        || scope.hides(type.type().name() + "."
                                + TypeMapper.of(event.getClass()).name()))) {
            byte[] json = encodeReadable(type.type(), event);
            if (json.length > TableDefinition.MAX_VALUE_BYTES) {
                throw new IllegalArgumentException("An event takes " + json.length + " bytes, but the limit is "
                        + TableDefinition.MAX_VALUE_BYTES);
            }
            record(new Emission(type, ValueChunks.split(json)), type.element(), json.length);
            takeMemory((long) CHANGE_BYTES + json.length);
        }
    }

    @Override
    public void schedule(String timer, Duration delay, Command<?> command) {
        Handler<Transaction> handler = state.definition()
                .commands()
                .get(Signature.of(command.getClass()).name());
        if (handler == null || handler.signature().request().javaType() != command.getClass()) {
            throw Definition.undeclared("command " + command.getClass().getName(), "command()");
        }
        if (!scope.hides(handler.element())) {

            shard.requireTimer(command);
            state.definition().requireOwnShard(command);
            cancelFailed(timer);
            put(
                    OwnTables.TIMERS,
                    timer,
                    Json.text(Json.tagged(
                            handler.name(), encodeReadable(handler.signature().request(), command))),
                    after(delay));
        }
    }

    @Override
    public boolean cancel(String timer) {
        cancelFailed(timer);
        return remove(OwnTables.TIMERS, timer);
    }

    private void cancelFailed(String timer) {
        if (data(state.definition().table(OwnTables.FAILED)).size() > 0) {
            Timers.cancelFailed(timer, this);
        }
    }

    @Override
    public long index() {
        return state.position().index();
    }

    /** The algorithm of {@link Random} is specified, so it is the same in every JDK. */
    @Override
    public RandomGenerator random() {
        if (random == null) {
            random = new Random(StoredRow.mix(
                    StoredRow.mix(index() + (seed << 40)) + state.position().time()));
        }
        return random;
    }

    private void record(Effect effect, String element, long byteCount) {
        if (isOver) {
            throw new IllegalStateException("A transaction is valid only during the call of its handler");
        }
        // What is hidden is never kept, so it does not count towards the limits.
        if (scope.hides(element)) {
            return;
        }
        if (effects.size() == MAX_EFFECTS || effectBytes + byteCount > MAX_BYTES) {
            throw new IllegalStateException("A transaction may have at most " + MAX_EFFECTS
                    + " writes and events, with " + (MAX_BYTES >> 20) + " MiB in all");
        }
        state.touch();
        effectBytes += byteCount;
        effects.add(effect);
    }

    /** Throws if the memory budget does not hold so much more. */
    void takeMemory(long bytes) {
        heapBytes += bytes;
        if (capacity != null) {
            capacity.hold(this, heapBytes);
        }
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Writes a row of plain bytes to one of the framework's tables. */
    void putOwn(Table<?, ?> table, StoredRow row) {
        TableDefinition types = state.definition().table(table);
        effects.add(new Write(types, row.key(), row.key(), row));
        touched.put(types.name(), data(types).with(row));
    }

    /** Ends the handler's access, and returns what it has done. */
    public List<Effect> end() {
        isOver = true;
        return effects;
    }

    /** The tables after {@link #end}'s writes, by name, if nothing is hidden. */
    Map<String, TableData> touched() {
        return touched;
    }
}
