package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.KeyValueStore;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.TreePMap;

class SessionEndOnDiskTest {

    private static final int ITEMS = 100;
    private static final int ITEM_BYTES = 10_000;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void takenItemsGoBackToTheStoreOneByOne(boolean isClosed) {
        MeasuredStore store = new MeasuredStore();
        HandFedMachine state = new HandFedMachine().withoutTwin();
        state.machine.storedState().open(store);
        SessionRules.Id session = state.apply(new SessionRules.Open(1_000));
        for (int n = 1; n <= ITEMS; n++) {
            state.apply(new QueueRules.Offer("queue/q", new EncodedValue(new byte[ITEM_BYTES]), 0));
            state.apply(new ClaimRules.Acquire(session, n, new QueueRules.NextItem("queue/q"), true));
        }
        assertThat(state.machine.state().table(QueueRules.Taken.class).all()).hasSize(ITEMS);

        state.pass(isClosed ? 0 : 2_000);
        state.apply(new SessionRules.Close(session));

        assertThat(state.machine.state().table(QueueRules.Item.class).all()).hasSize(ITEMS);
        assertThat(store.largestBatchBytes).isBetween(ITEM_BYTES, 3 * ITEM_BYTES);
    }

    /** Values that are written without a read between them were on the heap together. */
    private static final class MeasuredStore implements KeyValueStore {
        private TreePMap<byte[], byte[]> entries = TreePMap.empty(KeyRange.ORDER);
        private int batchBytes;
        private int largestBatchBytes;

        @Override
        public void put(byte[] key, byte[] value) {
            entries = entries.plus(key, value);
            batchBytes += value.length;
            largestBatchBytes = Math.max(largestBatchBytes, batchBytes);
        }

        @Override
        public void remove(byte[] key) {
            entries = entries.minus(key);
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            batchBytes = 0;
            return entries.get(key);
        }

        @Override
        public Iterator<Map.Entry<byte[], byte[]>> scan(KeyRange range, boolean isDescending) {
            assertThat(isDescending).isFalse();
            return range.of(entries).entrySet().iterator();
        }
    }
}
