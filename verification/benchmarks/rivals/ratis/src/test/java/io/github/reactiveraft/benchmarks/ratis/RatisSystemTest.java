package io.github.reactiveraft.benchmarks.ratis;

import io.github.reactiveraft.benchmarks.contract.MeasuredSystemContract;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.RunningMember;

class RatisSystemTest implements MeasuredSystemContract {

    @Override
    public MeasuredSystem<RunningMember, Caller> system() {
        return new RatisSystem();
    }
}
