package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds a state from what {@link SnapshotWriter} wrote. */
final class SnapshotReader implements SnapshotFrames.Listener {

    private final Definition definition;
    private final TablePlace place;
    private final SnapshotFrames frames = new SnapshotFrames(this);
    private @Nullable ServiceState state;
    private Set<String> tables = Set.of();

    /** @param place without rows */
    SnapshotReader(Definition definition, TablePlace place) {
        this.place = place;
        this.definition = definition;
    }

    SnapshotReader read(ByteBuffer chunk) {
        frames.read(chunk);
        return this;
    }

    @Override
    public void onHeader(StateHeader header) {
        state = new ServiceState(definition, header, place);
        tables = Set.copyOf(state.binding().tableNames());
    }

    @Override
    public void onRow(String table, byte[] key, byte[] value, long expiresAt) {
        if (state == null || !tables.contains(table)) {
            throw SnapshotFrames.malformed();
        }
        StoredRow row = TablePlace.row(state.definition().table(table), key, value, expiresAt);
        state.install(table, state.data(table).with(row));
    }

    long heapBytes() {
        return state == null ? 0 : state.heapBytes();
    }

    /** After the last chunk. */
    ServiceState finish() {
        frames.finish();
        return Objects.requireNonNull(state);
    }
}
