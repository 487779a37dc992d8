package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.test.chaos.dense.DenseRun;
import io.github.reactiveraft.test.chaos.dense.SlowCode;
import io.github.reactiveraft.test.chaos.mistakes.MistakePlan;
import io.github.reactiveraft.test.chaos.mistakes.MistakeReport;
import io.github.reactiveraft.test.chaos.mistakes.MistakeRun;
import io.github.reactiveraft.test.chaos.verdict.Verdicts;
import io.github.reactiveraft.test.sim.CodeTimes;
import io.github.reactiveraft.test.sim.SimMachines;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The kinds of runs that a seed can stand for. The first two choose among the others by the seed. */
public enum SeedKind {
    /** All kinds in turn: of seven seeds, two are dense, one has hosts, and four are {@link #sparse} or erase. */
    ALL,
    /** The five dense kinds in turn. */
    DENSE,
    /** Registers on nodes, with every kind of fault. */
    FAULTS,
    /** An operator makes mistakes. */
    MISTAKES,
    /** Releases of a service are deployed all the time. */
    DEPLOYS,
    /** A service gets full, and gets a bad release. */
    LIMITS,
    /** Many groups on hosts, with faults and an operator. */
    HOSTS,
    /** An operator erases removed rows on hosts or on single nodes, with faults. */
    ERASURES,
    DENSE_NODES,
    DENSE_SERVICE,
    DENSE_SHARDS,
    DENSE_RECIPES,
    DENSE_HOSTS;

    /** It has no factor in common with the periods within the kinds, so each kind gets all its plans. */
    private static final int TURN = 7;

    /** About the most operations that a seed which is not dense has in a second. */
    private static final int SPARSE_RATE = 100;

    /** Among the long runs of nodes with few operations, every fourth has mistakes, and some have a service. */
    public static SeedKind sparse(long seed) {
        return switch (Math.floorMod(seed, 16)) {
            case 1, 5, 9, 13 -> MISTAKES;
            case 3, 11 -> DEPLOYS;
            case 15 -> LIMITS;
            default -> FAULTS;
        };
    }

    /** The kind that runs if this one is asked for; never {@link #ALL} or {@link #DENSE}. */
    public SeedKind of(long seed) {
        if (this == DENSE) {
            return List.of(DENSE_NODES, DENSE_SERVICE, DENSE_SHARDS, DENSE_RECIPES, DENSE_HOSTS)
                    .get(Math.floorMod(seed, DenseRun.Subject.values().length));
        }
        if (this != ALL) {
            return this;
        }
        return switch (Math.floorMod(seed, TURN)) {
            case 0 -> HOSTS;
            case 2, 5 -> DENSE.of(seed);
            case 6 -> Math.floorMod(seed, 3) == 0 && sparse(seed) == FAULTS ? ERASURES : sparse(seed);
            default -> sparse(seed);
        };
    }

    /** Whether it runs a {@link DenseRun}. */
    public boolean isDense() {
        return name().startsWith(DENSE.name());
    }

    /** Its name on the command line, such as {@code dense-service}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Runs a seed on this thread.
     *
     * @param reproduction how to repeat it, for people: best the command line
     */
    public ChaosReport run(long seed, String reproduction) {
        return run(seed, reproduction, simulation -> {});
    }

    /** Runs a seed on this thread, and hands over everything that happens, one event a line. */
    public ChaosReport replay(long seed, String reproduction, Consumer<String> events) {
        return run(seed, reproduction, simulation -> simulation.listen(events));
    }

    private ChaosReport run(long seed, String reproduction, Consumer<Simulation> first) {
        ChaosPlan plan = ChaosPlan.of(seed);
        return switch (of(seed)) {
            case FAULTS -> ChaosRun.prepared(plan, reproduction, cluster -> distort(cluster, plan.duration(), first));
            case DEPLOYS -> {
                DeployRun run = new DeployRun(plan, reproduction);
                distort(run.cluster(), plan.duration(), first);
                yield run.run();
            }
            case LIMITS -> {
                LimitsRun run = new LimitsRun(plan, reproduction);
                distort(run.cluster(), plan.duration(), first);
                yield run.run();
            }
            case HOSTS -> {
                HostChaosRun run = new HostChaosRun(seed, reproduction);
                distort(run.cluster(), HostChaosRun.FAULTS, first);
                yield run.run();
            }
            case ERASURES -> withErasures(seed, reproduction, first);
            case MISTAKES -> withMistakes(seed, reproduction, first);
            default ->
                dense(DenseRun.Subject.valueOf(of(seed).name().replace("DENSE_", "")), seed, reproduction, first);
        };
    }

    /** Distorts the limits, and lets the users' code take time for as long as faults come. */
    private static void distort(SimMachines cluster, Duration faults, Consumer<Simulation> first) {
        Simulation simulation = cluster.simulation();
        first.accept(simulation);
        simulation.distortLimits(false);
        CodeTimes times = SlowCode.draw(simulation.random("code times"), SPARSE_RATE, RaftTiming.defaults());
        simulation.note("The code takes: " + times);
        cluster.machines().forEach(machine -> machine.codeTimes(times));
        simulation
                .scheduler()
                .schedule(
                        () -> cluster.machines().forEach(machine -> machine.codeTimes(CodeTimes.none())),
                        faults.toNanos(),
                        TimeUnit.NANOSECONDS);
    }

    private static ChaosReport withErasures(long seed, String reproduction, Consumer<Simulation> first) {
        if (NodeErasureRun.isFor(seed)) {
            NodeErasureRun run = new NodeErasureRun(seed, reproduction);
            distort(run.cluster(), ErasureRun.FAULTS, first);
            return run.run();
        }
        ErasureRun run = new ErasureRun(seed, reproduction);
        distort(run.cluster(), ErasureRun.FAULTS, first);
        return run.run();
    }

    private static ChaosReport withMistakes(long seed, String reproduction, Consumer<Simulation> first) {
        var run = MistakeRun.of(MistakePlan.of(seed), reproduction);
        first.accept(run.simulation());
        run.simulation().distortLimits(false);
        MistakeReport report = run.run();
        return new ChaosReport(
                seed,
                reproduction,
                report.elapsed(),
                Collections.emptySortedSet(),
                report.faults(),
                report.mistakes(),
                report.operationCount(),
                0,
                report.traceHash(),
                report.verdicts());
    }

    private static ChaosReport dense(
            DenseRun.Subject subject, long seed, String reproduction, Consumer<Simulation> first) {
        DenseRun run = new DenseRun(subject, seed, reproduction);
        Simulation simulation = run.cluster().simulation();
        first.accept(simulation);
        Verdicts verdicts = run.run();
        return new ChaosReport(
                seed,
                reproduction,
                simulation.elapsed(),
                Collections.emptySortedSet(),
                run.cluster().faults().counts(),
                Collections.emptySortedMap(),
                run.judgedCount(),
                run.cluster().takenOverCount(),
                simulation.traceHash(),
                verdicts);
    }
}
