package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.internal.json.Hashes;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.DeliveryKey;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys with their outcomes; {@code docs/internals/storage.md} has the bytes.
 *
 * <p>The id of a delivery is pinned for as long as its event can be delivered again, and its retention begins only
 * after that. For its own events, a group knows when they are acknowledged. For another group's events, it relies on a
 * rule: an event is delivered only after all events that are a {@link DeliveryKey#window window} older have been
 * acknowledged. When such a key expires, its number is kept, so that a worker which was paused for all that time cannot
 * run its command again.
 */
record KeptKeys(Draft draft) {

    private static final KeyType TEXT = new KeyType(TypeMapper.of(String.class));
    private static final int KEY_BYTES = 16;
    private static final int HASH_BYTES = 8;
    private static final long THIN_OUT_BYTES = 4 << 20;
    private static final int THIN_OUT_ROWS = 8;
    private static final int SMALL_OUTCOME_BYTES = 256;
    private static final String RESULT = "{\"result\":";

    // The bits in the first byte of a value.
    private static final int HAS_VALUE_HASH = 1;
    private static final int IS_RESULT = 2;
    private static final byte IS_ALIAS = 4;

    static byte[] rowKey(String key, @Nullable DeliveryKey delivery) {
        return delivery == null
                ? hash(key, KEY_BYTES)
                : Json.concat(hash(delivery.source(), HASH_BYTES), bytesOf(delivery.number()), hash(key, HASH_BYTES));
    }

    private static byte[] hash(String text, int length) {
        return Arrays.copyOf(Hashes.sha256(TEXT.encode(text)), length);
    }

    private static byte[] bytesOf(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private TableData pinned() {
        return draft.state.data(OwnTables.PINNED_KEYS.name());
    }

    /** The hashes in the result are shortened. */
    Optional<BuiltIn.KeptOutcome> find(byte[] rowKey) {
        return Optional.ofNullable(draft.state.data(OwnTables.KEYS.name()).get(rowKey))
                .or(() -> Optional.ofNullable(rowKey.length == KEY_BYTES ? null : pinned().get(rowKey)))
                .map(row -> row.valueLength() > 0
                        ? row
                        : draft.state.data(OwnTables.KEYS.name()).get(outcomeKey(rowKey)))
                .map(StoredRow::value)
                .map(value -> value[0] == IS_ALIAS ? valueOf(Arrays.copyOfRange(value, 1, value.length)) : value)
                .map(KeptKeys::decode);
    }

    /** Null if the key has expired, or has become an alias itself since. */
    private byte @Nullable [] valueOf(byte[] rowKey) {
        StoredRow row = draft.state.data(OwnTables.KEYS.name()).get(rowKey);
        return row == null || row.valueLength() == 0 || row.value()[0] == IS_ALIAS ? null : row.value();
    }

    void keepAlias(String alias, byte[] rowKey, PendingTransaction tx) {
        tx.putOwn(
                OwnTables.KEYS,
                TableDefinition.opaqueRow(
                        rowKey(alias, null), Json.concat(new byte[] {IS_ALIAS}, rowKey), draft.time()));
    }

    void keep(byte[] rowKey, @Nullable DeliveryKey delivery, BuiltIn.KeptOutcome outcome, PendingTransaction tx) {
        boolean isPinned = delivery != null && delivery.number() > acknowledgedUpTo(delivery);
        tx.putOwn(
                isPinned ? OwnTables.PINNED_KEYS : OwnTables.KEYS,
                TableDefinition.opaqueRow(rowKey, encode(outcome), isPinned ? SortedRows.NEVER : draft.time()));
    }

    /** Null if the event is of another group. */
    private Definition.@Nullable Outbox outboxOf(DeliveryKey key) {
        String consumer = key.source().substring(0, key.source().lastIndexOf('-'));
        return key.source().equals(DeliveryKeys.sourceOf(draft.state, consumer))
                ? draft.state.definition().outboxes().get(consumer)
                : null;
    }

    boolean isWaiting(DeliveryKey key) {
        Definition.Outbox own = outboxOf(key);
        return own != null && draft.get(own.table(), key.number()).isPresent();
    }

    private long acknowledgedUpTo(DeliveryKey key) {
        Definition.Outbox own = outboxOf(key);
        if (own == null) {
            return key.number() - key.window();
        }
        return ConsumerCommands.firstUnfinished(own, draft.state) - 1;
    }

    /** Begins the retention of a portion of the keys from the same source whose events cannot come again. */
    void unpinBefore(DeliveryKey key) {
        Iterator<StoredRow> rows =
                pinned().select(upTo(key, acknowledgedUpTo(key))).iterator();
        for (int count = 0; draft.hasRoom(count) && rows.hasNext(); count++) {
            StoredRow row = rows.next();
            draft.expire(OwnTables.PINNED_KEYS.name(), row);
            draft.put(OwnTables.KEYS, TableDefinition.opaqueRow(row.key(), row.value(), draft.time()));
        }
    }

    /**
     * A window of large outcomes could fill the heap. So those that a batch of events has overtaken are kept only for
     * the retention. Their keys stay pinned, and a repetition after that is rejected.
     */
    void thinOutBefore(DeliveryKey key) {
        if (pinned().byteCount() < THIN_OUT_BYTES || outboxOf(key) != null) {
            return;
        }
        KeyRange overtaken = upTo(key, key.number() - ConsumerCommands.BATCH_EVENTS);
        pinned().select(TableData.BY_KEY, overtaken, true).stream()
                .limit(THIN_OUT_ROWS)
                .filter(row -> row.valueLength() > SMALL_OUTCOME_BYTES)
                .forEach(row -> {
                    draft.put(
                            OwnTables.KEYS,
                            TableDefinition.opaqueRow(outcomeKey(row.key()), row.value(), draft.time()));
                    draft.put(
                            OwnTables.PINNED_KEYS, TableDefinition.opaqueRow(row.key(), new byte[0], SortedRows.NEVER));
                });
    }

    /** The keys from the same source, up to an event. */
    private static KeyRange upTo(DeliveryKey key, long number) {
        byte[] source = hash(key.source(), HASH_BYTES);
        return KeyRange.ALL.after(source).upTo(Json.concat(source, bytesOf(Math.max(0, number))));
    }

    private static byte[] outcomeKey(byte[] rowKey) {
        return Arrays.copyOf(Hashes.sha256(rowKey), KEY_BYTES);
    }

    /** Whether a key is kept, perhaps without its outcome. */
    boolean has(byte[] rowKey) {
        return pinned().get(rowKey) != null
                || draft.state.data(OwnTables.KEYS.name()).get(rowKey) != null;
    }

    /** Whether this group has kept or forgotten a key with the present source of a consumer. */
    boolean knowsSourceOf(String consumer) {
        byte[] source = hash(DeliveryKeys.sourceOf(draft.state, consumer), HASH_BYTES);
        KeyRange all = KeyRange.ALL.after(source).upTo(Json.concat(source, bytesOf(Long.MAX_VALUE)));
        return pinned().get(source) != null
                || pinned().select(all).iterator().hasNext()
                || draft.state
                        .data(OwnTables.KEYS.name())
                        .select(all)
                        .iterator()
                        .hasNext();
    }

    /** Whether a key is pinned. The other rows of that table are about sources, have no outcomes, and stay for ever. */
    static boolean hasPinned(ServiceState state) {
        return state.data(OwnTables.PINNED_KEYS.name()).select(KeyRange.ALL).stream()
                .anyMatch(row -> row.key().length > HASH_BYTES && !DeliveryKeys.isRowOfSource(row.key()));
    }

    /** A worker has acknowledged events. */
    void unpinAcknowledged(String consumer) {
        String source = pinned().size() == 0 ? "" : DeliveryKeys.sourceOf(draft.state, consumer);
        if (!source.isEmpty()) {
            unpinBefore(new DeliveryKey(source, 0, ""));
        }
    }

    void expired(byte[] rowKey) {
        if (rowKey.length > KEY_BYTES && !mayHaveForgotten(rowKey)) {
            draft.put(
                    OwnTables.PINNED_KEYS,
                    TableDefinition.opaqueRow(Arrays.copyOf(rowKey, HASH_BYTES), numberIn(rowKey), SortedRows.NEVER));
        }
    }

    /**
     * For the id of a delivery: whether its event was acknowledged more than a retention ago, and a key has expired
     * since.
     */
    boolean mayHaveForgotten(byte[] rowKey) {
        StoredRow latest = pinned().get(Arrays.copyOf(rowKey, HASH_BYTES));
        return latest != null && KeyRange.ORDER.compare(numberIn(rowKey), latest.value()) <= 0;
    }

    private static byte[] numberIn(byte[] rowKey) {
        return Arrays.copyOfRange(rowKey, HASH_BYTES, HASH_BYTES + Long.BYTES);
    }

    private static byte[] encode(BuiltIn.KeptOutcome outcome) {
        boolean hasValueHash = !outcome.value().isEmpty() && !outcome.value().equals(outcome.text());
        String json = outcome.json();
        boolean isResult = json.startsWith(RESULT);
        return Json.concat(
                new byte[] {(byte) ((hasValueHash ? HAS_VALUE_HASH : 0) | (isResult ? IS_RESULT : 0))},
                HexFormat.of().parseHex(outcome.text(), 0, 2 * HASH_BYTES),
                HexFormat.of().parseHex(outcome.value(), 0, hasValueHash ? 2 * HASH_BYTES : 0),
                Json.utf8(isResult ? json.substring(RESULT.length(), json.length() - 1) : json));
    }

    private static BuiltIn.KeptOutcome decode(byte[] value) {
        int end = 1 + ((value[0] & HAS_VALUE_HASH) == 0 ? 1 : 2) * HASH_BYTES;
        String json = Json.text(Arrays.copyOfRange(value, end, value.length));
        return new BuiltIn.KeptOutcome(
                HexFormat.of().formatHex(value, end - HASH_BYTES, end),
                HexFormat.of().formatHex(value, 1, 1 + HASH_BYTES),
                (value[0] & IS_RESULT) == 0 ? json : RESULT + json + "}");
    }
}
