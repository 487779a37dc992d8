package io.github.reactiveraft.recipes;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the state of one moment as a snapshot: the position, then all rows. It lets go of the rows that it has
 * written, so that it does not keep those on the heap that were replaced since. For one thread at a time.
 */
final class StoreWriter {
    private static final int FIRST_BYTES = 96;
    private static final int CHUNK_BYTES = 64 << 10;

    private final Deque<NavigableMap<RowKey, Row>> unwritten = new ArrayDeque<>();
    private RecipeState.@Nullable Position position;

    /** Takes one reference for each table. */
    StoreWriter(RecipeState store) {
        position = store.position();
        store.tables().stream()
                .map(Table::byKey)
                .filter(rows -> !rows.isEmpty())
                .forEach(unwritten::add);
    }

    boolean isDone() {
        return position == null && unwritten.isEmpty();
    }

    /** Whole records, until the chunk has 64 KiB or more. */
    ByteBuffer nextChunk() {
        ByteBuffer out = ByteBuffer.allocate(FIRST_BYTES);
        if (position != null) {
            out = Schema.CODEC.write(out, position);
            position = null;
        }
        while (!unwritten.isEmpty() && out.position() < CHUNK_BYTES) {
            NavigableMap<RowKey, Row> rows = unwritten.removeFirst();
            for (Map.Entry<RowKey, Row> row : rows.entrySet()) {
                if (out.position() >= CHUNK_BYTES) {
                    unwritten.addFirst(rows.tailMap(row.getKey(), true));
                    break;
                }
                out = Schema.CODEC.write(out, row.getValue());
            }
        }
        return out.flip();
    }
}
