package io.github.reactiveraft.tables.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowCacheTest {

    private static final byte[] KEY = {1};

    /** What a frozen reader of the database would find. */
    private record Moment(long version, Map<Integer, byte[]> rows) {}

    @ParameterizedTest
    @CsvSource({"20, 40000", "3000, 20", "300, 2000"})
    void everyReaderGetsTheValueOfItsMomentOrNone(int keyCount, int maxBytes) {
        Random random = new Random(keyCount);
        RowCache cache = new RowCache(300_000);
        Map<Integer, byte[]> rows = new HashMap<>();
        Moment frozen = new Moment(cache.version(), Map.of());
        int hitCount = 0;
        for (int step = 0; step < 8_000_000 / (maxBytes + 50) + 2_000; step++) {
            int written = random.nextInt(keyCount);
            cache.written(
                    key(written),
                    rows.compute(written, (key, old) -> random.nextInt(5) == 0 ? null : bytes(random, maxBytes)));
            if (step % keyCount == 0) {
                frozen = new Moment(cache.version(), Map.copyOf(rows));
            }
            Moment reader = random.nextBoolean() ? frozen : new Moment(cache.version(), rows);
            int read = random.nextInt(keyCount);
            byte[] stored = reader.rows().get(read);
            byte[] cached = cache.get(key(read), reader.version());
            if (cached != null) {
                assertThat(cached).isEqualTo(stored);
                hitCount++;
            } else if (stored != null) {
                cache.read(key(read), stored, reader.version());
            }
        }

        assertThat(hitCount).isGreaterThan(100);
    }

    @Test
    void aValueThatLooksLikeAnEntryDoesNotTakeThePlaceOfAnOverwrittenOne() {
        RowCache cache = new RowCache(0);
        cache.written(new byte[] {2}, new byte[0]);
        cache.written(KEY, new byte[] {7});
        byte[] lookalike = Arrays.copyOf(new byte[] {0, 1, 0, 1, KEY[0], 8}, 30_000);

        for (int i = 0; i < 5; i++) {
            cache.written(new byte[] {3}, lookalike);
        }

        assertThat(cache.get(KEY, RowCache.LATEST)).isNull();
    }

    private static byte[] key(int number) {
        return Integer.toString(number).getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] bytes(Random random, int maxBytes) {
        byte[] bytes = new byte[random.nextInt(maxBytes)];
        random.nextBytes(bytes);
        return bytes;
    }
}
