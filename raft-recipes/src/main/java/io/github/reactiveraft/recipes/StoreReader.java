package io.github.reactiveraft.recipes;

import java.nio.ByteBuffer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds a store from the chunks of a snapshot. It keeps only the bytes of the record that a chunk has cut. */
final class StoreReader {
    private static final int STEP_BYTES = 64 << 10;

    /** In write mode. */
    private ByteBuffer unread = ByteBuffer.allocate(2 * STEP_BYTES);

    private @Nullable RecipeState store;
    private final Function<RecipeState.Position, RecipeState> emptyStore;

    StoreReader(Function<RecipeState.Position, RecipeState> emptyStore) {
        this.emptyStore = emptyStore;
    }

    StoreReader read(ByteBuffer chunk) {
        for (int from = chunk.position(); from < chunk.limit(); from += STEP_BYTES) {
            append(chunk.slice(from, Math.min(STEP_BYTES, chunk.limit() - from)));
            ByteBuffer in = unread.duplicate().flip();
            readWholeRecords(in);
            if (store != null) {
                store.commit();
            }
            if (in.position() > 0) {
                unread.flip().position(in.position()).compact();
            }
        }
        return this;
    }

    long byteCount() {
        return store == null ? 0 : store.byteCount();
    }

    /** After the last chunk. */
    RecipeState finish() {
        if (store == null || unread.position() > 0) {
            throw new IllegalArgumentException("The snapshot of the recipes ends within a record");
        }
        return store;
    }

    private void append(ByteBuffer bytes) {
        if (unread.remaining() < bytes.remaining()) {
            unread = ByteBuffer.allocate(2 * unread.capacity()).put(unread.flip());
        }
        unread.put(bytes);
    }

    private void readWholeRecords(ByteBuffer in) {
        try {
            while (in.mark().hasRemaining()) {
                if (store == null) {
                    store = emptyStore.apply(Schema.CODEC.read(in, RecipeState.Position.class));
                } else {
                    store.put(Schema.CODEC.read(in, Row.class));
                }
            }
        } catch (RecordCodec.Incomplete cut) {
            in.reset();
        }
    }
}
