package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.internal.ClusterErasure;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.chaos.verdict.Verdicts;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHosts;
import io.github.reactiveraft.test.sim.SimMachines;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One seed in which {@link Customers} come and go on hosts, while faults strike, groups move and are deleted, and an
 * operator erases all the time. Whenever an erasure has succeeded, a {@link SecretSearch} must find nothing of what was
 * removed before it.
 */
final class ErasureRun {
    static final Duration FAULTS = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_CALL = Duration.ofSeconds(15);
    private static final Duration RECOVERY = Duration.ofMinutes(5);
    private static final int GROUP_COUNT = 3;

    private final ChaosPlan plan;
    private final String reproduction;
    private final HostMachines machines;
    private final SimHosts cluster;
    private final Simulation simulation;
    private final Findings findings;
    private final HostClient operator;
    private final SecretSearch search;

    /** The groups that exist, and whose deletion was not ordered. */
    private final Map<String, Customers> live = new TreeMap<>();

    private final List<Customers> all = new ArrayList<>();
    private final Map<String, RaftAdmin> admins = new TreeMap<>();
    private String lastFailure = "none";
    private int createdCount;
    private int searchCount;

    ErasureRun(long seed, String reproduction) {
        this.reproduction = reproduction;
        plan = ChaosPlan.of(seed, FAULTS);
        machines = new HostMachines(plan, reproduction);
        cluster = machines.cluster;
        simulation = cluster.simulation();
        findings = new Findings(simulation);
        operator = machines.client("operator");
        search = new SecretSearch(simulation);
        cluster.hosts().forEach(host -> host.install(Map.of(Customers.KIND, Customers.SERVICE::machineFor)));
    }

    SimMachines cluster() {
        return cluster;
    }

    ChaosReport run() {
        Verdicts verdicts = findings.judge(reproduction, this::act);
        return new ChaosReport(
                plan.seed(),
                reproduction,
                simulation.elapsed(),
                Collections.emptySortedSet(),
                cluster.faults().counts(),
                Collections.emptySortedMap(),
                searchCount,
                0,
                simulation.traceHash(),
                verdicts);
    }

    private void act() {
        cluster.hosts().subList(0, machines.initialCount).forEach(SimHost::start);
        Disposable.Composite work = Disposables.composite();
        work.add(start(Flux.range(0, GROUP_COUNT).concatMap(number -> create())));
        simulation.runUntil(() -> live.size() == GROUP_COUNT, LONGEST_CALL);
        work.add(start(repeated(Mono.defer(this::changeGroups))));
        work.add(start(repeated(Mono.defer(() -> erase(machines.random.nextBoolean())))));
        // Few erasures succeed under faults, so a part of the time has none.
        simulation.advance(FAULTS.dividedBy(2));
        HostNemesis nemesis = new HostNemesis(machines);
        nemesis.start(plan);
        simulation.advance(FAULTS);
        nemesis.end();
        simulation.note("All faults are over");
        work.dispose();
        all.forEach(Customers::stop);

        Mono<Boolean> last = Mono.defer(this::restartFailed).then(Mono.defer(() -> erase(true)));
        boolean hasSucceeded = simulation.runUntil(start(repeated(last).takeUntil(done -> done))::isDisposed, RECOVERY);
        // Damaged data may need an operator, whom other seeds have.
        Finding.requireProgress(
                hasSucceeded || machines.victim.isPresent(),
                () -> "No erasure succeeds within " + RECOVERY + " after all faults. The last failure: " + lastFailure);
        simulation.advance(SecretSearch.LONGEST_ANSWER);
    }

    private Mono<Void> create() {
        String name = "g" + ++createdCount;
        return attempt(operator.admin().createGroup(placed(name)).doOnSuccess(none -> {
            machines.created.add(machines.latest(name));
            Customers customers =
                    new Customers(name, machines.clients.get(0).group(name, Customers.SERVICE.machine()), simulation);
            live.put(name, customers);
            all.add(customers);
            customers.start();
        }));
    }

    /** A single replica is kept away from the host that loses data. */
    private GroupSpec placed(String name) {
        List<SimHost> hosts = new ArrayList<>(cluster.hosts().subList(0, machines.initialCount));
        int count = machines.random.nextBoolean() ? 1 : 3;
        machines.victim.filter(victim -> count == 1).ifPresent(hosts::remove);
        while (hosts.size() > count) {
            hosts.remove(machines.any(hosts));
        }
        return GroupSpec.of(name, Customers.KIND)
                .withHosts(hosts.stream().map(host -> host.id().value()).toArray(String[]::new));
    }

    private Mono<Void> changeGroups() {
        if (live.size() < GROUP_COUNT) {
            return create();
        }
        String name = machines.any(List.copyOf(live.keySet()));
        return switch (machines.random.nextInt(8)) {
            case 0 -> delete(name);
            case 1, 2 -> attempt(operator.admin().moveGroup(placed(name)));
            default -> restartFailed();
        };
    }

    private Mono<Void> delete(String name) {
        Customers customers = Objects.requireNonNull(live.remove(name));
        customers.stop();
        machines.deleted.add(machines.latest(name));
        return attempt(operator.admin().deleteGroup(name).doOnSuccess(none -> customers.onDeleted()));
    }

    private Mono<Void> restartFailed() {
        List<GroupId> failed = List.copyOf(machines.failed);
        return Flux.fromIterable(failed)
                .concatMap(id -> attempt(
                        operator.admin().restartGroup(id.name()).doOnSuccess(none -> machines.failed.remove(id))))
                .then();
    }

    /** Emits whether it has succeeded. */
    private Mono<Boolean> erase(boolean isWhole) {
        List<Customers> covered =
                isWhole || live.isEmpty() ? List.copyOf(all) : List.of(machines.any(List.copyOf(live.values())));
        Set<String> removed = new TreeSet<>();
        covered.forEach(customers -> removed.addAll(customers.removed()));
        Flux<ClusterErasure.Step> steps = isWhole || live.isEmpty()
                ? ClusterErasure.latestPlacement(operator.admin())
                        .flatMapIterable(now -> now.groups().keySet())
                        .concatWithValues(HostAdmin.CATALOG_GROUP)
                        .concatMap(this::erase)
                : erase(covered.get(0).group);
        return steps.doOnNext(step -> simulation.note("The erasure: " + step))
                .filter(ClusterErasure.Step::hasFailed)
                .doOnNext(failed -> lastFailure = failed.toString())
                .hasElements()
                .onErrorReturn(RaftException.class, true)
                .publishOn(machines.world)
                .map(hasFailed -> !hasFailed)
                .doOnNext(hasSucceeded -> {
                    if (hasSucceeded) {
                        searchCount += removed.size();
                        search.requireGone(cluster, removed);
                    }
                });
    }

    private Flux<ClusterErasure.Step> erase(String group) {
        return ClusterErasure.of(group, admin(group));
    }

    private RaftAdmin admin(String group) {
        return admins.computeIfAbsent(
                group, name -> operator.group(name, Customers.SERVICE.machine()).admin());
    }

    private <T> Flux<T> repeated(Mono<T> work) {
        return Mono.delay(PAUSE, machines.world).then(work).repeat();
    }

    private Mono<Void> attempt(Publisher<?> call) {
        return Flux.from(call)
                .take(LONGEST_CALL, machines.world)
                .onErrorComplete(RaftException.class)
                .then();
    }

    private Disposable start(Publisher<?> work) {
        return Flux.from(work).subscribe(none -> {}, simulation::fail);
    }
}
