package io.github.reactiveraft.tables;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the tables, in the handler of a query or a command. It is valid only during that call. Values are copies, and
 * rows that have expired are not visible. A table or index that the service does not declare causes an
 * {@link IllegalArgumentException}.
 */
public interface View {

    /** Returns the value of the row with the given key, or empty if there is no such row. */
    <K, V> Optional<V> get(Table<K, V> table, K key);

    /** Returns when a row expires, or empty if the row has no expiry or does not exist. */
    <K> Optional<Instant> expiry(Table<K, ?> table, K key);

    /**
     * The rows of a range, as they are at this call: the handler may change the table while it reads them. The stream
     * is lazy, so with {@code limit} or {@code findFirst} it costs only what it reads.
     */
    <K, V> Stream<Row<K, V>> scan(RowSource<K, V> source, Range range);

    /** Returns the values of the rows in a range, without their keys; see {@link #scan}. */
    default <V> Stream<V> values(RowSource<?, V> source, Range range) {
        return scan(source, range).map(Row::value);
    }

    /**
     * Returns the first row whose key or index fields begin with the given values, or empty if there is none. Use it to
     * look up a row in a unique index.
     */
    default <K, V> Optional<Row<K, V>> find(RowSource<K, V> source, Object... parts) {
        return scan(source, Range.prefix(parts)).findFirst();
    }

    /**
     * Returns the first rows of a range, with a cursor for the next page. A page ends early when it reaches 1 MiB.
     *
     * @param limit the maximum number of rows, 1 or more
     */
    <K, V> Page<K, V> page(RowSource<K, V> source, Range range, int limit);

    /**
     * Counts the rows in a range. If the tables are on the heap, this does not read the rows. If they are on disk, it
     * does, unless the range is a whole table.
     */
    long count(RowSource<?, ?> source, Range range);

    /**
     * The log time of this command, in whole milliseconds; use it in place of a clock. In a query, it is the time of
     * the latest command.
     */
    Instant now();

    /**
     * Whether a {@link ServiceBuilder#feature feature} or a {@link ServiceBuilder#migration migration} has been
     * enabled. The service must declare it.
     */
    boolean isEnabled(String feature);
}
