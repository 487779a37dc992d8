package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import java.util.Arrays;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** A table of rows with about 1 KB of random text. Each row counts its writes, so a lost or doubled one shows. */
final class RowService {

    static final int ROW_BYTES = 1_000;

    /** The count that is reported for a row with a wrong text. */
    static final int DAMAGED = -1;

    private static final Table<Integer, Value> ROWS = Table.of("rows", Integer.class, Value.class);

    static final Service SERVICE = Service.named("rows")
            .table(ROWS)
            .quota(1L << 40)
            .command(Fill.class, RowService::fill)
            .command(Put.class, (put, tx) -> {
                int count = tx.get(ROWS, put.key()).map(Value::count).orElse(0);
                tx.put(ROWS, put.key(), new Value(count + 1, put.seed(), put.text()));
                return tx.index();
            })
            .query(Counts.class, RowService::counts)
            .build();

    record Value(int count, int seed, String text) {}

    /** Adds rows whose texts the leader generates, which is faster than sending them. Returns its index. */
    record Fill(int from, int before) implements Command<Long> {}

    /** Replaces the text of a row. Returns its index. */
    record Put(int key, int seed, String text) implements Command<Long> {}

    /** How often each row was written, separated by commas. */
    record Counts(int from, int before) implements Query<String> {}

    private RowService() {}

    static String text(int key, int seed) {
        byte[] bytes = new byte[ROW_BYTES / 4 * 3];
        new SplittableRandom(((long) seed << 32) + key).nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes);
    }

    private static long fill(Fill fill, Transaction tx) {
        for (int key = fill.from(); key < fill.before(); key++) {
            tx.put(ROWS, key, new Value(1, 0, text(key, 0)));
        }
        return tx.index();
    }

    private static String counts(Counts query, View view) {
        int[] counts = new int[query.before() - query.from()];
        view.scan(ROWS, Range.all().from(query.from()).before(query.before())).forEach(row -> {
            Value value = row.value();
            counts[row.key() - query.from()] =
                    value.text().equals(text(row.key(), value.seed())) ? value.count() : DAMAGED;
        });
        return Arrays.stream(counts).mapToObj(Integer::toString).collect(Collectors.joining(","));
    }
}
