package io.github.reactiveraft.tables.internal.store;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keys and values of one table in a store; big-endian. Each key begins with the table's name, a zero and a letter:
 *
 * <pre>
 * r KEY                  expiry i64, number u16 of index keys, each after its length i32, the value
 * e EXPIRY i64, KEY      the key
 * i INDEX u16, INDEXKEY  the key
 * s                      number of rows, their size, their digest (i64 each), a description of the indexes
 * u                      the {@link EmptyRanges}
 * </pre>
 */
final class TableLayout {

    private static final byte[] NOTHING = {};

    private final byte[] name;

    TableLayout(String table) {
        name = (table + '\0').getBytes(StandardCharsets.UTF_8);
    }

    private ByteBuffer start(char kind, int moreBytes) {
        return ByteBuffer.allocate(name.length + 1 + moreBytes).put(name).put((byte) kind);
    }

    @SuppressWarnings("ByteBufferBackingArray") // Each is made here, and is full.
    private static byte[] bytes(ByteBuffer whole) {
        return whole.array();
    }

    byte[] summaryKey() {
        return bytes(start('s', 0));
    }

    byte[] emptyRangesKey() {
        return bytes(start('u', 0));
    }

    byte[] key(int index, byte[] key) {
        return bytes(
                index == TableData.BY_KEY
                        ? start('r', key.length).put(key)
                        : start('i', Character.BYTES + key.length)
                                .putChar((char) index)
                                .put(key));
    }

    KeyRange range(int index, KeyRange keys) {
        KeyRange from = KeyRange.ALL.withPrefix(key(index, NOTHING)).from(key(index, keys.from()));
        return keys.before().map(end -> from.before(key(index, end))).orElse(from);
    }

    /** Null if the row is missing, or is not in the index. */
    byte @Nullable [] indexKey(int index, @Nullable StoredRow row) {
        return row == null || index >= row.indexKeys().length || row.indexKeys()[index].length == 0
                ? null
                : key(index, row.indexKeys()[index]);
    }

    /** Null if the row is missing, or stays. */
    byte @Nullable [] expiryKey(@Nullable StoredRow row) {
        return row == null || row.expiresAt() == SortedRows.NEVER
                ? null
                : bytes(start('e', Long.BYTES + row.key().length)
                        .putLong(row.expiresAt() ^ Long.MIN_VALUE)
                        .put(row.key()));
    }

    KeyRange expiries(long earliest) {
        return KeyRange.ALL
                .withPrefix(bytes(start('e', 0)))
                .from(bytes(start('e', Long.BYTES).putLong(earliest ^ Long.MIN_VALUE)));
    }

    long expiryIn(byte[] expiryKey) {
        return ByteBuffer.wrap(expiryKey).getLong(name.length + 1) ^ Long.MIN_VALUE;
    }

    static byte[] value(StoredRow row) {
        int length = Long.BYTES + Character.BYTES + row.valueLength();
        for (byte[] key : row.indexKeys()) {
            length += Integer.BYTES + key.length;
        }
        ByteBuffer out = ByteBuffer.allocate(length).putLong(row.expiresAt()).putChar((char) row.indexKeys().length);
        for (byte[] key : row.indexKeys()) {
            out.putInt(key.length).put(key);
        }
        return bytes(out.put(row.value()));
    }

    StoredRow row(Map.Entry<byte[], byte[]> entry) {
        return row(Arrays.copyOfRange(entry.getKey(), name.length + 1, entry.getKey().length), entry.getValue());
    }

    static StoredRow row(byte[] key, byte[] value) {
        ByteBuffer in = ByteBuffer.wrap(value);
        long expiresAt = in.getLong();
        byte[][] indexKeys = new byte[in.getChar()][];
        for (int i = 0; i < indexKeys.length; i++) {
            indexKeys[i] = new byte[in.getInt()];
            in.get(indexKeys[i]);
        }
        return new StoredRow(key, Arrays.copyOfRange(value, in.position(), value.length), expiresAt, indexKeys);
    }
}
