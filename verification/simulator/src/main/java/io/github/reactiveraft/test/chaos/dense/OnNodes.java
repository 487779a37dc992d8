package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.test.remote.RemoteClients;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimMachines;
import io.github.reactiveraft.test.sim.SimNetwork;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import reactor.core.publisher.Mono;

/** One group on nodes, with one more node that is added and removed as a learner. */
final class OnNodes<C, Q, R> implements Deployment {
    private final SimCluster<C, Q, R> cluster;
    private final int memberCount;

    /** A client of one group, which it returns for any name. */
    private record OneGroup(RaftClient<?, ?, ?> client) implements HostClient {
        @Override
        @SuppressWarnings("unchecked") // The workload passes the codecs of its own state machine.
        public <C, Q, R> RaftClient<C, Q, R> group(String name, Codecs<C, Q, R> codecs) {
            return (RaftClient<C, Q, R>) client;
        }

        @Override
        public HostAdmin admin() {
            throw new UnsupportedOperationException("Nodes are no hosts");
        }

        @Override
        public Mono<Void> close() {
            return client.close();
        }
    }

    OnNodes(DensePlan plan, String reproduction, Supplier<StateMachine<C, Q, R>> machines) {
        this.memberCount = plan.memberCount();
        this.cluster = SimCluster.of(
                machines, spec -> plan.describe(spec.reproduction(reproduction).newcomers(1)));
        IntStream.range(0, cluster.size()).forEach(cluster::connect);
    }

    @Override
    public SimMachines cluster() {
        return cluster;
    }

    @Override
    public Optional<HostClient> local(int member) {
        return cluster.node(member).map(OneGroup::new);
    }

    @Override
    public HostClient remote(String name, ClientBounds bounds) {
        SimNetwork network = cluster.network();
        return new OneGroup(RemoteClients.ofNodes(
                network, cluster.codecs(), name, bounds, network.nodes().subList(0, memberCount)));
    }

    @Override
    public List<RaftNode<?, ?, ?>> replicas(int member) {
        return cluster.node(member).<List<RaftNode<?, ?, ?>>>map(List::of).orElse(List.of());
    }

    @Override
    public Mono<Void> close(int member) {
        return cluster.node(member).map(RaftNode::close).orElse(Mono.empty());
    }

    @Override
    public Mono<Void> prepare() {
        return Mono.empty();
    }

    @Override
    public Mono<?> changeMembers(RandomGenerator random) {
        NodeId learner = cluster.id(memberCount);
        return Mono.justOrEmpty(cluster.node(random.nextInt(memberCount)))
                .map(RaftNode::admin)
                .flatMap(admin -> admin.members()
                        .map(now -> now.learners().contains(learner)
                                ? now.without(learner.value())
                                : now.withLearner(learner.value())
                                        .at(learner.value(), cluster.network().address(learner)))
                        .flatMapMany(admin::changeMembers)
                        .then());
    }
}
