package io.github.reactiveraft.benchmarks.aeron;

import io.github.reactiveraft.benchmarks.contract.MeasuredSystemContract;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.RunningMember;

class AeronSystemTest implements MeasuredSystemContract {

    @Override
    public MeasuredSystem<RunningMember, Caller> system() {
        return new AeronSystem();
    }
}
