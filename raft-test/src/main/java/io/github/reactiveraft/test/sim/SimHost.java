package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One simulated host: its directory stays, its processes come and go. */
public final class SimHost {
    /** Fixed, because a run must not depend on the size of the heap. */
    private static final long MEMORY_BYTES = 256 << 20;

    private final SimHosts cluster;
    private final RaftSettings settings;
    private final SimHostDirectory directory;
    private Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds;
    private UnaryOperator<HostServer> options = UnaryOperator.identity();
    private @Nullable SimProcess process;
    private @Nullable RaftHost running;
    private int startCount;

    SimHost(SimHosts cluster, RaftSettings settings, Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds) {
        this.cluster = cluster;
        this.settings = settings;
        this.kinds = new TreeMap<>(kinds);
        this.directory = new SimHostDirectory(cluster, settings.node());
    }

    /** Its name. */
    public NodeId id() {
        return settings.node();
    }

    /** Its files. */
    public SimHostDirectory directory() {
        return directory;
    }

    /** Its process; empty while it is down. */
    public Optional<SimProcess> process() {
        return Optional.ofNullable(process);
    }

    /** The production host; empty while it is down or starting, and after it has stopped. */
    public Optional<RaftHost> running() {
        return Optional.ofNullable(running);
    }

    /** Replaces its kinds from the next start on. */
    public void install(Map<String, Function<GroupId, StateMachine<?, ?, ?>>> release) {
        kinds = new TreeMap<>(release);
    }

    /** Sets further options, such as the zone, from the next start on. */
    public void configure(UnaryOperator<HostServer> changes) {
        options = changes;
    }

    /** Starts the host from what its directory holds. Kills it first if it still runs. */
    public void start() {
        kill(false);
        SimProcess fresh = cluster.simulation().process(id() + "#" + ++startCount);
        process = fresh;
        HostServer server = HostServer.of(settings)
                .transport(new SimTransport(cluster.network(), fresh, id()))
                .storage(directory.storage())
                .schedulers(fresh.loop(), fresh.io())
                .time(fresh.time())
                .random(fresh.random("node"))
                .memory(MEMORY_BYTES)
                .warmUp(false)
                .observe(
                        cluster.catalog().observer(id()),
                        group -> cluster.group(group).observer(id()));
        for (var kind : kinds.entrySet()) {
            server = server.kind(
                    kind.getKey(),
                    group -> cluster.group(group)
                            .machine(id(), () -> kind.getValue().apply(group), cause -> onFailed(fresh, group, cause)));
        }
        options.apply(server)
                .start()
                .flatMap(host -> watch(fresh, host))
                .doOnTerminate(() -> running = fresh.isAlive() ? null : running)
                .subscribe(none -> {}, cause -> onFailed(fresh, null, cause));
    }

    private Mono<Void> watch(SimProcess of, RaftHost host) {
        running = host;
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
            cluster.listener().onFailure(id(), group, cause);
        }
    }

    /** Kills the process, if there is one, perhaps in the middle of a file operation. */
    public void kill(boolean isPowerCut) {
        SimProcess dying = process;
        if (dying != null) {
            Runnable fileWork = dying.fileWorkUnderWay();
            cluster.faults().onFault(isPowerCut ? Fault.POWER_CUT : Fault.CRASH, id());
            process = null;
            running = null;
            dying.kill();
            if (fileWork != null) {
                directory.disks().forEach(SimDisk::interrupt);
                cluster.simulation().quietly(fileWork);
            }
            directory.disks().forEach(disk -> disk.onKill(isPowerCut));
            directory.groups().forEach(group -> cluster.group(group).onEnded(id()));
        }
    }

    /** Its name and what it knows of the cluster, for people. */
    @Override
    public String toString() {
        return id() + running().map(host -> " sees: " + host.placement()).orElse(" does not run");
    }
}
