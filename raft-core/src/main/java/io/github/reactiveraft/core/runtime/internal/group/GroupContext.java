package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.session.Admission;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.files.MachineFiles;
import java.time.Duration;
import java.util.random.RandomGenerator;
import reactor.core.scheduler.Scheduler;

/**
 * The settings of a group, and its scheduler with a clock. It gives no access to the disk or the network.
 *
 * @param loop runs one task at a time: steps, timers, streams, apply
 * @param time the only clock
 * @param random the only source of randomness; used on the loop only
 * @param observer sees every step
 * @param threads where the state machine is called
 * @param files its files, if it has any
 * @param host what it shares with other groups
 * @param use keeps other nodes from the state machine
 * @param handlers where a leader executes commands; a task that is disposed may be interrupted, and may never end
 * @param failing what keeps failing in the background
 * @param oneWay the peers with a connection in one direction only
 * @param heap its part of the memory budget
 * @param queueTime how long its commands have waited
 * @param speed measures this node's disk and process
 */
public record GroupContext(
        RaftSettings settings,
        Scheduler loop,
        NodeTime time,
        RandomGenerator random,
        StepObserver observer,
        MachineThreads threads,
        MachineFiles files,
        GroupHost host,
        MachineUse use,
        Scheduler handlers,
        FailingTasks failing,
        OneWayPeers oneWay,
        HeapAccount heap,
        QueueTime queueTime,
        SpeedMeter speed) {

    public static GroupContext of(NodeParts parts, MachineThreads threads) {
        return of(
                parts,
                threads,
                GroupHost.ALONE,
                new MachineUse(),
                HandlerThreads.within(parts),
                ProcessHeap.simulated(),
                Duration.ZERO);
    }

    public static GroupContext of(
            NodeParts parts,
            MachineThreads threads,
            GroupHost host,
            MachineUse use,
            Scheduler handlers,
            ProcessHeap heap,
            Duration maxQueueTime) {
        return new GroupContext(
                parts.settings(),
                parts.loop(),
                parts.time(),
                parts.random(),
                parts.observer(),
                threads,
                new MachineFiles(),
                host,
                use,
                handlers,
                new FailingTasks(logName(parts.settings(), host), parts.time()),
                host.oneWayPeers(),
                host.heapAccount(heap),
                new QueueTime(parts.time()::nanos, maxQueueTime),
                host.speed(parts.time()));
    }

    /**
     * The context for timers that watch whether members are alive. They are paused while the group is idle, and the
     * hosts watch each other instead (ADR 0056), and while its election has to wait. Never use it for the log's time, a
     * caller's timeout, or a delay in work that has begun.
     */
    public GroupContext pausable() {
        return host.pausable(this);
    }

    /**
     * The context for telling how long ago a member was heard. Its clock leaves out only the time in which the group
     * was idle. It is not for timers.
     */
    public GroupContext withContactClock() {
        return with(loop, host.contactClock(time));
    }

    public GroupContext with(Scheduler otherLoop, NodeTime otherTime) {
        return new GroupContext(
                settings, otherLoop, otherTime, random, observer, threads, files, host, use, handlers, failing, oneWay,
                heap, queueTime, speed);
    }

    /** A new limit for waiting requests. On a host, the objects around a request count as 256 bytes of its memory. */
    public Admission newAdmission() {
        return host.isShared()
                ? new Admission(
                        logName(),
                        limits().pendingCount(),
                        () -> Math.min(limits().pendingBytes(), host.bufferBytes()),
                        256)
                : new Admission(self(), limits());
    }

    /** What follows {@code node=} in a log line. */
    public String logName() {
        return logName(settings, host);
    }

    private static String logName(RaftSettings settings, GroupHost host) {
        return host.isShared()
                ? settings.node() + " group=" + settings.group()
                : settings.node().value();
    }

    /** A problem of a member of this group, which this node reports. */
    public Problem problem(ProblemCode code, NodeId member, String sentence) {
        return Problem.of(code, new Problem.Subject(settings.group(), member, self()), Problem.Wording.whole(sentence));
    }

    public Tuning tuning() {
        return Tuning.of(time);
    }

    public NodeId self() {
        return settings.node();
    }

    public RaftTiming timing() {
        return settings.timing();
    }

    public RaftLimits limits() {
        return settings.limits();
    }

    /**
     * How long a leader waits for its successor, which first has to store the rest of the log and its own vote. A
     * leader that went on too early would make the successor lose the election, and be deposed all the same.
     */
    public Duration handoverTimeout() {
        Duration writes = speed.slowestWrite().multipliedBy(4);
        if (writes.compareTo(timing().heartbeat()) < 0) {
            return timing().electionTimeoutMax();
        }
        return timing().electionTimeoutMax()
                .plus(writes.compareTo(timing().diskStall()) < 0 ? writes : timing().diskStall());
    }

    /** Whether the state machine would keep clients waiting for longer than an election takes; from any thread. */
    public boolean isMachineBehind() {
        return threads.delay().compareTo(timing().electionTimeoutMax()) > 0;
    }

    /**
     * Whether commands or reads have waited for the state machine three times as long as a write may wait for the disk.
     */
    public boolean isMachineStalled() {
        return threads.delay().compareTo(timing().diskStall().multipliedBy(3)) > 0;
    }
}
