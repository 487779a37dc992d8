package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Page;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.RowSource;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.View;
import io.github.reactiveraft.tables.internal.protocol.RangeSpec;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the state for a handler. */
class StateView implements View {

    static final int PAGE_BYTES = 1 << 20;

    final ServiceState state;

    StateView(ServiceState state) {
        this.state = state;
    }

    /** The rows as this handler sees them. */
    TableData data(TableDefinition table) {
        return state.data(table);
    }

    /** Runs code that decodes stored data. */
    <T> T decoding(Supplier<T> decoder) {
        return decoder.get();
    }

    /** Expired rows are removed in portions, so a row may outlast its time. */
    final boolean isLive(StoredRow row) {
        return row.expiresAt() > state.position().time();
    }

    final Optional<StoredRow> liveRow(TableDefinition table, Object key) {
        return Optional.ofNullable(data(table).rows().get(table.keys().encode(key)))
                .filter(this::isLive);
    }

    @Override
    @SuppressWarnings("unchecked") // The definition is that of this very table.
    public final <K, V> Optional<V> get(Table<K, V> table, K key) {
        TableDefinition types = state.definition().table(table);
        return liveRow(types, key).map(row -> (V) decoding(() -> types.values().decode(row.value())));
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
        return select(source, range).values().stream()
                .filter(this::isLive)
                .map(row -> decoding(() -> table.<K, V>decode(row)));
    }

    @Override
    public final <K, V> Page<K, V> page(RowSource<K, V> source, Range range, int limit) {
        if (limit < 1) {
            throw new Refusal("The limit of a page must be at least 1, but is " + limit);
        }
        TableDefinition table = tableOf(source);
        List<Row<K, V>> rows = new ArrayList<>();
        long byteCount = 0;
        byte[] last = {};
        for (Map.Entry<byte[], StoredRow> entry : select(source, range).entrySet()) {
            if (!isLive(entry.getValue())) {
                continue;
            }
            if (rows.size() == limit || byteCount >= PAGE_BYTES) {
                return new Page<>(List.copyOf(rows), Optional.of(RangeSpec.cursorOf(last)));
            }
            rows.add(decoding(() -> table.<K, V>decode(entry.getValue())));
            byteCount += entry.getValue().byteCount();
            last = entry.getKey();
        }
        return new Page<>(List.copyOf(rows), Optional.empty());
    }

    @Override
    public final long count(RowSource<?, ?> source, Range range) {
        NavigableMap<byte[], StoredRow> rows = select(source, range);
        boolean areAllLive =
                data(tableOf(source)).rows().nextExpiry() > state.position().time();
        return areAllLive
                ? rows.size()
                : rows.values().stream().filter(this::isLive).count();
    }

    private TableDefinition tableOf(RowSource<?, ?> source) {
        return state.definition().table(source instanceof Index<?, ?> index ? index.table() : (Table<?, ?>) source);
    }

    private NavigableMap<byte[], StoredRow> select(RowSource<?, ?> source, Range range) {
        RangeSpec spec = (RangeSpec) range;
        TableDefinition table = tableOf(source);
        NavigableMap<byte[], StoredRow> rows;
        if (source instanceof Index<?, ?> index) {
            int position = state.definition().positionOf(index);
            rows = spec.keys(table.indexes().get(position).parts()::prefix)
                    .of(data(table).indexes().get(position));
        } else {
            rows = spec.keys(table.keys()).of(data(table).rows().byKey());
        }
        return spec.isDescending() ? rows.descendingMap() : rows;
    }

    @Override
    public final Instant now() {
        return Instant.ofEpochMilli(state.position().time());
    }

    @Override
    public final boolean isEnabled(String feature) {
        for (String element : List.of("feature " + feature, "migration " + feature)) {
            if (state.definition().all().containsKey(element)) {
                return state.binding().schema().hasHad(element);
            }
        }
        throw new IllegalArgumentException(
                "The feature '" + feature + "' is not declared: pass it to feature() when the service is built");
    }
}
