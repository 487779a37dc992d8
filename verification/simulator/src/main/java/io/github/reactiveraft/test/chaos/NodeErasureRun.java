package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.host.internal.ClusterErasure;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.remote.RemoteClients;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimMachines;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Like an {@link ErasureRun}, on single nodes with all their faults. Former members may keep what they have. */
final class NodeErasureRun {
    private static final String GROUP = "g1";
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RECOVERY = Duration.ofMinutes(2);

    private final ChaosPlan plan;
    private final String reproduction;
    private final SimCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster;
    private final Machines machines;
    private final Customers customers;
    private final RaftAdmin operator;
    private final SecretSearch search;
    private String lastFailure = "none";
    private int searchCount;

    NodeErasureRun(long seed, String reproduction) {
        this.reproduction = reproduction;
        plan = ChaosPlan.of(seed, ErasureRun.FAULTS);
        cluster = ChaosRun.cluster(
                plan, plan.limits(), Customers.SERVICE::machine, spec -> spec.reproduction(reproduction));
        machines = new Machines(plan, cluster);
        customers = new Customers(GROUP, RemoteClients.ofNodes(cluster, "c1", TIMEOUT), cluster.simulation());
        operator = RemoteClients.ofNodes(cluster, "operator", TIMEOUT).admin();
        search = new SecretSearch(cluster.simulation());
    }

    /** Whether a seed of erasures has single nodes. The period has no factor in common with those of the plans. */
    static boolean isFor(long seed) {
        return Math.floorMod(seed, 11) >= 7;
    }

    SimMachines cluster() {
        return cluster;
    }

    ChaosReport run() {
        return ChaosRun.report(plan, reproduction, cluster, machines, this::act, () -> searchCount);
    }

    private void act() {
        Nemesis nemesis = new Nemesis(plan, cluster, machines);
        nemesis.start();
        cluster.startAll();
        customers.start();
        Disposable erasing = eraseUntil(false);
        cluster.advance(plan.duration());
        nemesis.end();
        machines.wake();
        erasing.dispose();

        boolean hasSucceeded = cluster.runUntil(eraseUntil(true)::isDisposed, RECOVERY);
        customers.stop();
        // Lost data needs an operator, whom other seeds have.
        boolean needsOperator = machines.trusted().size() < machines.size()
                || machines.lackOfMajority().isPresent();
        Finding.requireProgress(
                hasSucceeded || needsOperator,
                () -> "No erasure succeeds within " + RECOVERY + " after all faults. The last failure: " + lastFailure);
        cluster.advance(SecretSearch.LONGEST_ANSWER);
    }

    private Disposable eraseUntil(boolean endsWithSuccess) {
        return Mono.delay(PAUSE, machines.world())
                .then(Mono.defer(this::erase))
                .repeat()
                .takeUntil(hasSucceeded -> hasSucceeded && endsWithSuccess)
                .subscribe(hasSucceeded -> {}, cluster.simulation()::fail);
    }

    /** Emits whether it has succeeded. */
    private Mono<Boolean> erase() {
        Set<String> removed = new TreeSet<>(customers.removed());
        return ClusterErasure.of(GROUP, operator)
                .doOnNext(step -> cluster.simulation().note("The erasure: " + step))
                .collectList()
                .publishOn(machines.world())
                .map(steps -> judge(steps, removed));
    }

    private boolean judge(List<ClusterErasure.Step> steps, Set<String> removed) {
        Set<NodeId> members = new TreeSet<>();
        for (ClusterErasure.Step step : steps) {
            if (step.hasFailed()) {
                lastFailure = step.toString();
                return false;
            } else if (step instanceof ClusterErasure.Repeated) {
                members.clear();
            } else if (step instanceof ClusterErasure.Begun begun) {
                members.add(begun.member());
            }
        }
        members.addAll(cluster.checks().membership().voters());
        searchCount += removed.size();
        members.forEach(member -> search.requireGone(cluster, member, removed));
        return true;
    }
}
