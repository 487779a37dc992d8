package io.github.reactiveraft.recipes;

import io.github.reactiveraft.tables.internal.store.DiskTable;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.KeyValueStore;
import io.github.reactiveraft.tables.internal.store.KeyValues;
import io.github.reactiveraft.tables.internal.store.LazyRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A table in a store. A second one has the tally of each name, so that a map or a queue is counted without reading it.
 */
final class DiskRows extends Table<Row> {

    private static final int BY_NUMBER = 0;

    /** The key of the tally of all names, which is written only for a checkpoint. */
    private static final byte[] TOTAL = {};

    /** A table of up to this size keeps {@link #all}, because each command asks for the members' quotas. */
    private static final long MOST_CACHED_BYTES = 128 << 10;

    private DiskTable rows;
    private DiskTable tallies;
    private long byteCount;
    private @Nullable List<Row> cached;

    /** @param number that of the row's type */
    DiskRows(KeyValues store, int number) {
        rows = DiskTable.open(store, Integer.toString(number));
        tallies = DiskTable.open(store, number + "t");
        byteCount = tallyIn(tallies.get(TOTAL)).byteCount();
    }

    /** The same table in a copy of its store. */
    DiskRows(DiskRows other, KeyValues copy) {
        rows = other.rows.on(copy);
        tallies = other.tallies.on(copy);
        byteCount = other.byteCount;
    }

    void commit() {
        rows = rows.committed();
        tallies = tallies.committed();
    }

    void forgetRemovedKeys() {
        rows.forgetRemovedKeys();
        tallies.forgetRemovedKeys();
    }

    void save(KeyValueStore store) {
        tallies = tallies.replace(tallies.get(TOTAL), encode(TOTAL, new Tally(rows.size(), byteCount)));
        commit();
        rows.save(store);
        tallies.save(store);
    }

    @Override
    Optional<Row> get(RowKey key) {
        return Optional.ofNullable(rows.get(key.toBytes())).map(DiskRows::decode);
    }

    @Override
    Optional<Row> numbered(long number) {
        return rows.select(BY_NUMBER, KeyRange.ALL.withPrefix(numberKey(number)), false).stream()
                .findFirst()
                .map(DiskRows::decode);
    }

    @Override
    Tally tally(String name) {
        return tallyIn(tallies.get(RowKey.of(name).toBytes()));
    }

    @Override
    Collection<Row> between(RowKey from, RowKey to) {
        Collection<StoredRow> part =
                rows.select(KeyRange.ALL.from(from.toBytes()).before(to.toBytes()));
        DiskTable counts = tallies;
        boolean isWholeName = from.equals(RowKey.of(from.name())) && to.equals(RowKey.of(from.name() + '\0'));
        return isWholeName
                ? new LazyRows<>(
                        part,
                        DiskRows::decode,
                        () -> tallyIn(counts.get(from.toBytes())).rowCount())
                : decoded(part);
    }

    @Override
    Collection<Row> from(RowKey key) {
        return decoded(rows.select(KeyRange.ALL.from(key.toBytes())));
    }

    @Override
    Collection<Row> all() {
        if (cached == null && byteCount <= MOST_CACHED_BYTES) {
            cached = List.copyOf(decoded(rows.select(KeyRange.ALL)));
        }
        return cached == null ? decoded(rows.select(KeyRange.ALL)) : cached;
    }

    @Override
    Collection<Row> byExpiry() {
        return decoded(rows.byExpiry());
    }

    @Override
    long nextExpiry() {
        return rows.nextExpiry();
    }

    @Override
    long byteCount() {
        return byteCount;
    }

    @Override
    long digest() {
        return rows.digest();
    }

    @Override
    void put(Row row) {
        replace(row.key(), row);
    }

    @Override
    Optional<Row> remove(RowKey key) {
        return replace(key, null);
    }

    private Optional<Row> replace(RowKey key, @Nullable Row next) {
        byte[] keyBytes = key.toBytes();
        StoredRow stored = rows.get(keyBytes);
        Row old = stored == null ? null : decode(stored);
        rows = rows.replace(stored, next == null ? null : encode(keyBytes, next));
        cached = null;
        long moreBytes = (next == null ? 0 : bytes(key, next)) - (old == null ? 0 : bytes(key, old));
        if (moreBytes != 0) {
            byte[] name = RowKey.of(key.name()).toBytes();
            StoredRow tally = tallies.get(name);
            long moreRows = (next == null ? 0L : 1L) - (old == null ? 0L : 1L);
            tallies = tallies.replace(tally, encode(name, tallyIn(tally).plus(moreRows, moreBytes)));
            byteCount += moreBytes;
        }
        return Optional.ofNullable(old);
    }

    /** Only for a store that does not change. */
    @Override
    StoreWriter.Rest capture() {
        return new Captured(this, all());
    }

    private record Captured(DiskRows table, Collection<Row> rows) implements StoreWriter.Rest {
        @Override
        public StoreWriter.Rest from(RowKey key) {
            return new Captured(table, table.from(key));
        }
    }

    private static Collection<Row> decoded(Collection<StoredRow> stored) {
        return new LazyRows<>(stored, DiskRows::decode, stored::size);
    }

    private static Row decode(StoredRow row) {
        return Schema.CODEC.read(ByteBuffer.wrap(row.value()), Row.class);
    }

    static StoredRow encode(byte[] key, Row row) {
        byte[][] indexKeys = row.number() == 0 ? new byte[0][] : new byte[][] {numberKey(row.number())};
        return new StoredRow(key, Schema.CODEC.encode(row), row.expiresAt(), indexKeys);
    }

    private static @Nullable StoredRow encode(byte[] key, Tally tally) {
        byte[] value = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(tally.rowCount())
                .putLong(tally.byteCount())
                .array();
        return tally.rowCount() == 0 ? null : new StoredRow(key, value, Row.NEVER, new byte[0][]);
    }

    private static byte[] numberKey(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static Tally tallyIn(@Nullable StoredRow row) {
        if (row == null) {
            return Tally.NONE;
        }
        ByteBuffer in = ByteBuffer.wrap(row.value());
        return new Tally(in.getLong(), in.getLong());
    }
}
