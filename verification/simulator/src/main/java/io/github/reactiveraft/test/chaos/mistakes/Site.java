package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.chaos.store.MemoryDirectory;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Scheduler;

/** The nodes and the network of one run, and the means to act on them and to wait. */
final class Site<C, Q, R> {

    private final MistakePlan plan;
    private final Simulation simulation;
    private final SimNetwork network;
    private final Findings findings;
    private final Scheduler timers;
    private final RandomGenerator random;
    private final MemoryDirectory stores = new MemoryDirectory();
    private final Histories histories = new Histories();
    private final Workload<C, Q, R> workload;
    private final List<Host<C, Q, R>> hosts;
    private final SortedMap<Mistake, Long> mistakes = new TreeMap<>();
    private BiConsumer<Host<C, Q, R>, ClusterIdentity> bindings = (host, identity) -> {};
    private Consumer<Host<C, Q, R>> membershipSteps = leader -> {};

    Site(MistakePlan plan, Simulation simulation, BiFunction<Simulation, Histories, Workload<C, Q, R>> workloads) {
        List<NodeId> ids = IntStream.rangeClosed(1, plan.nodeCount())
                .mapToObj(number -> NodeId.of("n" + number))
                .toList();
        this.plan = plan;
        this.simulation = simulation;
        this.network = new SimNetwork(simulation, ids);
        this.findings = new Findings(simulation);
        this.timers = simulation.scheduler();
        this.random = simulation.random("operator");
        this.workload = workloads.apply(simulation, histories);
        this.hosts = ids.stream().map(id -> new Host<>(this, id)).toList();
        network.model(plan.network());
    }

    MemoryDirectory stores() {
        return stores;
    }

    MistakePlan plan() {
        return plan;
    }

    Simulation simulation() {
        return simulation;
    }

    SimNetwork network() {
        return network;
    }

    Findings findings() {
        return findings;
    }

    Scheduler timers() {
        return timers;
    }

    RandomGenerator random() {
        return random;
    }

    Histories histories() {
        return histories;
    }

    Workload<C, Q, R> workload() {
        return workload;
    }

    SortedMap<Mistake, Long> mistakes() {
        return mistakes;
    }

    Duration now() {
        return simulation.elapsed();
    }

    List<Host<C, Q, R>> hosts() {
        return hosts;
    }

    List<Host<C, Q, R>> hosts(Predicate<Host<C, Q, R>> condition) {
        return hosts.stream().filter(condition).toList();
    }

    Host<C, Q, R> host(NodeId id) {
        return hosts(host -> host.id().equals(id)).get(0);
    }

    List<NodeId> ids() {
        return hosts.stream().map(Host::id).toList();
    }

    <T> T any(Collection<T> choices) {
        return some(choices, 1).get(0);
    }

    /** Draws so many of the choices, or all if there are fewer. */
    <T> List<T> some(Collection<T> choices, int count) {
        List<T> rest = new ArrayList<>(choices);
        List<T> drawn = new ArrayList<>();
        while (drawn.size() < count && !rest.isEmpty()) {
            drawn.add(rest.remove(random.nextInt(rest.size())));
        }
        return drawn;
    }

    void watchBindings(BiConsumer<Host<C, Q, R>, ClusterIdentity> listener) {
        bindings = listener;
    }

    void onBound(Host<C, Q, R> host, ClusterIdentity identity) {
        note(host + " is bound to " + identity);
        bindings.accept(host, identity);
    }

    /** Replaces the listener that is told whenever the membership of a leader changes, in the middle of its step. */
    void watchMembershipSteps(Consumer<Host<C, Q, R>> listener) {
        membershipSteps = listener;
    }

    void onMembershipStep(Host<C, Q, R> leader) {
        membershipSteps.accept(leader);
    }

    void count(Mistake mistake) {
        mistakes.merge(mistake, 1L, Long::sum);
        note(mistake.name());
    }

    void note(String event) {
        simulation.note("* " + event);
    }

    /** Lets a random time pass, up to so many milliseconds. */
    void pause(int longestMillis) {
        simulation.advance(Duration.ofMillis(random.nextInt(longestMillis + 1)));
    }

    Disposable later(int longestMillis, Runnable action) {
        return timers.schedule(action, random.nextLong(longestMillis * 1_000L + 1), TimeUnit.MICROSECONDS);
    }

    /** Lets time pass until a condition holds, which is tested every 50 ms. Returns false if the limit ends first. */
    boolean await(BooleanSupplier condition, Duration limit) {
        Duration end = now().plus(limit);
        while (!condition.getAsBoolean()) {
            if (now().compareTo(end) >= 0) {
                return false;
            }
            simulation.advance(Duration.ofMillis(50));
        }
        return true;
    }

    /** Subscribes without waiting. Any error but a {@link RaftException} is a finding. */
    Disposable begin(Publisher<?> work) {
        return Flux.from(work).onErrorComplete(RaftException.class).subscribe(any -> {}, simulation::fail);
    }

    /** Lets time pass until the work has ended, and cancels it at the limit. Returns whether it has ended. */
    boolean complete(Publisher<?> work, Duration limit) {
        Disposable running = begin(work);
        boolean hasEnded = simulation.runUntil(running::isDisposed, limit);
        running.dispose();
        return hasEnded;
    }

    /** Fails the run, with what each node says of itself. */
    void requireSafety(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            findings.add(Finding.safety(otherwise.get() + states()));
        }
    }

    /** Throws a finding, so it must not be called from inside the simulation. */
    void requireProgress(boolean holds, Supplier<String> otherwise) {
        Finding.requireProgress(holds, () -> otherwise.get() + states());
    }

    /** Notes a finding, and lets the run go on. */
    void requireWording(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            findings.add(Finding.wording(otherwise.get() + states()));
        }
    }

    private String states() {
        return hosts.stream().map(this::describe).collect(Collectors.joining());
    }

    private String describe(Host<C, Q, R> host) {
        String cluster = host.clusterId().isEmpty() ? "no id" : "cluster " + histories.numberOf(host.clusterId());
        return "\n" + host + ", " + cluster + ": "
                + host.node()
                        .map(node -> node.health().readiness() + ", "
                                + node.diagnosis().sentence())
                        .orElse("down");
    }
}
