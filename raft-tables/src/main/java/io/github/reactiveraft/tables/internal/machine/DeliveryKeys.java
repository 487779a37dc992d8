package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Makes the parts of the ids of deliveries, which consumers use as idempotency keys. */
final class DeliveryKeys {

    /** A stamp has 19 digits, and so differs from any time in milliseconds. */
    private static final long FIRST_SOURCE = 10_000_000_000_000_000L;

    private DeliveryKeys() {}

    /**
     * What workers of all releases put into the id of an event, before its index and its number. It ends with the
     * length of that number, because an application may append digits to the id.
     */
    static long stampOf(ServiceState state, String consumer, long number) {
        return hasSources(state)
                ? 100 * numberOf(state, consumer) + Long.toString(number).length()
                : state.position().time();
    }

    /** Whether the ids of new events name this group, so that others recognise them. */
    static boolean hasSources(ServiceState state) {
        return state.log().isPresent() && !state.position().history().isEmpty();
    }

    /** Of the ids of the events that this group emits for a consumer. */
    static String sourceOf(ServiceState state, String consumer) {
        String history = state.position().history();
        return history.isEmpty() ? "" : consumer + "-" + numberOf(state, consumer);
    }

    private static long numberOf(ServiceState state, String consumer) {
        StoredRow renewed = state.data(OwnTables.PINNED_KEYS.name()).get(rowKeyOf(consumer));
        long offset = renewed == null ? 0 : ByteBuffer.wrap(renewed.value()).getLong();
        return FIRST_SOURCE
                + Long.remainderUnsigned(
                        ClusterId.parse(state.position().history()).low() + offset, FIRST_SOURCE);
    }

    /**
     * Gives the next consumer of this name another source for its delivery ids. Its events may be numbered from 1
     * again, so with the old source, groups would take the new ids for ones that they have seen long ago.
     */
    static void renewSource(Draft draft, String consumer) {
        if (draft.version >= LibraryFeature.COMPACT_KEYS.version()) {
            byte[] offset =
                    ByteBuffer.allocate(Long.BYTES).putLong(draft.index()).array();
            draft.put(OwnTables.PINNED_KEYS, TableDefinition.opaqueRow(rowKeyOf(consumer), offset, SortedRows.NEVER));
        }
    }

    static boolean isRowOfSource(byte[] rowKey) {
        byte[] start = rowKeyOf("");
        return rowKey.length >= start.length && Arrays.equals(rowKey, 0, start.length, start, 0, start.length);
    }

    /** The key of a consumer's source in the table of pinned keys, whose other keys all begin with a hash. */
    private static byte[] rowKeyOf(String consumer) {
        return Json.utf8("source of " + consumer);
    }
}
