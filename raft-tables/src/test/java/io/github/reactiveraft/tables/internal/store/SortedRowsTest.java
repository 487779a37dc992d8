package io.github.reactiveraft.tables.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SortedRowsTest {

    private record Row(int key, long expiry, int step) {}

    @Test
    void rowsExpireInTheOrderOfTheirTimesAndAmongEqualsByKey() {
        Random random = new Random(1);
        SortedRows<Integer, Row> rows = SortedRows.empty(Integer::compare, Row::key, Row::expiry);
        Map<Integer, Row> model = new TreeMap<>();

        for (int step = 0; step < 10_000; step++) {
            int key = random.nextInt(2_000);
            long expiry = random.nextInt(4) == 0 ? SortedRows.NEVER : random.nextInt(100) - 50;
            Row next = random.nextInt(4) == 0 ? null : new Row(key, expiry, step);
            rows = rows.replace(rows.byKey().find(key), next);
            model.compute(key, (same, old) -> next);

            if (step < 100 || step % 200 == 0) {
                List<Row> expiring = model.values().stream()
                        .filter(row -> row.expiry() != SortedRows.NEVER)
                        .sorted(Comparator.comparingLong(Row::expiry))
                        .toList();
                assertThat(List.copyOf(rows.byKey().values())).isEqualTo(List.copyOf(model.values()));
                assertThat(List.copyOf(rows.byExpiry())).isEqualTo(expiring);
                assertThat(rows.nextExpiry())
                        .isEqualTo(
                                expiring.isEmpty()
                                        ? SortedRows.NEVER
                                        : expiring.get(0).expiry());
            }
        }
    }
}
