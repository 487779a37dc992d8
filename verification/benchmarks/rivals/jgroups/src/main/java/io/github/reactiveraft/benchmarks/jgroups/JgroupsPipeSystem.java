package io.github.reactiveraft.benchmarks.jgroups;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import java.net.InetSocketAddress;

/**
 * jgroups-raft with a plain TCP connection from the client to the leader: faster than its own clients, but without
 * their handling of a new leader.
 */
public final class JgroupsPipeSystem implements MeasuredSystem {

    /** The distance of a pipe's port from the member's own port; the benchmark leaves twice as much between members. */
    private static final int PORT_DISTANCE = 5;

    private final JgroupsSystem members = new JgroupsSystem();

    /** For the service loader. */
    public JgroupsPipeSystem() {}

    @Override
    public String name() {
        return "jgroups-pipe";
    }

    @Override
    public RunningMember serve(MemberSpec member) throws Exception {
        JgroupsMember started = members.serve(member);
        PipeServer.open(pipeAddress(member.addresses().get(member.number())), started.caller());
        return started;
    }

    @Override
    public Caller connect(ClientSpec client) {
        return new PipeCaller(
                client.addresses().stream().map(JgroupsPipeSystem::pipeAddress).toList());
    }

    private static InetSocketAddress pipeAddress(String member) {
        InetSocketAddress address = Stack.socketAddress(member);
        return new InetSocketAddress(address.getAddress(), address.getPort() + PORT_DISTANCE);
    }
}
