package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.chaos.serving.LastingFaults;
import io.github.reactiveraft.test.chaos.store.LsmMachine;
import io.github.reactiveraft.test.chaos.store.MachineKind;
import io.github.reactiveraft.test.chaos.store.MemoryDirectory;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.chaos.verdict.Verdicts;
import io.github.reactiveraft.test.sim.ClusterSpec;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimMachines;
import io.github.reactiveraft.test.wire.RSocketCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import reactor.core.Disposable;
import reactor.core.Disposables;

/** One run of a plan, from the first start of the members to the verdict on what their clients saw. */
public final class ChaosRun {

    /** More than any client thinks and tries. */
    static final Duration LAST_ANSWERS = Duration.ofMinutes(5);

    private static final Duration LAST_CHANGES = Duration.ofSeconds(30);

    /** So few that replicas are compared many times in every run. */
    private static final int DIGEST_ENTRY_COUNT = 7;

    private final ChaosPlan plan;
    private final String reproduction;
    private final SimCluster<RegisterWrite, Integer, RegisterAnswer> cluster;
    private final Machines machines;
    private final Adversary adversary;
    private final ClientChecks clientChecks;
    private final List<Watcher> watchers = new ArrayList<>();
    private final Disposable.Composite watching = Disposables.composite();
    private final MemoryDirectory stores = new MemoryDirectory();
    private boolean isGateOpen = true;
    private int runningClientCount;

    /** What an adversary gets to know. */
    interface Adversaries {
        Adversary of(ChaosPlan plan, SimCluster<RegisterWrite, Integer, RegisterAnswer> cluster, Machines machines);
    }

    private ChaosRun(ChaosPlan plan, String reproduction, Adversaries adversaries) {
        this.plan = plan;
        this.reproduction = reproduction;
        Supplier<StateMachine<RegisterWrite, Integer, RegisterAnswer>> newest =
                plan.mixesReleases() ? () -> RollingUpgrade.release(2) : this::machine;
        this.cluster = cluster(
                plan,
                plan.limits(),
                newest,
                spec -> spec.reproduction(reproduction).temporaryDirectory(stores.path()));
        this.machines = new Machines(plan, cluster);
        this.adversary = adversaries.of(plan, cluster, machines);
        this.clientChecks = ClientChecks.of(cluster);
    }

    /**
     * Runs a plan on this thread.
     *
     * @param reproduction how to repeat it, for people: best the command line
     */
    public static ChaosReport of(ChaosPlan plan, String reproduction) {
        return of(plan, reproduction, Nemesis::new);
    }

    /** Runs a plan on this thread, after the caller has prepared its cluster. */
    static ChaosReport prepared(ChaosPlan plan, String reproduction, Consumer<SimMachines> preparation) {
        ChaosRun run = new ChaosRun(plan, reproduction, Nemesis::new);
        if (plan.damagesMajority() && !run.machines.isChanging()) {
            run.machines.allowDamageOnAll();
        }
        preparation.accept(run.cluster);
        return run.run();
    }

    static ChaosReport of(ChaosPlan plan, String reproduction, Adversaries adversaries) {
        return new ChaosRun(plan, reproduction, adversaries).run();
    }

    /** The cluster of a plan, with further settings. */
    static <C, Q, R> SimCluster<C, Q, R> cluster(
            ChaosPlan plan, RaftLimits limits, Supplier<StateMachine<C, Q, R>> machines, Consumer<ClusterSpec> more) {
        SimCluster<C, Q, R> cluster = SimCluster.of(
                machines,
                spec -> more.accept(spec.nodes(plan.nodeCount())
                        .newcomers(plan.newcomerCount())
                        .seed(plan.seed())
                        .network(plan.network())
                        .disks(StorageSettings.defaults().withSegmentBytes(plan.segmentBytes()))
                        .snapshots(plan.snapshots())
                        .settings(settings -> {
                            settings.limits(limits).sessions(plan.sessions()).digests(DIGEST_ENTRY_COUNT);
                            if (plan.has(Fault.READMIT_MEMBER)) {
                                settings.readmitEmptyMembers();
                            }
                        })));
        plan.distance()
                .ifPresent(oneWay -> cluster.machines()
                        .forEach(from -> cluster.machines()
                                .forEach(to -> cluster.network()
                                        .link(from.id(), to.id())
                                        .latency(from.equals(to) ? Duration.ZERO : oneWay, Duration.ofMillis(1)))));
        if (plan.has(Fault.CORRUPT_FRAME)) {
            cluster.network().codec(new RSocketCodec());
        }
        return cluster;
    }

    private ChaosReport run() {
        try (stores) {
            return report(plan, reproduction, cluster, machines, this::act, clientChecks::operationCount);
        }
    }

    /** Runs and judges a run, which throws its findings or hands them to those of the machines. */
    static ChaosReport report(
            ChaosPlan plan,
            String reproduction,
            SimCluster<?, ?, ?> cluster,
            Machines machines,
            Runnable run,
            IntSupplier operationCount) {
        Verdicts verdicts = machines.findings().judge(reproduction, run);
        countCuts(cluster);
        return new ChaosReport(
                plan.seed(),
                reproduction,
                cluster.simulation().elapsed(),
                plan.faults(),
                cluster.faults().counts(),
                Collections.emptySortedMap(),
                operationCount.getAsInt(),
                cluster.checks().takenOverCount(),
                cluster.simulation().traceHash(),
                verdicts);
    }

    private void act() {
        RollingUpgrade upgrade = new RollingUpgrade(cluster, machines);
        if (plan.mixesReleases()) {
            upgrade.start(plan.duration());
        }
        adversary.start();
        cluster.startAll();
        startClients();
        watch();
        cluster.advance(plan.duration());
        isGateOpen = false;
        var serving =
                new ServingPhases<>(cluster, machines, new RegisterProbe(clientChecks, cluster.simulation())::through);
        // A crash point has no fault that could stay.
        if (adversary instanceof Nemesis nemesis) {
            whileWatched(serving.client(), () -> serving.keepFaults(nemesis));
        }
        adversary.end();
        Findings findings = machines.findings();
        if (findings.check(() -> converge(upgrade)) && adversary instanceof Nemesis) {
            List<LastingFaults> faults = new ArrayList<>();
            whileWatched(serving.client(), () -> faults.add(serving.addFaults()));
            faults.forEach(LastingFaults::end);
            findings.check(serving::checkProblems);
        }
        findings.requireLinearizable("the clients' history", clientChecks.judge());
    }

    private void converge(RollingUpgrade upgrade) {
        Finding.requireProgress(
                cluster.runUntil(() -> runningClientCount == 0, LAST_ANSWERS),
                () -> "A client got no answer and did not give up, " + LAST_ANSWERS + " after all faults");
        Convergence convergence = new Convergence(cluster, machines, client(plan.clientCount() + 1)::mustSucceed);
        convergence.check();
        if (plan.machineKind() == MachineKind.FILES) {
            new ContentChecks(cluster).check(plan, machines.members(), convergence::operate);
        }
        if (plan.mixesReleases()) {
            upgrade.check();
        }
        endWatches();
    }

    private void whileWatched(RaftClient<?, ?, ?> client, Runnable phase) {
        RemoteWatcher watcher = new RemoteWatcher(
                cluster.simulation(), client, cluster.checks().committed().lastIndex());
        phase.run();
        if (machines.lackOfMajority().isEmpty()) {
            machines.findings().check(() -> watcher.requireCaughtUp(cluster.checks()));
        }
    }

    private StateMachine<RegisterWrite, Integer, RegisterAnswer> machine() {
        Consumer<Throwable> findings = finding -> cluster.simulation().fail(finding);
        return switch (plan.machineKind()) {
            case PLAIN -> new RegisterMachine();
            case BLOCKING -> new BlockingRegisters(findings);
            case FILES -> new LsmMachine<>(new BlockingRegisters(findings));
        };
    }

    private void startClients() {
        runningClientCount = plan.clientCount();
        for (int number = 1; number <= plan.clientCount(); number++) {
            ChaosClient client = client(number);
            (number % 2 == 0 ? client.outside() : client)
                    .run(() -> isGateOpen)
                    .subscribe(none -> {}, cluster.simulation()::fail, () -> runningClientCount--);
        }
    }

    private ChaosClient client(int number) {
        return new ChaosClient(plan, number, cluster, clientChecks);
    }

    private void watch() {
        for (int number = 1; number <= plan.nodeCount(); number++) {
            watch(new Watcher(cluster, number, false));
        }
        if (plan.has(Fault.SLOW_CONSUMER)) {
            watch(new Watcher(cluster, plan.nodeCount() + 1, true));
            watch(new Watcher(cluster, plan.nodeCount() + 2, true));
        }
    }

    private void watch(Watcher watcher) {
        watchers.add(watcher);
        watching.add(watcher.run().subscribe(none -> {}, cluster.simulation()::fail));
    }

    /** Nobody waits for ever for what happened. */
    private void endWatches() {
        watchers.forEach(Watcher::settle);
        Finding.requireProgress(
                cluster.runUntil(() -> watchers.stream().allMatch(Watcher::isCaughtUp), LAST_CHANGES),
                () -> "There are watchers who do not get to see everything: " + watchers);
        watching.dispose();
    }

    private static void countCuts(SimCluster<?, ?, ?> cluster) {
        for (int node = 0; node < cluster.size(); node++) {
            cluster.faults().counts().add(Fault.TORN_WRITE, cluster.disk(node).tornCount());
            cluster.faults().counts().add(Fault.LOST_WRITE, cluster.disk(node).lostCount());
        }
    }
}
