package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.internal.ServiceBytes;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Writes a snapshot chunk by chunk, on any thread. Format 1 is a sequence of frames, each with a length i32 and a kind
 * u8, big-endian: the header; for each table with rows, its name and its rows; and the end.
 */
final class SnapshotWriter {

    static final byte HEADER = 'H';
    static final byte TABLE = 'T';
    static final byte ROW = 'R';
    static final byte END = 'E';

    private static final int CHUNK_BYTES = 64 << 10;

    private SnapshotWriter() {}

    /** Captures the state at once. */
    static Flux<ByteBuffer> chunks(ServiceState state) {
        StateHeader header = state.header();
        return Flux.concat(
                Mono.fromSupplier(() -> ByteBuffer.allocate(Integer.BYTES).putInt(0, ServiceBytes.STATE)),
                Mono.fromSupplier(() -> frame(HEADER, header.encode())),
                Flux.fromIterable(state.tables().entrySet())
                        .filter(table -> table.getValue().size() > 0)
                        .concatMap(table -> rows(table.getValue()).startWith(frame(TABLE, Json.utf8(table.getKey())))),
                Mono.fromSupplier(() -> frame(END, new byte[0])));
    }

    private static ByteBuffer frame(byte kind, byte[] payload) {
        return ByteBuffer.allocate(Integer.BYTES + 1 + payload.length)
                .putInt(1 + payload.length)
                .put(kind)
                .put(payload)
                .flip();
    }

    private static Flux<ByteBuffer> rows(TableData table) {
        return Flux.generate(() -> table.select(KeyRange.ALL).iterator(), (rest, sink) -> {
            sink.next(chunk(rest));
            if (!rest.hasNext()) {
                sink.complete();
            }
            return rest;
        });
    }

    /** A row is its expiry i64, the length i32 of its key, the key and the value. */
    private static ByteBuffer chunk(Iterator<StoredRow> rest) {
        List<StoredRow> rows = new ArrayList<>();
        int byteCount = 0;
        while (rest.hasNext() && byteCount < CHUNK_BYTES) {
            StoredRow row = rest.next();
            rows.add(row);
            byteCount += Integer.BYTES + frameLength(row);
        }
        ByteBuffer chunk = ByteBuffer.allocate(byteCount);
        for (StoredRow row : rows) {
            chunk.putInt(frameLength(row))
                    .put(ROW)
                    .putLong(row.expiresAt())
                    .putInt(row.key().length)
                    .put(row.key())
                    .put(row.value());
        }
        return chunk.flip();
    }

    private static int frameLength(StoredRow row) {
        return 1 + Long.BYTES + Integer.BYTES + row.key().length + row.valueLength();
    }
}
