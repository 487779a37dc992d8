package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.HeapBudget;

/** Counts each byte of a state many times, so that a few rows fill the heap of a simulated process. */
record ScaledBudget(HeapBudget budget, long scale) implements HeapBudget {
    @Override
    public void resize(long stateBytes) {
        budget.resize(stateBytes * scale);
    }

    @Override
    public void restored(long stateBytes) {
        budget.restored(stateBytes * scale);
    }

    @Override
    public long room() {
        return budget.room() / scale;
    }

    @Override
    public long reserve() {
        return budget.reserve() / scale;
    }
}
