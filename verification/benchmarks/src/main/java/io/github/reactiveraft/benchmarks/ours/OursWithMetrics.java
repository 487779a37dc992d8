package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.Operation;
import io.github.reactiveraft.benchmarks.system.RunningMember;

/** This library with the meters of every member in a Prometheus registry, which is scraped only at the start. */
public final class OursWithMetrics extends Ours {

    /** Made by the service loader. */
    public OursWithMetrics() {}

    @Override
    public String name() {
        return "ours-metrics";
    }

    @Override
    public RunningMember serve(MemberSpec member) {
        RunningMember running = super.serve(member);
        if (running.operate(Operation.SCRAPE, "") == 0) {
            throw new IllegalStateException("The registry has no meters of Raft");
        }
        return running;
    }
}
