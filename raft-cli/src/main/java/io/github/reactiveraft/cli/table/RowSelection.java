package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.tables.internal.json.KeyLayout;
import io.github.reactiveraft.tables.internal.machine.SnapshotFrames;
import io.github.reactiveraft.tables.internal.machine.StateHeader;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Passes the rows of a table, or of a range of it, from the states of shards to a writer. */
final class RowSelection implements SnapshotFrames.Listener {

    private final String name;
    private final Range range;
    private final RowWriter writer;
    private final Set<String> migrations = new LinkedHashSet<>();
    private @Nullable TableShape table;
    private KeyRange keys = KeyRange.ALL;
    private long expiredUpTo;
    private long rowCount;
    private long oversizedCount;
    private long time;
    private String shard = "";

    /** Each list has the first parts of a key, as an operator types them. */
    record Range(List<String> prefix, List<String> from, List<String> before) {

        KeyRange keys(KeyLayout layout) {
            KeyRange keys = KeyRange.ALL.withPrefix(bytes(layout, prefix)).from(bytes(layout, from));
            return before.isEmpty() ? keys : keys.before(bytes(layout, before));
        }

        /** The first parts that all its keys have. */
        List<String> sharedParts() {
            int count = 0;
            while (count < Math.min(from.size(), before.size())
                    && from.get(count).equals(before.get(count))) {
                count++;
            }
            return count > prefix.size() ? from.subList(0, count) : prefix;
        }

        private static byte[] bytes(KeyLayout layout, List<String> parts) {
            return layout.prefix(json(layout, parts).stream()
                    .map(part -> part.getBytes(UTF_8))
                    .toList());
        }

        static List<String> json(KeyLayout layout, List<String> parts) {
            List<String> json = new ArrayList<>();
            for (String part : parts) {
                boolean isRecord = json.size() < layout.fields().size()
                        && layout.fields().get(json.size()).isRecord();
                // Numbers and booleans are also read from strings.
                json.add(isRecord ? Cells.checkedJson(part) : Cells.quoted(part));
            }
            return json;
        }
    }

    RowSelection(String name, Range range, RowWriter writer) {
        this.name = name;
        this.range = range;
        this.writer = writer;
    }

    @Override
    public void onHeader(StateHeader header) {
        Map<String, String> schema = header.schema().stored();
        TableShape shape = TableShape.of(name, schema, header.schema().retired());
        table = shape;
        keys = range.keys(shape.keys());
        expiredUpTo = header.expiredUpTo();
        time = Math.max(time, header.position().time());
        shard = schema.getOrDefault("raft-shard", "all");
        migrations.addAll(header.migrating().names());
        writer.begin(shape);
    }

    @Override
    public void onRow(String ofTable, byte[] key, byte[] value, long expiresAt) {
        TableShape shape = Objects.requireNonNull(table);
        if (ofTable.equals(name) && expiresAt > expiredUpTo && keys.contains(key)) {
            Optional<byte[]> completed = shape.complete(value);
            oversizedCount += completed.isEmpty() ? 1 : 0;
            writer.write(
                    shape.keys().toJson(key),
                    completed.orElse(value),
                    expiresAt == SortedRows.NEVER ? null : Instant.ofEpochMilli(expiresAt));
            rowCount++;
        }
    }

    long rowCount() {
        return rowCount;
    }

    /** The rows that were written as they are stored, because their defaults would make them too large. */
    long oversizedCount() {
        return oversizedCount;
    }

    /** The time of the last command before the export. */
    Instant time() {
        return Instant.ofEpochMilli(time);
    }

    /** The shard that was read last, such as {@code 2 of 4}; empty if the service has none. */
    Optional<String> shard() {
        return Optional.of(shard).filter(text -> !text.startsWith("all"));
    }

    /** The migrations that were still running in the exported state. */
    Set<String> migrations() {
        return migrations;
    }
}
