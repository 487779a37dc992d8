package io.github.reactiveraft.core.runtime.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.SnapshotPolicy;
import org.junit.jupiter.api.Test;

class TrailingLogTest {

    private final TrailingLog log = new TrailingLog(SnapshotPolicy.defaults());
    private long index;

    private void apply(int count, int bytesEach) {
        for (int i = 0; i < count; i++) {
            log.applied(++index, 1, bytesEach);
        }
    }

    @Test
    void smallEntriesAreKeptByTheirNumber() {
        apply(50_000, 100);

        assertThat(index - log.lastDropped(index)).isEqualTo(10_000);
    }

    @Test
    void largeEntriesAreKeptByTheirSizeWhateverCameBeforeAndAfter() {
        apply(500_000, 10);
        apply(2_000, 1 << 20);
        apply(100, 10);

        assertThat(index - log.lastDropped(index)).isBetween(100L + 60, 100L + 66);
    }
}
