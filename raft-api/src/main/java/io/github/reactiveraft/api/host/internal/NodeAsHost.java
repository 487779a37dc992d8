package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.ReportedProblem;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.session.UserCodeGuard;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Presents a single node as a host with one fixed group and no catalog, so that code for hosts serves both. This starts
 * nothing, and closing it closes the node.
 *
 * <p>The group is listed under the name of its kind, and also answers to {@link RaftNode#groupName}. Closing the
 * group's client leaves the node running. Its admin tells the placement, and refuses all changes.
 */
public final class NodeAsHost extends SingleGroupClient implements RaftHost {

    private record Replica(GroupId group, String kind, RaftNode<?, ?, ?> node) implements LocalReplica {}

    private final RaftNode<?, ?, ?> node;
    private final LocalReplica replica;

    public NodeAsHost(RaftNode<?, ?, ?> node, String kind) {
        super(node, node.machineCodecs().orElse(null), node.groupName(), kind);
        this.node = node;
        this.replica = new Replica(SingleGroupReport.groupId(kind), kind, node);
    }

    @Override
    public <C, Q, R> RaftClient<C, Q, R> group(String name, Codecs<C, Q, R> wanted) {
        if (node.status().hasEnded()) {
            throw new RaftException.Closed(node.id());
        }
        return super.group(name, wanted);
    }

    @Override
    public NodeId id() {
        return node.id();
    }

    @Override
    public Placement placement() {
        return SingleGroupReport.ofNode(replica.kind(), node);
    }

    @Override
    public Optional<LocalReplica> replica(String group) {
        return Optional.of(replica).filter(only -> admin().hasName(group));
    }

    @Override
    public Flux<LocalReplica> replicas() {
        return UserCodeGuard.around(Flux.just(replica)
                .concatWith(node.terminated().onErrorComplete().then(Mono.empty())));
    }

    @Override
    public Optional<RaftNode<?, ?, ?>> singleNode() {
        return Optional.of(node);
    }

    @Override
    public Health health() {
        return node.health();
    }

    @Override
    public List<ReportedProblem> reportedProblems() {
        return node.reportedProblems();
    }

    @Override
    public Disposable monitor(Supplier<Optional<String>> problem) {
        return node.monitor(problem);
    }

    @Override
    public Mono<Void> terminated() {
        return node.terminated();
    }
}
