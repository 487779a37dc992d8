package io.github.reactiveraft.benchmarks.jgroups;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.RaftHandle;

/**
 * jgroups-raft over TCP. Its own remote client opens a connection for each call, so clients join the channel instead,
 * as members without a vote. The leader replicates to them, too.
 */
final class JgroupsSystem implements MeasuredSystem<RunningMember, Caller> {

    private static final String CLUSTER = "counter";

    private final AtomicInteger clients = new AtomicInteger();

    @Override
    public RunningMember serve(MemberSpec member) throws Exception {
        RAFT raft = new RAFT()
                .raftId(Stack.nameOf(member.number()))
                .logDir(member.directory().toAbsolutePath().toString())
                .logClass(FileBasedLog.class.getName())
                .logUseFsync(true);
        InetSocketAddress own = Stack.socketAddress(member.address());
        JChannel channel = Stack.channel(raft, member.addresses(), own, member.electionTimeout());
        RaftHandle handle = new RaftHandle(channel, new Counter());
        channel.name(raft.raftId()).connect(CLUSTER);
        return handle::isLeader;
    }

    @Override
    public Caller connect(ClientSpec client) throws Exception {
        String name = "client-" + ProcessHandle.current().pid() + "-" + clients.incrementAndGet();
        RAFT raft = new RAFT().raftId(name).logClass(InMemoryLog.class.getName());
        InetSocketAddress own =
                free(Stack.socketAddress(client.addresses().get(0)).getAddress());
        JChannel channel = Stack.channel(raft, client.addresses(), own, Duration.ZERO);
        HandleCaller caller = new HandleCaller(channel, new RaftHandle(channel, new Counter()));
        channel.name(name).connect(CLUSTER);
        return caller;
    }

    /** A free port of this interface. A channel with a fixed list of members must know its port before it starts. */
    private static InetSocketAddress free(InetAddress address) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, address)) {
            return new InetSocketAddress(address, socket.getLocalPort());
        }
    }
}
