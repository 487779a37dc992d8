package io.github.reactiveraft.benchmarks.aeron;

import io.github.reactiveraft.benchmarks.contract.MeasuredSystemContract;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;

class AeronOneThreadSystemTest implements MeasuredSystemContract {

    @Override
    public MeasuredSystem system() {
        return new AeronOneThreadSystem();
    }

    @Override
    public boolean readsFromFollowers() {
        return false;
    }

    @Override
    public boolean isEmbeddable() {
        return false;
    }
}
