package io.github.reactiveraft.benchmarks.etcd;

import io.github.reactiveraft.benchmarks.contract.MeasuredSystemContract;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(value = "isInstalled", disabledReason = "there is no program etcd on the path")
class EtcdSystemTest implements MeasuredSystemContract {

    @Override
    public MeasuredSystem<RunningMember, Caller> system() {
        return new EtcdSystem();
    }

    @Override
    public long moveOf(long delta) {
        return 1;
    }

    static boolean isInstalled() {
        return EtcdServer.isInstalled();
    }
}
