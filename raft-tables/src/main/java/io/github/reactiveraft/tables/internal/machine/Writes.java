package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.schema.Schema;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import io.github.reactiveraft.tables.internal.store.ValueChunks;
import io.github.reactiveraft.tables.internal.value.MessageBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the log holds in place of a command. {@code docs/internals/storage.md} has the format. Installing it runs no
 * handler, and needs no definition of its tables.
 */
final class Writes {

    /** The first byte, with which no JSON begins. So no client can submit writes. */
    private static final byte FORMAT = 1;

    private static final int APPLY_INDEX_AT = 1;

    private static final byte PUT = 'P';
    private static final byte REMOVE = 'R';
    private static final byte EXPIRE = 'X';
    private static final byte EVENT = 'E';
    private static final byte SCHEMA = 'S';
    private static final byte MIGRATING = 'M';
    private static final byte LOG_STATE = 'L';
    private static final byte RESUME = 'U';
    private static final byte OUTCOME = 'O';

    private static final byte[] NO_TOPIC = {};

    /** An array of this size is not copied, but becomes a part itself. */
    private static final int SHARED_BYTES = 512;

    private final List<ByteBuffer> parts = new ArrayList<>(2);
    private int byteCountOfParts;

    /** What follows the parts. */
    private ByteBuffer out = ByteBuffer.allocate(256);

    /** Where writes are in the log, and who gets their changes. */
    record Place(long term, long index, Consumer<ServiceMessage> watchers) {}

    /** @param base the index of the last command that the state had */
    Writes(long term, long base, long time) {
        out.put(FORMAT).putLong(0).putLong(term).putLong(base).putLong(time);
    }

    /** They name the index 0, so they are never installed. */
    static ByteBuffer none() {
        return new Writes(0, 0, 0).finish(Outcomes.BUSY, byteCount -> 0).get(0);
    }

    static boolean isWrites(MessageBytes command) {
        return command.length() > 0 && command.reader().readByte() == FORMAT;
    }

    int byteCount() {
        return byteCountOfParts + out.position();
    }

    void write(TableDefinition table, byte[] key, byte[] keyJson, @Nullable StoredRow row) {
        start(row == null ? REMOVE : PUT, table, key, keyJson);
        if (row != null) {
            put(row.valueChunks());
            room(Long.BYTES).putLong(row.expiresAt());
        }
    }

    /** @param keyJson empty for a table without a topic */
    void expire(String table, byte[] key, byte[] keyJson) {
        put(EXPIRE, Json.utf8(table));
        put(key);
        put(keyJson);
    }

    private void start(byte kind, TableDefinition table, byte[] key, byte[] keyJson) {
        put(kind, Json.utf8(table.name()));
        put(key);
        put(table.topic() == null ? NO_TOPIC : keyJson);
    }

    void event(String topic, byte[][] json) {
        put(EVENT, Json.utf8(topic));
        put(json);
    }

    void schema(Schema schema) {
        put(SCHEMA, schema);
    }

    void migrating(ServiceState.Migrating migrating) {
        put(MIGRATING, migrating);
    }

    void log(ServiceState.LogState log) {
        put(LOG_STATE, log);
    }

    void resume() {
        room(1).put(RESUME);
    }

    /** @param applyIndex gives the index at which so many bytes will be applied */
    List<ByteBuffer> finish(JsonMessage outcome, IntToLongFunction applyIndex) {
        put(OUTCOME, JsonMessage.bytesOf(outcome));
        endPart();
        parts.get(0).putLong(APPLY_INDEX_AT, applyIndex.applyAsLong(byteCount()));
        return parts;
    }

    private void put(byte kind, Record value) {
        put(kind, TypeMapper.of(value.getClass()).encode(value, Scope.LENIENT));
    }

    private void put(byte kind, byte[] first) {
        room(1).put(kind);
        put(first);
    }

    private void put(byte[] bytes) {
        room(Integer.BYTES).putInt(bytes.length);
        append(bytes);
    }

    private void put(byte[][] chunks) {
        room(Integer.BYTES).putInt(ValueChunks.length(chunks));
        for (byte[] chunk : chunks) {
            append(chunk);
        }
    }

    private void append(byte[] chunk) {
        if (chunk.length < SHARED_BYTES) {
            room(chunk.length).put(chunk);
        } else {
            endPart();
            parts.add(ByteBuffer.wrap(chunk));
            byteCountOfParts += chunk.length;
        }
    }

    private ByteBuffer room(int byteCount) {
        if (out.remaining() < byteCount) {
            endPart();
            out = ByteBuffer.allocate(Math.min(ValueChunks.CHUNK_BYTES, byteCountOfParts + byteCount));
        }
        return out;
    }

    private void endPart() {
        parts.add(out.slice(0, out.position()));
        byteCountOfParts += out.position();
        out = out.slice();
    }

    /**
     * Installs writes whole, if they are where the leader expected them and follow the writes that it computed them
     * upon. A leader builds only on writes that it has appended where it expected them, so the index of those tells
     * them from any others.
     *
     * @param history the id of the cluster
     * @return their outcome, or {@link Outcomes#BUSY} if nothing was installed
     */
    static JsonMessage install(MessageBytes writes, ServiceState state, String history, Place context) {
        ValueChunks.Reader in = writes.reader();
        in.readByte();
        long index = in.readLong();
        long term = in.readLong();
        long base = in.readLong();
        ServiceState.Position before = state.position();
        long time = Math.max(before.time(), in.readLong());
        if (index != context.index() || term != context.term() || base != before.index()) {
            // Reads wait for the first tick of a leader, because it moves the time. So that counts in any case.
            state.moveTo(new ServiceState.Position(history, before.index(), time));
            return Outcomes.BUSY;
        }
        state.moveTo(new ServiceState.Position(history, context.index(), time));
        for (byte kind = in.readByte(); kind != OUTCOME; kind = in.readByte()) {
            install(kind, in, state, context);
        }
        return JsonMessage.inChunks(bytes(in));
    }

    private static void install(byte kind, ValueChunks.Reader in, ServiceState state, Place context) {
        switch (kind) {
            case PUT, REMOVE, EXPIRE -> installRow(kind, in, state, context);
            case EVENT -> {
                String topic = in.readText(in.readInt());
                context.watchers().accept(Changes.event(topic, state.countChange(topic), ValueChunks.split(bytes(in))));
            }
            case SCHEMA -> state.bind(read(Schema.class, in));
            case MIGRATING -> state.migrating(read(ServiceState.Migrating.class, in));
            case LOG_STATE -> state.log(read(ServiceState.LogState.class, in));
            case RESUME -> state.resume();
            default ->
                throw new IllegalStateException(
                        "The log has a write of the unknown kind " + kind + ": upgrade this member's library");
        }
    }

    private static void installRow(byte kind, ValueChunks.Reader in, ServiceState state, Place context) {
        String table = in.readText(in.readInt());
        byte[] key = bytes(in);
        byte[] keyJson = bytes(in);
        byte[] value = kind == PUT ? bytes(in) : null;
        TableData.Slot slot = state.data(table).find(key);
        StoredRow old = slot.row();
        TableDefinition types = state.definition().table(table);
        // With the old key, the garbage collector has one array less to copy.
        StoredRow row =
                value == null ? null : TablePlace.row(types, old == null ? key : old.key(), value, in.readLong());
        state.install(table, slot.replace(row));
        if (keyJson.length > 0) {
            context.watchers().accept(state.change(topicOf(table, types), keyJson, key, row, kind == EXPIRE));
        }
    }

    /** The topic of a table's changes. The definition's text is preferred, because it is made and hashed only once. */
    private static String topicOf(String table, @Nullable TableDefinition types) {
        String known = types == null ? null : types.topic();
        return known == null ? Changes.tableTopic(table) : known;
    }

    private static <T extends Record> T read(Class<T> type, ValueChunks.Reader in) {
        return type.cast(TypeMapper.of(type).decode(bytes(in)));
    }

    private static byte[] bytes(ValueChunks.Reader in) {
        return in.read(in.readInt());
    }
}
