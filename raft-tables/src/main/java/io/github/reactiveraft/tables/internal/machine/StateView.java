package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.internal.compat.ReleasedTexts;
import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Page;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.RowSource;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.View;
import io.github.reactiveraft.tables.internal.protocol.RangeKeys;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.ShardScope;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.LazyRows;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the state for a handler. */
public class StateView implements View {

    static final int PAGE_BYTES = 1 << 20;

    final ServiceState state;
    final boolean seesMigrations;
    private volatile @Nullable Obstacle obstacle;

    /** Set before the handler runs. */
    ShardScope shard = ShardScope.ANY;

    /**
     * Most handlers read a row and then write it. It is one immutable object, because a handler may read in parallel.
     */
    private @Nullable Lookup latest;

    @SuppressWarnings("ArrayRecordComponent")
    private record Lookup(TableData data, byte[] key, TableData.Slot slot) {}

    /** @param seesMigrations whether it may use tables in the middle of a migration */
    StateView(ServiceState state, boolean seesMigrations) {
        this.state = state;
        this.seesMigrations = seesMigrations;
    }

    /** What the handler has met first, so that nothing of its run counts, even if it has caught that. */
    final @Nullable Obstacle obstacle() {
        return obstacle;
    }

    final boolean isHeldUp() {
        return obstacle != null;
    }

    /** Returns what to throw at the handler. */
    final RuntimeException meet(Obstacle.Kind kind, RuntimeException cause) {
        if (obstacle == null) {
            obstacle = new Obstacle(kind, cause);
        }
        return cause;
    }

    private void requireNoMigration(boolean isMigrating) {
        if (isMigrating && !seesMigrations) {
            throw meet(
                    Obstacle.Kind.MIGRATION,
                    new IllegalStateException("A migration is not over. The handler will run again afterwards"));
        }
    }

    /** The rows as this handler sees them. */
    TableData data(TableDefinition table) {
        requireNoMigration(state.isMigrating(table.name()));
        return state.data(table);
    }

    /** Runs code that decodes stored data. */
    <T> T decoding(Supplier<T> decoder) {
        return decoder.get();
    }

    /** Expired rows are removed in portions, so a row may outlast its time. */
    final boolean isLive(StoredRow row) {
        state.touch();
        return row.expiresAt() > state.expiredUpTo();
    }

    /** The place of a key, with its row even if that has expired. */
    @SuppressWarnings("ReferenceEquality") // It would take long to compare the rows of two tables.
    final TableData.Slot find(TableData data, byte[] key) {
        state.touch();
        Lookup known = latest;
        if (known != null && known.data() == data && Arrays.equals(known.key(), key)) {
            return known.slot();
        }
        TableData.Slot slot = data.find(key);
        latest = new Lookup(data, key, slot);
        return slot;
    }

    final Optional<StoredRow> liveRow(TableDefinition table, Object key) {
        byte[] bytes = table.keys().encode(key);
        shard.requireRow(table, key);
        StoredRow row = find(data(table), bytes).row();
        return row != null && isLive(row) ? Optional.of(row) : Optional.empty();
    }

    @Override
    @SuppressWarnings("unchecked") // The definition is that of this very table.
    public final <K, V> Optional<V> get(Table<K, V> table, K key) {
        TableDefinition types = state.definition().table(table);
        return liveRow(types, key).map(row -> (V) decoding(
                () -> types.values().decode(row.value(), state.binding().stored())));
    }

    @Override
    public final <K> Optional<Instant> expiry(Table<K, ?> table, K key) {
        return liveRow(state.definition().table(table), key)
                .filter(row -> row.expiresAt() != SortedRows.NEVER)
                .map(row -> Instant.ofEpochMilli(row.expiresAt()));
    }

    @Override
    public final <K, V> Stream<Row<K, V>> scan(RowSource<K, V> source, Range range) {
        TableDefinition table = tableOf(source);
        return select(source, range).rows().stream()
                .filter(this::isLive)
                .map(row ->
                        decoding(() -> table.<K, V>decode(row, state.binding().stored())));
    }

    @Override
    public final <K, V> Page<K, V> page(RowSource<K, V> source, Range range, int limit) {
        if (limit < 1) {
            throw new Refusal(ReleasedTexts.BAD_LIMIT + limit);
        }
        TableDefinition table = tableOf(source);
        List<Row<K, V>> rows = new ArrayList<>();
        long byteCount = 0;
        byte[] last = {};
        Selection selection = select(source, range);
        for (StoredRow row : selection.rows()) {
            if (!isLive(row)) {
                continue;
            }
            if (rows.size() == limit || byteCount >= PAGE_BYTES) {
                return new Page<>(
                        List.copyOf(rows), Optional.of(selection.cursor().apply(last)));
            }
            rows.add(decoding(() -> table.<K, V>decode(row, state.binding().stored())));
            byteCount += row.byteCount();
            last = selection.index() == TableData.BY_KEY ? row.key() : row.indexKeys()[selection.index()];
        }
        return new Page<>(List.copyOf(rows), Optional.empty());
    }

    @Override
    public final long count(RowSource<?, ?> source, Range range) {
        Selection selection = select(source, range);
        TableData data = data(tableOf(source));
        if (data.nextExpiry() <= state.expiredUpTo()) {
            return selection.rows().stream().filter(this::isLive).count();
        }
        if (selection.isWholeTable()) {
            return data.size();
        }
        return selection.rows() instanceof LazyRows<?, ?> onDisk
                ? onDisk.count(state::touch)
                : selection.rows().size();
    }

    private TableDefinition tableOf(RowSource<?, ?> source) {
        return state.definition().table(source instanceof Index<?, ?> index ? index.table() : (Table<?, ?>) source);
    }

    /** The rows of a range by the keys of their table or index, and the cursor after each such key. */
    private record Selection(
            Collection<StoredRow> rows, int index, boolean isWholeTable, Function<byte[], String> cursor) {}

    private Selection select(RowSource<?, ?> source, Range range) {
        state.touch();
        TableDefinition table = tableOf(source);
        if (source instanceof Index<?, ?> index) {
            int position = state.definition().positionOf(index);
            TableDefinition.IndexDefinition fields = table.indexes().get(position);
            shard.requireRange(table, fields.parts(), RangeKeys.of(range).spec().prefix());
            return select(data(table), position, fields.name(), fields.parts()::prefix, RangeKeys.of(range));
        }
        shard.requireRange(table, null, RangeKeys.of(range).spec().prefix());
        return select(data(table), TableData.BY_KEY, table.name(), table.keys()::prefix, RangeKeys.of(range));
    }

    private static Selection select(
            TableData data, int index, String name, Function<List<Object>, byte[]> encode, RangeKeys range) {
        KeyRange keys = range.keys(name, encode);
        return new Selection(
                data.select(index, keys, range.spec().isDescending()),
                index,
                index == TableData.BY_KEY && keys.isAll(),
                key -> range.cursorOf(name, encode, key));
    }

    @Override
    public final Instant now() {
        return Instant.ofEpochMilli(state.position().time());
    }

    @Override
    public final boolean isEnabled(String feature) {
        if (!state.definition().all().containsKey("feature " + feature)) {
            throw Definition.undeclared("feature " + feature, "feature()");
        }
        requireNoMigration(state.migrating().names().contains(feature));
        return state.binding().schema().has("feature " + feature);
    }
}
