package io.github.reactiveraft.benchmarks.ratis;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.GroupClient;
import io.github.reactiveraft.benchmarks.system.GroupHost;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Many groups in one Apache Ratis server. The name of a group is its number. */
final class RatisGroupSystem implements MeasuredSystem<GroupHost, GroupClient> {

    private static final long MIN_BUFFER_BYTES = 16 << 10;
    private static final long BUFFER_BYTES_PER_COMMAND = 1 << 10;

    @Override
    public GroupHost serve(MemberSpec member) throws IOException {
        List<RaftPeer> peers = RatisSystem.peers(member.addresses());
        RaftServer server = RaftServer.newBuilder()
                .setServerId(peers.get(member.number()).getId())
                .setProperties(properties(member))
                .setStateMachineRegistry(group -> new Counter())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        server.start();
        return new Host(server, peers);
    }

    @Override
    public GroupClient connect(ClientSpec client) {
        // A client completes a call while it holds its lock, so calling another client from there can deadlock.
        Executor sender = Executors.newSingleThreadExecutor();
        return group -> {
            Caller caller = RatisSystem.connect(client, id(Integer.parseInt(group)));
            return (command, completion) -> sender.execute(() -> caller.write(command, completion));
        };
    }

    private static RaftProperties properties(MemberSpec member) {
        RaftProperties properties = Settings.of(member);
        // By default, each of these takes megabytes for every group.
        long bytes = Math.max(MIN_BUFFER_BYTES, member.inFlight() * BUFFER_BYTES_PER_COMMAND);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(bytes));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(2 * bytes));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(2 * bytes));
        // As in SOFAJRaft. The default of 150 ms takes several times as many heartbeats.
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_SECOND);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(2));
        return properties;
    }

    private static RaftGroupId id(int number) {
        return RaftGroupId.valueOf(new UUID(1, number));
    }

    private record Host(RaftServer server, List<RaftPeer> peers) implements GroupHost {

        @Override
        public void open(int count) throws IOException {
            ClientId client = ClientId.randomId();
            for (int number = divisions().size(); number < count; number++) {
                RaftClientReply reply = server.groupManagement(GroupManagementRequest.newAdd(
                        client, server.getId(), number, RaftGroup.valueOf(id(number), peers)));
                if (!reply.isSuccess()) {
                    throw new IOException("Cannot add group " + number, reply.getException());
                }
            }
        }

        @Override
        public Map<String, Long> leaderTerms() throws IOException {
            return divisions().entrySet().stream()
                    .filter(group -> group.getValue().isLeaderReady())
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, group -> group.getValue().getCurrentTerm()));
        }

        @Override
        public long readyCount() throws IOException {
            return divisions().values().stream()
                    .filter(info -> info.getLeaderId() != null && info.getLastAppliedIndex() >= 0)
                    .count();
        }

        private Map<String, DivisionInfo> divisions() throws IOException {
            Map<String, DivisionInfo> all = new HashMap<>();
            for (RaftGroupId group : server.getGroupIds()) {
                all.put(
                        Long.toString(group.getUuid().getLeastSignificantBits()),
                        server.getDivision(group).getInfo());
            }
            return all;
        }
    }
}
