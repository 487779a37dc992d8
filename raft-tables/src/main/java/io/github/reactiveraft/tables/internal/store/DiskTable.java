package io.github.reactiveraft.tables.internal.store;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** A table in a {@link KeyValueStore}. Only its totals, and changes that are not committed, are on the heap. */
public final class DiskTable implements TableData {

    private final TableLayout layout;
    private final StoreVersion store;
    private final Summary summary;
    private final long nextExpiry;

    /** @param indexes describes the indexes for which the rows have their keys */
    private record Summary(long size, long byteCount, long digest, String indexes) {

        static Summary decode(byte @Nullable [] saved) {
            if (saved == null) {
                return new Summary(0, 0, 0, "");
            }
            ByteBuffer in = ByteBuffer.wrap(saved);
            return new Summary(
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    StandardCharsets.UTF_8.decode(in).toString());
        }

        byte[] encode() {
            byte[] text = indexes.getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.allocate(3 * Long.BYTES + text.length)
                    .putLong(size)
                    .putLong(byteCount)
                    .putLong(digest)
                    .put(text)
                    .array();
        }

        Summary plus(int sign, @Nullable StoredRow row) {
            return row == null
                    ? this
                    : new Summary(size + sign, byteCount + sign * row.byteCount(), digest + sign * row.hash(), indexes);
        }
    }

    private DiskTable(TableLayout layout, StoreVersion store, Summary summary, long nextExpiry) {
        this.layout = layout;
        this.store = store;
        this.summary = summary;
        this.nextExpiry = nextExpiry;
    }

    /** The table as it was saved, or an empty one. To be changed, it must be in a {@link KeyValueStore}. */
    public static DiskTable open(KeyValues saved, String name) {
        TableLayout layout = new TableLayout(name);
        StoreVersion store = new StoreVersion(saved, EmptyRanges.decode(saved.get(layout.emptyRangesKey())));
        return new DiskTable(
                layout,
                store,
                Summary.decode(saved.get(layout.summaryKey())),
                findExpiry(layout, store, Long.MIN_VALUE));
    }

    /** @param earliest no row expires before; the scan then need not step over those that have expired */
    private static long findExpiry(TableLayout layout, StoreVersion store, long earliest) {
        Iterator<Map.Entry<byte[], byte[]>> first = store.scan(layout.expiries(earliest), false);
        return first.hasNext() ? layout.expiryIn(first.next().getKey()) : SortedRows.NEVER;
    }

    /** Writes the totals of a table that is committed. */
    public void save(KeyValueStore target) {
        target.put(layout.summaryKey(), summary.encode());
        target.put(layout.emptyRangesKey(), store.empty().encode());
    }

    /** Forgets the empty ranges that scans skip, because their bounds are removed keys. Scans only become slower. */
    public void forgetRemovedKeys() {
        store.forgetEmptyRanges();
    }

    /** Removes the saved empty ranges of all tables. It finds the tables by their keys, to include dropped ones. */
    public static void removeSavedRanges(KeyValueStore store) {
        for (var last = store.scan(KeyRange.ALL, true); last.hasNext(); ) {
            String key = new String(last.next().getKey(), StandardCharsets.UTF_8);
            String name = key.substring(0, key.indexOf('\0'));
            store.remove(new TableLayout(name).emptyRangesKey());
            last = store.scan(KeyRange.ALL.before((name + '\0').getBytes(StandardCharsets.UTF_8)), true);
        }
    }

    /** Describes the indexes for which the rows have their keys. */
    public String indexes() {
        return summary.indexes();
    }

    /** This table in a copy of its store. */
    public DiskTable on(KeyValues copy) {
        return new DiskTable(layout, store.on(copy), summary, nextExpiry);
    }

    /**
     * The table with these indexes. If it had others, each row is written again with the index keys that it is given.
     */
    public DiskTable indexed(String indexes, UnaryOperator<StoredRow> withKeys) {
        if (indexes.equals(summary.indexes())) {
            return this;
        }
        DiskTable table = new DiskTable(layout, store, new Summary(size(), byteCount(), digest(), indexes), nextExpiry);
        // The old entries go first, because one of them could equal the new entry of another row.
        if (!summary.indexes().isEmpty()) {
            table = table.rewritten(
                    row -> Optional.of(new StoredRow(row.key(), row.value(), row.expiresAt(), new byte[0][])));
        }
        return indexes.isEmpty() ? table : table.rewritten(row -> Optional.of(withKeys.apply(row)));
    }

    @Override
    public DiskTable cleared() {
        return rewritten(row -> Optional.empty());
    }

    /** It changes only rows that the scan has passed. */
    private DiskTable rewritten(Function<StoredRow, Optional<StoredRow>> change) {
        DiskTable table = this;
        for (StoredRow row : select(KeyRange.ALL)) {
            table = table.replace(row, change.apply(row).orElse(null)).committed();
        }
        return table;
    }

    @Override
    public @Nullable StoredRow get(byte[] key) {
        byte[] value = size() == 0 ? null : store.get(layout.key(BY_KEY, key));
        return value == null ? null : TableLayout.row(key, value);
    }

    @Override
    public Slot find(byte[] key) {
        return new ReadSlot(this, get(key));
    }

    private record ReadSlot(DiskTable table, @Nullable StoredRow row) implements Slot {
        @Override
        public TableData replace(@Nullable StoredRow next) {
            return table.replace(row, next);
        }
    }

    @Override
    public Collection<StoredRow> select(int index, KeyRange range, boolean isDescending) {
        return rows(layout.range(index, range), isDescending, index == BY_KEY ? layout::row : this::referenced);
    }

    @Override
    public Collection<StoredRow> byExpiry() {
        return rows(layout.expiries(nextExpiry), false, this::referenced);
    }

    private Collection<StoredRow> rows(
            KeyRange keys, boolean isDescending, Function<Map.Entry<byte[], byte[]>, StoredRow> decode) {
        Iterable<Map.Entry<byte[], byte[]>> entries = () -> store.scan(keys, isDescending);
        return size() == 0
                ? List.of()
                : new LazyRows<>(
                        entries,
                        decode,
                        () -> StreamSupport.stream(entries.spliterator(), false).count());
    }

    private StoredRow referenced(Map.Entry<byte[], byte[]> entry) {
        StoredRow row = get(entry.getValue());
        if (row == null) {
            throw new BrokenStoreError("An index names a row that is missing");
        }
        return row;
    }

    @Override
    public DiskTable replace(@Nullable StoredRow old, @Nullable StoredRow next) {
        StoredRow any = next == null ? old : next;
        if (any == null) {
            return this;
        }
        byte[] key = layout.key(BY_KEY, any.key());
        StoreVersion changed = next == null ? store.remove(key) : store.put(key, TableLayout.value(next));
        changed = move(changed, layout.expiryKey(old), layout.expiryKey(next), any);
        for (int i = 0; i < Math.max(any.indexKeys().length, old == null ? 0 : old.indexKeys().length); i++) {
            changed = move(changed, layout.indexKey(i, old), layout.indexKey(i, next), any);
        }
        long expiry = next == null ? SortedRows.NEVER : next.expiresAt();
        boolean wasFirst = old != null && old.expiresAt() == nextExpiry && expiry > nextExpiry;
        return new DiskTable(
                layout,
                changed,
                summary.plus(-1, old).plus(1, next),
                wasFirst ? findExpiry(layout, changed, nextExpiry) : Math.min(nextExpiry, expiry));
    }

    private static StoreVersion move(StoreVersion store, byte @Nullable [] from, byte @Nullable [] to, StoredRow row) {
        if (Arrays.equals(from, to)) {
            return store;
        }
        StoreVersion without = from == null ? store : store.remove(from);
        return to == null ? without : without.put(to, row.key());
    }

    @Override
    public DiskTable committed() {
        return store.isChanged() ? new DiskTable(layout, store.written(), summary, nextExpiry) : this;
    }

    @Override
    public long nextExpiry() {
        return nextExpiry;
    }

    @Override
    public long size() {
        return summary.size();
    }

    @Override
    public long byteCount() {
        return summary.byteCount();
    }

    @Override
    public long digest() {
        return summary.digest();
    }

    @Override
    public long heapBytes() {
        return byteCount() + (indexes().isEmpty() ? 0 : size() * StoredRow.INDEX_ENTRY_BYTES);
    }
}
