package io.github.reactiveraft.benchmarks.etcd;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.RunningMember;

/** A member in a child process. */
record EtcdMember(Endpoint endpoint) implements RunningMember {

    @Override
    public boolean isLeader() {
        return endpoint.isLeader();
    }

    /** Not supported, because the server is another process. */
    @Override
    public Caller embedded() {
        throw new UnsupportedOperationException("etcd runs in another process");
    }

    @Override
    public long allocatedBytes() {
        return -1;
    }
}
