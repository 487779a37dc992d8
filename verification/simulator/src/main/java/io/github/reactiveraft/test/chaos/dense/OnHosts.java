package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.test.remote.RemoteClients;
import io.github.reactiveraft.test.sim.SimHosts;
import io.github.reactiveraft.test.sim.SimMachines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Several groups on hosts, with three replicas each. With five hosts, some callers have no replica beside them. */
final class OnHosts implements Deployment {
    private final SimHosts cluster;
    private final GroupSpec groups;
    private @Nullable HostAdmin admin;

    OnHosts(DensePlan plan, String reproduction, Supplier<Workload> workload, GroupSpec groups) {
        this.cluster = new SimHosts(
                Map.of(Workload.NAME, group -> workload.get().machine(group)),
                spec -> plan.describe(spec.reproduction(reproduction)));
        this.groups = groups;
    }

    @Override
    public SimMachines cluster() {
        return cluster;
    }

    @Override
    public Optional<RaftHost> local(int member) {
        return cluster.hosts().get(member).running();
    }

    @Override
    public HostClient remote(String name, ClientBounds bounds) {
        return RemoteClients.ofHosts(cluster.network(), name, bounds);
    }

    @Override
    public List<RaftNode<?, ?, ?>> replicas(int member) {
        return groups.groupNames().stream()
                .flatMap(name -> local(member).flatMap(host -> host.replica(name)).stream())
                .<RaftNode<?, ?, ?>>map(LocalReplica::node)
                .toList();
    }

    @Override
    public Mono<Void> close(int member) {
        return local(member).map(RaftHost::close).orElse(Mono.empty());
    }

    @Override
    public Mono<Void> prepare() {
        return admin().createGroup(groups).thenMany(admin().awaitBalance()).then();
    }

    /** Moves the groups to three random hosts. */
    @Override
    public Mono<?> changeMembers(RandomGenerator random) {
        List<String> hosts = new ArrayList<>(
                cluster.hosts().stream().map(host -> host.id().value()).toList());
        while (hosts.size() > groups.replicas()) {
            hosts.remove(random.nextInt(hosts.size()));
        }
        return admin().moveGroup(groups.withHosts(hosts.toArray(String[]::new))).then();
    }

    /** Made late, because a client takes the limits that the simulation has at that time. */
    private HostAdmin admin() {
        if (admin == null) {
            admin = remote("operator", ClientBounds.defaults()).admin();
        }
        return admin;
    }
}
