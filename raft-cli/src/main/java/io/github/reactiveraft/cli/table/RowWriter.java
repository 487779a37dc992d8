package io.github.reactiveraft.cli.table;

import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the rows of a table in one format. Its methods throw {@link UncheckedIOException}. */
interface RowWriter {

    /** Called for each shard, before its rows. */
    void begin(TableShape table);

    /**
     * The key and the value are JSON.
     *
     * @param expiry null if the row does not expire
     */
    void write(byte[] key, byte[] value, @Nullable Instant expiry);

    void flush();

    /** What the operator should know about the rows that were written. */
    default List<String> warnings() {
        return List.of();
    }
}
