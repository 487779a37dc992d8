package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.remote.RemoteClients;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Three hosts whose groups have a {@link LargeState}, and the client that production has. */
final class LargeGroups {
    static final Duration LIMIT = Duration.ofMinutes(10);

    /** One copy takes 100 s. */
    private static final long NARROW_BYTES_PER_SECOND = LargeState.CHUNK_BYTES;

    final HostCluster hosts;
    final HostClient client;
    final HostAdmin admin;
    final Scheduler timers;

    /** What the next snapshot waits for, by the name of the group. */
    final Map<String, Mono<?>> beforeSnapshot = new TreeMap<>();

    Supplier<Mono<?>> beforeLoadingChunk = Mono::empty;

    LargeGroups() {
        hosts = HostCluster.simulated(
                Map.of(
                        "large",
                        id -> new LargeState(
                                () -> Objects.requireNonNullElse(beforeSnapshot.remove(id.name()), Mono.empty()),
                                () -> beforeLoadingChunk.get()),
                        "blocking",
                        id -> new LargeState.Blocking(() -> beforeLoadingChunk.get()),
                        "small",
                        id -> new RegisterMachine()),
                spec -> spec.snapshots(new SnapshotPolicy(1_000, 16 << 20, 0)));
        timers = hosts.simulator().simulation().scheduler();
        client = RemoteClients.ofHosts(hosts.simulator().network(), "operator", ClientBounds.defaults());
        admin = client.admin();
    }

    void create(GroupSpec spec) {
        await(admin.createGroup(spec));
        spec.groupNames()
                .forEach(name -> await(client.group(name, new RegisterMachine()).submit(write(1))));
    }

    static RegisterWrite write(int sequence) {
        return RegisterWrite.of(1, sequence, 0, RegisterWrite.ANY);
    }

    /** Puts the backup of a new group into the directory of h1, and returns the spec that imports it. */
    GroupSpec unpack(GroupSpec spec) {
        create(GroupSpec.of("source", spec.kind()).withHosts("h1"));
        ByteBuffer file = result(Chunks.join(
                client.group("source", new RegisterMachine()).admin().takeBackup()));
        await(admin.deleteGroup("source"));
        spec.groupNames()
                .forEach(name -> hosts.simulator().host("h1").directory().restore(name, file));
        return spec.withImportFrom(NodeId.of("h1"));
    }

    void narrowLinks() {
        hosts.narrowLink("h1", "h2", NARROW_BYTES_PER_SECOND);
        hosts.narrowLink("h1", "h3", NARROW_BYTES_PER_SECOND);
    }

    ClusterId clusterId(String group) {
        return Objects.requireNonNull(result(admin.placement()).groups().get(group))
                .clusterId()
                .orElseThrow();
    }

    Duration elapsed() {
        return hosts.simulator().simulation().elapsed();
    }

    void advance(Duration time) {
        hosts.simulator().simulation().advance(time);
    }

    void await(Mono<?> call) {
        result(call.thenReturn(true));
    }

    <T> T result(Mono<T> call) {
        return end(call.toFuture()).join();
    }

    <T> CompletableFuture<T> end(CompletableFuture<T> call) {
        assertThat(hosts.simulator().simulation().runUntil(call::isDone, LIMIT))
                .as("the call has ended")
                .isTrue();
        return call;
    }
}
