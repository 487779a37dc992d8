package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The machine of one simulated host. */
public final class SimHost extends SimMachine {
    /** Fixed, because a run must not depend on the size of the heap. */
    private static final long MEMORY_BYTES = 256 << 20;

    private final SimHosts cluster;
    private final RaftSettings settings;
    private final SimHostDirectory directory;
    private Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds;
    private UnaryOperator<HostServer> options = UnaryOperator.identity();
    private @Nullable RaftHost running;
    private boolean hasStarted;

    SimHost(SimHosts cluster, RaftSettings settings, Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds) {
        super(cluster.network(), settings.node());
        this.cluster = cluster;
        this.settings = settings;
        this.kinds = new TreeMap<>(kinds);
        this.directory = new SimHostDirectory(cluster, settings.node(), settings.cluster(), this::onWritten);
    }

    /** The simulated data directory of this host. */
    public SimHostDirectory directory() {
        return directory;
    }

    /** The production host; empty while it is down or starting, and after it has stopped. */
    public Optional<RaftHost> running() {
        return Optional.ofNullable(running);
    }

    /**
     * Replaces the kinds of groups that this host can run, as a new release would. It takes effect at the next start.
     */
    public void install(Map<String, Function<GroupId, StateMachine<?, ?, ?>>> release) {
        kinds = new TreeMap<>(release);
    }

    /** Sets additional options of this host, such as its zone. They take effect at the next start. */
    public void configure(UnaryOperator<HostServer> changes) {
        options = changes;
    }

    @Override
    public void fillDisks(boolean enabled) {
        directory.full(enabled);
    }

    @Override
    void runIn(SimProcess fresh) {
        HostServer server = HostServer.of(settings)
                .transport(new SimTransport(cluster.network(), fresh, id()))
                .storage(directory.storage())
                .schedulers(fresh.loop(), fresh.io())
                .time(fresh.time())
                .maxQueueTime(cluster.spec.maxQueueTime())
                .random(fresh.random("node"))
                .memory(MEMORY_BYTES)
                .warmUp(false)
                .handOverWhenSlow(cluster.spec.leaders().handsOverWhenSlow())
                .observe(
                        cluster.catalog().observer(id(), fresh.time()),
                        group -> cluster.group(group).observer(id(), fresh.time()));
        Duration probation = cluster.spec.leaders().probation();
        server = probation == null ? server : server.probation(probation);
        for (var kind : kinds.entrySet()) {
            server = server.kind(kind.getKey(), group -> machine(fresh, group, kind.getValue()));
        }
        options.apply(server)
                .start()
                .flatMap(host -> watch(fresh, host))
                .doOnTerminate(() -> running = fresh.isAlive() ? null : running)
                .subscribe(none -> {}, cause -> onFailed(fresh, null, cause));
    }

    /** The cast is safe, because commands only pass between replicas of one group. */
    @SuppressWarnings("unchecked")
    private StateMachine<?, ?, ?> machine(SimProcess of, GroupId id, Function<GroupId, StateMachine<?, ?, ?>> kind) {
        SimGroup group = cluster.group(id);
        StateMachine<?, ?, ?> observed = group.machine(
                id(),
                code(),
                () -> (StateMachine<Object, Object, Object>) kind.apply(id),
                cause -> onFailed(of, id, cause));
        if (observed instanceof FileStateMachine) {
            IllegalArgumentException refusal = new IllegalArgumentException(
                    "Simulated hosts do not run a FileStateMachine: test it in a RaftCluster");
            group.observer().fail(refusal);
            throw refusal;
        }
        return observed;
    }

    private Mono<Void> watch(SimProcess of, RaftHost host) {
        running = host;
        hasStarted = true;
        Flux<Void> replicas = host.replicas()
                .flatMap(
                        replica -> replica.node()
                                .terminated()
                                .doOnError(cause -> onFailed(of, replica.group(), cause))
                                .onErrorComplete(),
                        Integer.MAX_VALUE);
        return Mono.when(host.terminated(), replicas);
    }

    private void onFailed(SimProcess of, @Nullable GroupId group, Throwable cause) {
        if (of.isAlive()) {
            if (group == null) {
                onStopped(!hasStarted, cause);
            }
            cluster.listener().onFailure(id(), group, cause);
        }
    }

    @Override
    List<SimDisk> disks() {
        return directory.disks();
    }

    @Override
    void onKilled() {
        hasStarted = false;
        running = null;
    }

    @Override
    void onDown() {
        directory.groups().forEach(group -> cluster.group(group).onEnded(id()));
    }

    /** Returns the name of this host and its view of the cluster, as readable text. */
    @Override
    public String toString() {
        return id() + running().map(host -> " sees: " + host.placement()).orElse(" does not run");
    }
}
