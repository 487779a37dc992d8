package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import reactor.core.publisher.Mono;

/** A simulated cluster for each shard of a service. Their times move together. */
final class ShardClusters implements HostClient {

    private static final Duration STEP = Duration.ofMillis(20);
    private static final int MAX_STEPS = 6_000;

    final List<RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage>> shards = new ArrayList<>();
    final ServiceClient client;

    ShardClusters(RaftClusters clusters, Service service) {
        for (String name : service.groupSpec().groupNames()) {
            GroupId group = GroupId.of(name, 1);
            shards.add(clusters.simulated(
                    () -> service.machineFor(group),
                    spec -> spec.wrongClocks()
                            .seed(clusters.seed() + 1_000L * group.shard())
                            .settings(settings ->
                                    settings.limits(RaftLimits.defaults().withWatchBytes(64 << 10)))));
        }
        client = service.client(this, service.name(), shards.get(0).scheduler());
    }

    void advance(Duration time) {
        for (long step = 0; step < time.dividedBy(STEP); step++) {
            shards.forEach(shard -> shard.advance(STEP));
        }
    }

    /** Moves time until the call has ended. */
    <T> Mono<T> drive(Mono<T> call) {
        return Mono.defer(() -> {
            CompletableFuture<T> result = call.toFuture();
            for (int step = 0; step < MAX_STEPS && !result.isDone(); step++) {
                advance(STEP);
            }
            assertThat(result).isDone();
            return Mono.fromFuture(result);
        });
    }

    @Override
    @SuppressWarnings("unchecked") // Only services ask.
    public <C, Q, R> RaftClient<C, Q, R> group(String name, Codecs<C, Q, R> codecs) {
        return (RaftClient<C, Q, R>) shards.get(GroupId.of(name, 1).shard()).backgroundClient("c1");
    }

    @Override
    public HostAdmin admin() {
        throw new UnsupportedOperationException("These clusters have no catalog");
    }

    @Override
    public Mono<Void> close() {
        return Mono.empty();
    }
}
