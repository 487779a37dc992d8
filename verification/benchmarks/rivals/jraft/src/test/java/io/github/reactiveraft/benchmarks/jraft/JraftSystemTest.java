package io.github.reactiveraft.benchmarks.jraft;

import io.github.reactiveraft.benchmarks.contract.MeasuredSystemContract;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.RunningMember;

class JraftSystemTest implements MeasuredSystemContract {

    @Override
    public MeasuredSystem<RunningMember, Caller> system() {
        return new JraftSystem();
    }
}
