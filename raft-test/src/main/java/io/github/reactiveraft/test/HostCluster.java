package io.github.reactiveraft.test;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHosts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A simulated cluster of hosts, named h1, h2 and so on, in virtual time. Time, threads and failures are as in a
 * {@link RaftCluster}. The safety rules of Raft are checked and the replicas are compared for each group. A method
 * throws {@link IllegalArgumentException} for the name of a host that does not exist.
 *
 * <pre>{@code
 * HostCluster hosts = HostCluster.simulated(Map.of("tally", group -> new Tally()), spec -> {});
 * StepVerifier.create(hosts.createGroup(GroupSpec.of("a", "tally"))).verifyComplete();
 * }</pre>
 */
public final class HostCluster extends SimulatedCluster {
    private final SimHosts cluster;
    private final HostClient client;

    private HostCluster(SimHosts cluster, RaftClusterSpec spec) {
        super(cluster, spec);
        this.cluster = cluster;
        this.client = cluster.client("client");
        cluster.listen((host, group, cause) -> onFailure(host, cause));
        cluster.hosts().forEach(SimHost::start);
    }

    /**
     * A cluster whose hosts are about to start. Virtual time has not moved yet.
     *
     * @param kinds by their names, as for {@link HostServer#kind}; none may be a {@link FileStateMachine}
     * @param spec its nodes are the initial hosts, and its newcomers wait for {@link #add}
     * @throws IllegalArgumentException if a value of the spec is out of range, or if it sets a storage
     */
    public static HostCluster simulated(
            Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds, Consumer<RaftClusterSpec> spec) {
        RaftClusterSpec described = new RaftClusterSpec();
        spec.accept(described);
        return new HostCluster(new SimHosts(kinds, described::describe), described);
    }

    /** Calls {@link HostAdmin#createGroup}, and moves time. */
    public Mono<Void> createGroup(GroupSpec spec) {
        return driven(client.admin().createGroup(spec));
    }

    /** A new client of one group, in another process. Its publishers move time. */
    public <C, Q, R> RaftClient<C, Q, R> group(String name, Codecs<C, Q, R> codecs) {
        return new TimeDrivingClient<>(client.group(name, codecs), driver, run.clients());
    }

    /** Adds a newcomer, and moves time until the cluster is balanced. */
    public Mono<Placement> add(String host) {
        NodeId id = own(host).id();
        return driven(client.admin().addHost(id, cluster.network().address(id)).last());
    }

    /**
     * Moves time until the catalog's leader finds the cluster balanced. It takes a few heartbeats to notice a fault.
     */
    public Mono<Placement> awaitBalance() {
        return driven(client.admin().awaitBalance().last());
    }

    /** A client of all groups and of the catalog that behaves like {@link RaftCluster#backgroundClient}. */
    public HostClient backgroundClient() {
        return driver.background().of(HostClient.class, client);
    }

    /** The production host, for which {@code subscribe()} moves no time. Empty while it is down or starting. */
    public Optional<RaftHost> host(String name) {
        run.catchUp();
        return own(name).running().map(host -> driver.background().of(RaftHost.class, host));
    }

    /** Kills a host, like {@code kill -9}. */
    public void crash(String host) {
        machine(host).crash();
    }

    /** Kills a host, whose disk can lose what was not synced. */
    public void powerCut(String host) {
        machine(host).powerCut();
    }

    /** Kills a host, and deletes its directory. */
    public void wipe(String host) {
        crash(host);
        own(host).directory().wipe();
    }

    /** Starts a host from its directory. Kills it first if it still runs. */
    public void restart(String host) {
        machine(host).restart();
    }

    /** Restarts a host with further options, such as its zone, which it keeps from then on. */
    public void restart(String host, UnaryOperator<HostServer> options) {
        own(host).configure(options);
        restart(host);
    }

    /** Separates these hosts from the others, in place of an earlier partition. Clients still reach all of them. */
    public void partition(String... hosts) {
        List<MachineFaults> together = Stream.of(hosts).map(this::machine).toList();
        endPartitions();
        separate(together);
    }

    /** See {@link ClusterFaults#isolate}. */
    public void isolate(String host) {
        separate(List.of(machine(host)));
    }

    /** See {@link ClusterFaults#slowLink}. */
    public void slowLink(String from, String to, Duration delay) {
        machine(from).slowLinkTo(machine(to), delay);
    }

    /** See {@link ClusterFaults#pause}. */
    public void pause(String host) {
        machine(host).pause();
    }

    /** See {@link ClusterFaults#resume}. */
    public void resume(String host) {
        machine(host).resume();
    }

    /** See {@link ClusterFaults#slow}. */
    public void slow(String host, Duration longestDelay) {
        machine(host).slow(longestDelay);
    }

    /** See {@link ClusterFaults#clockRate}. */
    public void clockRate(String host, double factor) {
        machine(host).clockRate(factor);
    }

    /** See {@link ClusterFaults#slowDisk}. */
    public void slowDisk(String host, int factor) {
        machine(host).slowDisk(factor);
    }

    /** See {@link ClusterFaults#stallDisk}. */
    public void stallDisk(String host) {
        machine(host).stallDisk(true);
    }

    /** See {@link ClusterFaults#resumeDisk}. */
    public void resumeDisk(String host) {
        machine(host).stallDisk(false);
    }

    /** See {@link ClusterFaults#fullDisk}. */
    public void fullDisk(String host) {
        machine(host).fullDisk(true);
    }

    /** See {@link ClusterFaults#freeDisk}. */
    public void freeDisk(String host) {
        machine(host).fullDisk(false);
    }

    /** The simulation itself: to change kinds, restore backups, and let the run go on when a replica fails. */
    public SimHosts simulator() {
        return cluster;
    }

    @Override
    public <T> Mono<T> drive(Mono<T> whole) {
        return driver.eager(whole.publishOn(run.clients()));
    }

    @Override
    public <T> Flux<T> drive(Flux<T> whole) {
        return driver.eager(whole.publishOn(run.clients(), 1));
    }

    private <T> Mono<T> driven(Mono<T> call) {
        return driver.mono(call.publishOn(run.clients()));
    }

    private MachineFaults machine(String host) {
        return machines.get(cluster.hosts().indexOf(own(host)));
    }

    private SimHost own(String host) {
        run.requireOwner();
        return cluster.host(host);
    }
}
