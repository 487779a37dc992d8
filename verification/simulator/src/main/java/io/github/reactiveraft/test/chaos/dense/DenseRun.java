package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.chaos.verdict.Verdicts;
import io.github.reactiveraft.test.sim.CodeTimes;
import io.github.reactiveraft.test.sim.SimMachine;
import io.github.reactiveraft.test.sim.SimMachines;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * One dense seed: 15 s of high load through all members and two remote clients, with slow code, distorted limits and
 * {@link Disturbances}. Afterwards every call must end, every caller must be served, and no work may be left.
 */
public final class DenseRun {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration LOOK = Duration.ofMillis(250);
    private static final int SHARD_COUNT = 3;

    private final DensePlan plan;
    private final String reproduction;
    private final Deployment deployment;
    private final Simulation simulation;
    private final Findings findings;
    private final Callers callers;
    private final Workload workload;
    private final Processes processes;

    /** What runs, and where. */
    public enum Subject {
        /** A state machine on nodes. */
        NODES,
        /** A service with a consumer, on nodes. */
        SERVICE,
        /** The same service in three shards, on hosts. */
        SHARDS,
        /** The recipes on nodes. */
        RECIPES,
        /** A state machine in three groups, on hosts. */
        HOSTS
    }

    /** Builds the cluster of a seed; nothing runs yet. */
    public DenseRun(Subject subject, long seed, String reproduction) {
        this.plan = DensePlan.of(seed);
        this.reproduction = reproduction;
        this.deployment = subject == Subject.SHARDS || subject == Subject.HOSTS
                ? new OnHosts(
                        plan,
                        reproduction,
                        this::workload,
                        GroupSpec.of(Workload.NAME, Workload.NAME).withShards(SHARD_COUNT))
                : onNodes();
        this.simulation = deployment.cluster().simulation();
        this.findings = new Findings(simulation);
        this.callers = new Callers(simulation);
        this.workload = switch (subject) {
            case NODES -> new MachineWorkload(callers, 1);
            case HOSTS -> new MachineWorkload(callers, SHARD_COUNT);
            case SERVICE -> new ServiceWorkload(callers, 1);
            case SHARDS -> new ServiceWorkload(callers, SHARD_COUNT);
            case RECIPES -> new RecipeWorkload(callers);
        };
        this.processes = new Processes(plan, deployment, workload, callers);
    }

    private Workload workload() {
        return workload;
    }

    @SuppressWarnings("unchecked") // Commands pass only between a workload and its own state machines.
    private Deployment onNodes() {
        return new OnNodes<>(plan, reproduction, () ->
                (StateMachine<Object, Object, Object>) workload().machine(null));
    }

    /** The simulated machines, with their simulation and their faults. */
    public SimMachines cluster() {
        return deployment.cluster();
    }

    /** The number of results, refusals, reads and events that were checked. */
    public int judgedCount() {
        return workload.judgedCount();
    }

    /** Runs the seed on this thread. */
    public Verdicts run() {
        Verdicts verdicts = findings.judge(reproduction, this::act);
        processes.endAll();
        return verdicts;
    }

    private void act() {
        simulation.distortLimits(plan.isExtreme());
        useCodeTimes(CodeTimes.none());
        network().nodes().forEach(this::setDistance);
        cluster().machines().forEach(SimMachine::start);
        await("The groups are not created", deployment.prepare());
        processes.start();
        processes.clients().forEach(this::setDistance);
        requireService("A new cluster");

        callers.load(true);
        simulation.advance(DensePlan.CALM);
        if (!plan.hasExpiringSessions()) {
            findings.check(workload::onCalmEnded);
        }
        useCodeTimes(plan.codeTimes());
        Disturbances disturbances = new Disturbances(plan, deployment, processes.clients(), processes::onEnding);
        Disposable disturbing = disturbances.run().subscribe(none -> {}, simulation::fail);
        simulation.advance(DensePlan.DISTURBED);

        callers.load(false);
        disturbances.end();
        useCodeTimes(CodeTimes.none());
        simulation.note("The load and the disturbances are over");
        findings.check(() -> settle(disturbing));
        cluster().compareReplicas();
    }

    private void settle(Disposable disturbing) {
        await(() -> disturbing.isDisposed() ? Optional.empty() : Optional.of("A member does not stop"));
        awaitCalls();
        requireService("The cluster");
        Duration repairAt = simulation.elapsed().plus(LIMIT.dividedBy(4));
        while (!plan.isExtreme()
                && workload.unfinished().isPresent()
                && simulation.elapsed().compareTo(repairAt) < 0) {
            simulation.advance(LOOK);
        }
        if (!plan.isExtreme() && workload.unfinished().isPresent()) {
            await(
                    "The operator's repair does not end",
                    workload.repair(deployment.local(0).orElseThrow()));
        }
        await(workload::unfinished);
    }

    /** The time begins again if calls have ended in it, and the network could carry no more. */
    private void awaitCalls() {
        Supplier<Optional<String>> waiting = () -> Optional.of(processes.waiting())
                .filter(some -> !some.isEmpty())
                .map(some -> "Calls do not end: " + some);
        int openBefore;
        long committedBefore;
        do {
            openBefore = processes.openCount();
            committedBefore = committedCount();
            giveTime(waiting);
        } while (processes.openCount() < openBefore && plan.isSaturatedBy(committedCount() - committedBefore, LIMIT));
        requireGone(waiting);
    }

    /** The committed entries of all groups, by the member that knows the most. */
    private long committedCount() {
        return IntStream.range(0, plan.memberCount())
                .mapToLong(member -> deployment.replicas(member).stream()
                        .mapToLong(replica -> replica.status().commitIndex())
                        .sum())
                .max()
                .orElseThrow();
    }

    private void requireService(String subject) {
        Set<String> unserved = processes.probe();
        await(() -> unserved.isEmpty() ? Optional.empty() : Optional.of(subject + " does not serve " + unserved));
    }

    private void useCodeTimes(CodeTimes times) {
        cluster().machines().forEach(machine -> machine.codeTimes(times));
    }

    private void setDistance(NodeId one) {
        Duration oneWay = plan.roundTrip().dividedBy(2);
        for (NodeId other : network().nodes()) {
            if (!other.equals(one)
                    && (network().nodes().contains(one) || network().nodes().indexOf(other) < plan.memberCount())) {
                network().link(one, other).latency(oneWay, oneWay.dividedBy(20));
                network().link(other, one).latency(oneWay, oneWay.dividedBy(20));
            }
        }
    }

    private SimNetwork network() {
        return cluster().network();
    }

    private void await(String complaint, Mono<Void> work) {
        Disposable running = work.subscribe(none -> {}, simulation::fail);
        await(() -> running.isDisposed() ? Optional.empty() : Optional.of(complaint));
    }

    private void await(Supplier<Optional<String>> obstacle) {
        giveTime(obstacle);
        requireGone(obstacle);
    }

    private void giveTime(Supplier<Optional<String>> obstacle) {
        Duration end = simulation.elapsed().plus(plan.isExtreme() ? LIMIT.dividedBy(10) : LIMIT);
        while (obstacle.get().isPresent() && simulation.elapsed().compareTo(end) < 0) {
            simulation.advance(LOOK);
        }
    }

    /** With extreme limits, no progress is promised. */
    private void requireGone(Supplier<Optional<String>> obstacle) {
        Optional<String> left = obstacle.get();
        Finding.requireProgress(
                left.isEmpty() || plan.isExtreme(), () -> left.orElseThrow() + ", after " + LIMIT + states());
    }

    private String states() {
        return cluster().machines().stream().map(machine -> "\n  " + machine).collect(Collectors.joining());
    }
}
