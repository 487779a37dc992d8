package io.github.reactiveraft.benchmarks.etcd;

import io.etcd.jetcd.ByteSequence;
import io.github.reactiveraft.benchmarks.rivals.Daemons;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.Completion;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * etcd over gRPC. It cannot add, so a command writes one key, and the sum is the store's revision, which counts
 * commands. The server is a child of the member's process, which uses the processor time and the memory, and is not
 * paused with its parent.
 */
final class EtcdSystem implements MeasuredSystem<RunningMember, Caller> {

    private static final ByteSequence KEY = LeaderClient.ascii("counter");

    @Override
    public RunningMember serve(MemberSpec member) throws IOException, InterruptedException {
        EtcdServer.start(member);
        ExecutorService executor = Executors.newSingleThreadExecutor(Daemons.named("status"));
        return new Member(new Endpoint(member.address(), executor));
    }

    @Override
    public Caller connect(ClientSpec client) {
        return new CounterCaller(new LeaderClient(client.addresses()));
    }

    private record Member(Endpoint endpoint) implements RunningMember {

        @Override
        public boolean isLeader() {
            return endpoint.isLeader();
        }

        @Override
        public long allocatedBytes() {
            return -1;
        }
    }

    private record CounterCaller(LeaderClient leader) implements Caller {

        @Override
        public void write(byte[] command, Completion completion) {
            leader.put(KEY, ByteSequence.from(command), completion);
        }

        @Override
        public void read(Completion completion) {
            leader.get(KEY, answer -> answer.getHeader().getRevision(), completion);
        }
    }
}
