package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.store.DiskTable;
import io.github.reactiveraft.tables.internal.store.HeapTable;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DiskTableTest {

    private final MemoryStore store = new MemoryStore();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void behavesLikeATableOnTheHeapThroughCommitsRollbacksAndRestarts(long seed) {
        Random random = new Random(seed);
        TableData heap = HeapTable.empty(1);
        DiskTable disk = DiskTable.open(store, "t");
        for (int transaction = 0; transaction < 400; transaction++) {
            TableData nextHeap = heap;
            DiskTable nextDisk = disk;
            for (int write = random.nextInt(8); write >= 0; write--) {
                byte[] key = key(random);
                StoredRow row = random.nextInt(3) == 0 ? row(key, random) : null;
                nextHeap = nextHeap.replace(nextHeap.get(key), row);
                nextDisk = nextDisk.replace(nextDisk.get(key), row);
                assertSame(nextDisk, nextHeap, random);
                assertSame(disk, heap, random);
            }
            if (random.nextInt(4) > 0) {
                heap = nextHeap;
                disk = nextDisk.committed();
            }
            if (random.nextInt(50) == 0) {
                disk.save(store);
                disk = DiskTable.open(store, "t");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void takingTheFirstRowDoesNotStepOverAllThatWereTakenBefore(boolean isEachCommitted) {
        int count = 2_000;
        TableData queue = DiskTable.open(store, "queue");
        for (int n = 0; n < count; n++) {
            byte[] key = {(byte) (n >> 8), (byte) n};
            queue = queue.with(new StoredRow(key, key, n, new byte[0][])).committed();
        }

        while (queue.size() > 0) {
            queue = queue.replace(queue.select(KeyRange.ALL).iterator().next(), null);
            queue = isEachCommitted ? queue.committed() : queue;
        }

        assertThat(store.stepCount).isLessThan(100L * count);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void scansSkipRemovedRowsInAnyPlaceAlsoAfterARestart(boolean isDescending) {
        DiskTable table = DiskTable.open(store, "t");
        List<StoredRow> rows = IntStream.range(0, 10_000)
                .mapToObj(n -> new StoredRow(new byte[] {(byte) (n >> 8), (byte) n}, new byte[0], n, new byte[0][]))
                .toList();
        for (StoredRow row : rows) {
            table = table.replace(null, row).committed();
        }
        for (StoredRow row : rows) {
            table = row.expiresAt() % 4_000 == 1_000
                    ? table
                    : table.replace(row, null).committed();
        }
        table.save(store);
        MemoryStore copy = store.copy();

        assertThat(texts(DiskTable.open(copy, "t").select(TableData.BY_KEY, KeyRange.ALL, isDescending)))
                .hasSize(3);
        assertThat(copy.stepCount).isLessThan(500);
    }

    @Test
    void otherIndexesReplaceTheStoredOnes() {
        DiskTable table = DiskTable.open(store, "t")
                .indexed("old", row -> row)
                .replace(null, indexed(1, 1))
                .replace(null, indexed(2, 2))
                .committed();

        table = table.indexed("new", row -> indexed(row.key()[0], 3 - row.key()[0]));

        assertThat(texts(table.select(0, KeyRange.ALL, false))).isEqualTo(texts(List.of(indexed(2, 1), indexed(1, 2))));
        table.cleared();
        assertThat(store.scan(KeyRange.ALL, false)).isExhausted();
    }

    private static StoredRow indexed(int key, int indexKey) {
        return new StoredRow(new byte[] {(byte) key}, new byte[0], 5, new byte[][] {{(byte) indexKey}});
    }

    /** Few keys, among them the empty one, prefixes of others, and the least and the greatest byte. */
    private static byte[] key(Random random) {
        byte[] key = new byte[random.nextInt(4)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (random.nextInt(3) - 1);
        }
        return key;
    }

    private static StoredRow row(byte[] key, Random random) {
        byte[] indexKey =
                random.nextInt(4) == 0 ? new byte[0] : Json.concat(new byte[] {(byte) (random.nextInt(3) - 1)}, key);
        return new StoredRow(
                key, key(random), random.nextBoolean() ? SortedRows.NEVER : random.nextInt(5), new byte[][] {indexKey});
    }

    private static void assertSame(TableData disk, TableData heap, Random random) {
        KeyRange from = KeyRange.ALL.from(key(random));
        KeyRange range = random.nextBoolean() ? from : from.before(key(random));
        int index = random.nextInt(2) - 1;
        boolean isDescending = random.nextInt(4) == 0;
        Function<TableData, List<?>> facts = table -> List.of(
                texts(table.select(index, range, isDescending)),
                table.select(index, range, false).size(),
                texts(table.byExpiry()),
                table.nextExpiry(),
                table.size(),
                table.byteCount(),
                table.digest());
        assertThat(facts.apply(disk)).isEqualTo(facts.apply(heap));
    }

    private static List<String> texts(Collection<StoredRow> rows) {
        return rows.stream()
                .map(row ->
                        Arrays.deepToString(new Object[] {row.key(), row.value(), row.expiresAt(), row.indexKeys()}))
                .toList();
    }

    @Test
    void scatteredRemovalsDoNotMakeItForgetWhatAQueueHasTaken() {
        TableData table = DiskTable.open(store, "t");
        List<StoredRow> rows = IntStream.range(0, 60_000)
                .mapToObj(n -> new StoredRow(new byte[] {(byte) (n >> 8), (byte) n}, new byte[0], n, new byte[0][]))
                .toList();
        for (StoredRow row : rows) {
            table = table.replace(null, row).committed();
        }
        for (int n = 0; n < rows.size(); n += n < 10_000 ? 1 : 2) {
            table = table.replace(rows.get(n), null).committed();
        }
        store.stepCount = 0;

        table.replace(table.select(KeyRange.ALL).iterator().next(), null);

        assertThat(store.stepCount).isLessThan(200);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void firstRowIsCheapAfterAPurgeInAnyOrder(boolean isShuffled, boolean isDescending) {
        DiskTable table = DiskTable.open(store, "t");
        List<StoredRow> rows = IntStream.range(0, 20_000)
                .mapToObj(n -> new StoredRow(
                        new byte[] {(byte) (n >> 8), (byte) n}, new byte[0], SortedRows.NEVER, new byte[0][]))
                .collect(Collectors.toCollection(ArrayList::new));
        for (StoredRow row : rows) {
            table = table.replace(null, row).committed();
        }
        StoredRow kept = rows.remove(10_000);
        rows.sort(Comparator.comparingInt(row -> row.key()[1] & 3));
        if (isShuffled) {
            Collections.shuffle(rows, new Random(1));
        }
        for (StoredRow row : rows) {
            table = table.replace(row, null).committed();
        }
        DiskTable ofReader = table.on(store.copy());
        table = table.replace(kept, kept).committed();
        ofReader.select(TableData.BY_KEY, KeyRange.ALL, isDescending).iterator().next();
        table = table.replace(kept, kept).committed();
        store.stepCount = 0;

        StoredRow first = table.select(TableData.BY_KEY, KeyRange.ALL, isDescending)
                .iterator()
                .next();

        assertThat(first.key()).isEqualTo(kept.key());
        assertThat(store.stepCount).isLessThan(300);
    }
}
