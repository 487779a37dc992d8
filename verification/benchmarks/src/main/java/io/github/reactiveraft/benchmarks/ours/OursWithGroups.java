package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.GroupClient;
import io.github.reactiveraft.benchmarks.system.GroupHost;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;

/** This library's hosts, with their defaults. */
final class OursWithGroups implements MeasuredSystem<GroupHost, GroupClient> {

    private static final String KIND = "counter";

    @Override
    public GroupHost serve(MemberSpec member) {
        RequestCounter requests = new RequestCounter();
        RaftHost host = Objects.requireNonNull(HostServer.of(Ours.settings(member))
                .kind(KIND, group -> new BallastCounter())
                .transport(Ours.transport(member).server(requests::addTo))
                .directory(member.directory())
                .warmUp(!Boolean.getBoolean(Ours.NO_WARM_UP))
                .start()
                .block());
        Map<String, LocalReplica> started = new ConcurrentHashMap<>();
        host.replicas().subscribe(replica -> started.put(replica.group().name(), replica));
        return new Host(host, started.values(), requests);
    }

    @Override
    public GroupClient connect(ClientSpec client) {
        return new Client(Objects.requireNonNull(RSocketRaftClient.ofHosts(Ours.CLUSTER)
                .seeds(client.addresses().toArray(String[]::new))
                .connectToHosts()
                .block()));
    }

    /** Asks the replicas themselves, because the placement is a few heartbeats old. */
    private record Host(RaftHost host, Collection<LocalReplica> started, RequestCounter requests) implements GroupHost {

        @Override
        public long hostRequestCount() {
            return requests.hostCount();
        }

        @Override
        public long clientRequestCount() {
            return requests.clientCount();
        }

        @Override
        public Map<String, Long> leaderTerms() {
            Map<String, Long> terms = new HashMap<>();
            replicas().forEach(replica -> {
                RaftStatus status = replica.node().status();
                if (status.role() == Role.LEADER && status.commitIndex() == status.lastIndex()) {
                    terms.put(replica.group().name(), status.term());
                }
            });
            return terms;
        }

        @Override
        public long readyCount() {
            // Each replica's health comes with a diagnosis. Asking all of them in each poll would delay their start.
            if (!host.health().isReady()) {
                return 0;
            }
            return replicas()
                    .filter(replica -> replica.node().health().isReady())
                    .count();
        }

        private Stream<LocalReplica> replicas() {
            return started.stream().filter(replica -> !replica.node().status().hasEnded());
        }
    }

    private static final class Client implements GroupClient {

        private final HostClient hosts;
        private final HostAdmin admin;
        private int groupCount;

        Client(HostClient hosts) {
            this.hosts = hosts;
            this.admin = hosts.admin();
        }

        @Override
        public Caller caller(String group) {
            return new ReactiveCaller(hosts.group(group, new BallastCounter()));
        }

        @Override
        public void create(int count) {
            while (groupCount < count) {
                int shards = Math.min(count - groupCount, GroupSpec.MAX_SHARDS);
                admin.createGroup(GroupSpec.of("g" + groupCount, KIND).withShards(shards))
                        .block();
                groupCount += shards;
            }
        }

        @Override
        public void balance() {
            admin.resumeBalancing().thenMany(admin.awaitBalance()).blockLast();
        }

        @Override
        public void pauseBalancing() {
            admin.pauseBalancing().block();
        }

        @Override
        public void addHosts(int first, List<String> addresses) {
            Flux.range(0, addresses.size())
                    .flatMap(i -> admin.addHost(NodeId.of(Ours.name(first + i)), addresses.get(i)))
                    .blockLast();
        }

        @Override
        public void removeHosts(int first, int count) {
            Flux.range(first, count)
                    .map(number -> NodeId.of(Ours.name(number)))
                    .flatMap(host -> admin.drainHost(host).then(admin.removeHost(host)))
                    .blockLast();
        }
    }
}
