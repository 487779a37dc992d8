package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.chaos.store.MachineKind;
import io.github.reactiveraft.test.sim.Disturbance;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimProcess;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import reactor.core.scheduler.Scheduler;

/**
 * Strikes at random intervals with one of the faults of a plan, and repairs after a while what does not repair itself.
 */
final class Nemesis implements Adversary {

    private static final int FILE_WORK_LOOK_COUNT = 1_000;
    private static final long FILE_WORK_LOOK_MICROS = 150;

    private final ChaosPlan plan;
    private final SimCluster<?, ?, ?> cluster;
    private final Machines machines;
    private final DiskNemesis disks;
    private final NetworkNemesis links;
    private final Operators operators;
    private final ProcessNemesis processes;
    private final RandomGenerator random;
    private final Scheduler world;
    private final List<Fault> choices;
    private boolean isOver;

    Nemesis(ChaosPlan plan, SimCluster<?, ?, ?> cluster, Machines machines) {
        this.plan = plan;
        this.cluster = cluster;
        this.machines = machines;
        this.random = cluster.simulation().random("nemesis");
        this.world = cluster.simulation().scheduler();
        List<NodeId> ids =
                IntStream.range(0, cluster.size()).mapToObj(cluster::id).toList();
        this.links = new NetworkNemesis(cluster.network(), ids, random, this::later);
        this.disks = new DiskNemesis(machines, random, this::later);
        this.operators = new Operators(cluster, machines, this::later);
        this.processes = new ProcessNemesis(
                node -> cluster.process(cluster.number(node)),
                cluster.faults(),
                random,
                this::later,
                plan.machineKind() != MachineKind.PLAIN);
        this.choices = plan.faults().stream().filter(Nemesis::isStruck).toList();
    }

    /** Whether a fault is this one's business; others happen to messages and clients by themselves. */
    static boolean isStruck(Fault fault) {
        return switch (fault) {
            case LOSS, DUPLICATE, LATE_REPLAY, CORRUPT_FRAME -> false;
            case CLIENT_RETRY, CLIENT_DUPLICATE, CLIENT_CANCEL, SLOW_CONSUMER -> false;
            default -> true;
        };
    }

    @Override
    public void start() {
        if (!choices.isEmpty()) {
            next();
        }
    }

    /** Strictly the same logarithm on every machine: it decides when things happen. */
    private void next() {
        double mean = plan.faultInterval().toMillis();
        long pause = Math.max(1, (long) (-mean * StrictMath.log(1 - random.nextDouble())));
        later(pause, () -> {
            strike(choices.get(random.nextInt(choices.size())));
            next();
        });
    }

    /** Stops, and repairs only a majority, which it returns. All other faults stay until {@link #end}. */
    List<NodeId> healMajority() {
        isOver = true;
        operators.end();
        List<NodeId> majority = machines.healMajority();
        links.healAmong(majority);
        return majority;
    }

    @Override
    public void end() {
        isOver = true;
        operators.end();
        links.heal();
        cluster.network().model(plan.network().withDisturbance(Disturbance.NONE));
        machines.rest();
        machines.heal();
    }

    private void strike(Fault fault) {
        int node = node();
        switch (fault) {
            case CRASH -> count(fault, node, machines.crash(node, false));
            case POWER_CUT -> powerCut(node);
            case PLANNED_STOP -> count(fault, node, machines.stop(node));
            case LOST_WRITE, TORN_WRITE -> powerCutInFileWork(node, FILE_WORK_LOOK_COUNT);
            case PAUSE, SLOW_NODE, CLOCK_RATE, CLOCK_JUMP, SLOW_SYNC, STALLED_SYNC ->
                processes.strike(fault, cluster.id(node));
            case READ_ERROR,
                    SYNC_ERROR,
                    DISK_FULL,
                    ROT_ENTRY,
                    ROT_HEADER,
                    ROT_STATE,
                    ROT_SNAPSHOT,
                    STALE_READ,
                    MISDIRECTED_READ,
                    LOST_DISK,
                    OLD_COPY -> disks.strike(fault, node);
            case CHANGE_MEMBERS, REMOVE_LEADER, CANCEL_CHANGE, REPLACE_MEMBER, READMIT_MEMBER, MOVE_MEMBER ->
                operators.strike(fault, node);
            default -> links.strike(fault, cluster.id(node), cluster.id(other(node)));
        }
    }

    private void count(Fault fault, int node, boolean isDone) {
        if (isDone) {
            cluster.faults().onFault(fault, cluster.id(node));
        }
    }

    /** One node, or now and then all at once. */
    private void powerCut(int node) {
        if (random.nextInt(20) == 0) {
            for (int each = 0; each < machines.size(); each++) {
                count(Fault.POWER_CUT, each, machines.crash(each, true));
            }
        } else if (random.nextInt(3) == 0) {
            count(Fault.POWER_CUT, node, machines.crash(node, true));
        } else {
            powerCutInFileWork(node, FILE_WORK_LOOK_COUNT);
        }
    }

    /** Most of the time a disk is idle, and a power cut takes nothing: so it waits for its chance. */
    private void powerCutInFileWork(int node, int lookCount) {
        boolean isInFileWork =
                cluster.process(node).filter(SimProcess::isInFileWork).isPresent();
        if (lookCount == 0 || isInFileWork) {
            count(Fault.POWER_CUT, node, machines.crash(node, true));
        } else {
            later(FILE_WORK_LOOK_MICROS, TimeUnit.MICROSECONDS, () -> powerCutInFileWork(node, lookCount - 1));
        }
    }

    private void later(long millis, Runnable action) {
        later(millis, TimeUnit.MILLISECONDS, action);
    }

    /** Does something later, unless all is over by then. */
    private void later(long delay, TimeUnit unit, Runnable action) {
        world.schedule(
                () -> {
                    if (!isOver) {
                        action.run();
                    }
                },
                delay,
                unit);
    }

    /** A member; in one case of four the leader, if there is one. */
    private int node() {
        if (random.nextInt(4) == 0) {
            for (int node = 0; node < machines.size(); node++) {
                if (cluster.isLeader(node)) {
                    return node;
                }
            }
        }
        return random.nextInt(machines.size());
    }

    private int other(int node) {
        return (node + 1 + random.nextInt(machines.size() - 1)) % machines.size();
    }
}
