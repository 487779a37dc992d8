package io.github.reactiveraft.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import org.junit.jupiter.api.Test;

class HeapAccountTest {

    @Test
    void memoryThatOneGroupGivesBackLetsAnotherGoOn() {
        ProcessHeap heap = ProcessHeap.simulated();
        HeapAccount first = new HeapAccount(heap);
        HeapAccount second = new HeapAccount(heap);
        long half = first.transactionLimit() / 2;
        assertThat(first.tryHold(half)).isTrue();
        assertThat(second.tryHold(half + 100)).isFalse();

        assertThat(first.tryHold(100)).isTrue();

        assertThat(second.tryHold(half + 100)).isTrue();
    }
}
