package io.github.reactiveraft.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import org.junit.jupiter.api.Test;

class JoinTurnTest {

    private static final long SECOND = 1_000_000_000;

    private final ProcessHeap heap = ProcessHeap.simulated();
    private final HeapAccount first = new HeapAccount(heap);
    private final HeapAccount second = new HeapAccount(heap);

    @Test
    void replicaKeepsTheTurnWhileItMakesProgress() {
        for (long now = 0; now < 20 * SECOND; now += 2 * SECOND) {
            assertThat(first.tryJoin(now)).isTrue();
            assertThat(second.tryJoin(now)).isFalse();
        }
        first.endJoin();

        assertThat(second.tryJoin(20 * SECOND)).isTrue();
    }

    @Test
    void stalledReplicaLosesTheTurn() {
        assertThat(first.tryJoin(0)).isTrue();
        assertThat(second.tryJoin(100 * SECOND)).isFalse();

        assertThat(second.tryJoin(103 * SECOND)).isTrue();
        first.endJoin();
        assertThat(first.tryJoin(3 * SECOND)).isFalse();
    }
}
