package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.plan.ClusterView;
import io.github.reactiveraft.core.host.internal.plan.Placements;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stands for a group on a host that has no replica of it. It tells the group's cluster id, voters and leader as a
 * member would, so any host can be the seed of any client. It refuses everything else.
 */
record RedirectingGateway(NodeId self, CatalogGroup group, ClusterView view, Flux<ClusterView> views)
        implements ClientGateway {
    private RaftException elsewhere() {
        return new RaftException.Unavailable(Placements.problem(view, group)
                .orElse(self + " runs no replica of group " + group.id().name() + ": ask one of "
                        + group.assignment().voters()));
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return views.takeWhile(now -> now.catalog().group(group.id()) != null)
                .map(now -> now.leader(Objects.requireNonNull(now.catalog().group(group.id()))))
                .distinctUntilChanged()
                .onBackpressureLatest();
    }

    /** So a client that cannot reach the leader finds a replica that forwards its requests. */
    @Override
    public Flux<Members> knownMembers() {
        return views.mapNotNull(now -> now.catalog().group(group.id()))
                .map(now -> now.assignment().voters())
                .filter(voters -> !voters.isEmpty())
                .distinctUntilChanged()
                .map(voters -> Members.of(voters.stream().map(NodeId::value).toArray(String[]::new)))
                .onBackpressureLatest();
    }

    @Override
    public Flux<ClusterId> clusterIds() {
        return Mono.justOrEmpty(group.clusterId()).flux();
    }

    @Override
    public OptionalLong groupNumber() {
        return OptionalLong.of(group.id().number());
    }

    @Override
    public Mono<Long> openSession() {
        return Mono.error(this::elsewhere);
    }

    @Override
    public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
        return Mono.error(this::elsewhere);
    }

    @Override
    public Mono<Bytes> read(Bytes query, ReadMode mode) {
        return Mono.error(this::elsewhere);
    }

    @Override
    public Flux<Change<Bytes>> watch() {
        return Flux.error(this::elsewhere);
    }

    @Override
    public Flux<Change<Bytes>> watch(long fromIndex) {
        return Flux.error(this::elsewhere);
    }

    @Override
    public Flux<TopicEvent<Bytes>> watch(String topic, WatchPosition position) {
        return Flux.error(this::elsewhere);
    }

    @Override
    public Mono<Members> members() {
        return Mono.error(this::elsewhere);
    }

    @Override
    public Mono<List<MemberStatus>> cluster() {
        return Mono.error(this::elsewhere);
    }

    @Override
    public Mono<NodeId> transferLeadership(@Nullable NodeId voter) {
        return Mono.error(this::elsewhere);
    }

    @Override
    public Mono<Long> snapshot(@Nullable NodeId member) {
        return Mono.error(this::elsewhere);
    }

    @Override
    public Flux<Bytes> backup(@Nullable NodeId member) {
        return Flux.error(this::elsewhere);
    }

    @Override
    public Flux<Bytes> unsafeLocalBackup(NodeId member) {
        return Flux.error(this::elsewhere);
    }

    @Override
    public Mono<Erasure> erase(NodeId member) {
        return Mono.error(this::elsewhere);
    }
}
