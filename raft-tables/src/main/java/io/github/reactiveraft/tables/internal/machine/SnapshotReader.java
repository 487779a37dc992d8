package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds a state from what {@link SnapshotWriter} wrote. It keeps only the bytes of one frame. */
final class SnapshotReader {

    private static final int MAX_FRAME_BYTES = 64 << 20;

    private final Definition definition;
    private final TablePlace place;

    /** The magic number, and then the length of each frame. */
    private final ByteBuffer number = ByteBuffer.allocate(Integer.BYTES);

    private boolean hasMagic;
    private boolean hasEnded;
    private @Nullable ByteBuffer frame;
    private @Nullable ServiceState state;
    private @Nullable String table;

    /** @param place without rows */
    SnapshotReader(Definition definition, TablePlace place) {
        this.place = place;
        this.definition = definition;
    }

    SnapshotReader read(ByteBuffer chunk) {
        ByteBuffer in = chunk.duplicate();
        while (in.hasRemaining()) {
            ByteBuffer target = frame == null ? number : frame;
            int count = Math.min(in.remaining(), target.remaining());
            target.put(target.position(), in, in.position(), count).position(target.position() + count);
            in.position(in.position() + count);
            if (target.hasRemaining()) {
                break;
            } else if (frame == null) {
                onNumber(number.clear().getInt(0));
            } else {
                frame = null;
                onFrame(target.flip());
            }
        }
        return this;
    }

    private void onNumber(int value) {
        if (hasMagic) {
            require(!hasEnded && value > 0 && value <= MAX_FRAME_BYTES);
            frame = ByteBuffer.allocate(value);
        } else if (value != SnapshotWriter.MAGIC) {
            throw new IllegalStateException(
                    "The snapshot is not that of a service: it was written by another state machine, or by a newer release of this library");
        }
        hasMagic = true;
    }

    private void onFrame(ByteBuffer in) {
        byte kind = in.get();
        require((kind == SnapshotWriter.HEADER) == (state == null));
        switch (kind) {
            case SnapshotWriter.HEADER ->
                state = new ServiceState(definition, StateHeader.decode(bytes(in, in.remaining())), place);
            case SnapshotWriter.TABLE -> {
                table = Json.text(bytes(in, in.remaining()));
                require(state != null && state.tables().containsKey(table));
            }
            case SnapshotWriter.ROW -> onRow(in);
            case SnapshotWriter.END -> hasEnded = true;
            default -> throw malformed();
        }
    }

    private void onRow(ByteBuffer in) {
        if (state == null || table == null || in.remaining() < Long.BYTES + Integer.BYTES) {
            throw malformed();
        }
        long expiresAt = in.getLong();
        byte[] key = bytes(in, in.getInt());
        StoredRow row = TablePlace.row(state.definition().table(table), key, bytes(in, in.remaining()), expiresAt);
        state.install(table, state.data(table).with(row));
    }

    private static byte[] bytes(ByteBuffer in, int length) {
        require(length >= 0 && length <= in.remaining());
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    long heapBytes() {
        return state == null ? 0 : state.heapBytes();
    }

    /** After the last chunk. */
    ServiceState finish() {
        require(hasEnded && number.position() == 0);
        return Objects.requireNonNull(state);
    }

    private static void require(boolean isWellFormed) {
        if (!isWellFormed) {
            throw malformed();
        }
    }

    private static IllegalStateException malformed() {
        return new IllegalStateException("The snapshot of the service is malformed or incomplete");
    }
}
