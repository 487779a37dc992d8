package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.runtime.internal.group.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/**
 * One simulated process from start to end, with its schedulers, a clock and a random generator. After it is killed,
 * none of its tasks run.
 *
 * <p>The clocks are deliberately inaccurate, in the ways that Raft must tolerate. The monotonic clock starts at any
 * value and may run too fast or too slow. The wall clock may jump, and is wrong by up to an hour unless the cluster has
 * {@link ClusterSpec#exactClocks exact clocks}.
 */
public final class SimProcess {

    private static final long SHORTEST_FILE_WORK = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long LONGEST_FILE_WORK = TimeUnit.MILLISECONDS.toNanos(2);

    private final Simulation simulation;
    private final TaskScope scope;
    private final String name;
    private final ProcessSchedulerHost host;
    private final IoSchedulerHost files;
    private final IoSchedulerHost machine;
    private final SimScheduler loop;
    private final SimScheduler io;
    private final SimScheduler state;
    private final Scheduler queries;
    private final NodeTime resources = new Resources();
    private final RandomGenerator fileWork;
    private final List<Runnable> mourners = new ArrayList<>();
    private final Disposable.Swap repeatedPauses = Disposables.swap();
    private long fileSlowness = 1;
    private long fileDelay;
    private long fileBytesPerSecond;
    private long filesBusyUntil;
    private long prepaidBytes;
    private boolean isFrozen;
    private boolean isInRepeatedPause;

    SimProcess(Simulation simulation, TaskScope scope, String name) {
        this.simulation = simulation;
        this.scope = scope;
        this.name = name;
        this.fileWork = random("file work");
        this.host = new ProcessSchedulerHost(scope, new SimClock(simulation, random("clock")), random("slowness"));
        this.loop = new SimScheduler(simulation, host, host::taskDelay);
        this.files = new IoSchedulerHost(host);
        this.io = new SimScheduler(simulation, files, () -> fileDelay + fileBacklog() + fileWorkTime());
        this.machine = new IoSchedulerHost(files);
        this.state = loop.sibling(machine, this::fileWorkTime);
        this.queries = io.sibling(machine, this::fileWorkTime);
    }

    /** Lets a node run on the schedulers of this process. */
    <C, Q, R> RaftServer<C, Q, R> schedule(RaftServer<C, Q, R> node) {
        return node.schedulers(loop, io).stateMachineSchedulers(state, queries);
    }

    /** The scheduler for the event loop and timers. Its tasks take only the time that they spend. */
    public Scheduler loop() {
        return loop;
    }

    /** The scheduler for file operations: one at a time, each taking 0.1 to 2 ms or more. */
    public Scheduler io() {
        return io;
    }

    /** The clock of this process. */
    public NodeTime time() {
        return resources;
    }

    /** Freezes this process, like a long garbage collection, until {@link #resume}. */
    public void pause() {
        isFrozen = true;
        host.pause();
    }

    /** Ends a pause. Everything that became due in the meantime happens now. */
    public void resume() {
        isFrozen = false;
        resumeIfFree();
    }

    /**
     * Pauses this process now, and again after each interval, like garbage collections. It replaces earlier repeated
     * pauses, and is independent of {@link #pause}: the process runs only while neither holds it.
     *
     * @param pause the length of each pause, which is less than the interval; zero ends the pauses
     * @param interval the time from the start of one pause to the start of the next
     */
    public void pauseRepeatedly(Duration pause, Duration interval) {
        repeatedPauses.update(Disposables.disposed());
        setRepeatedPause(!pause.isZero());
        if (!pause.isZero()) {
            Scheduler.Worker timer = new SimScheduler(simulation, SchedulerHost.of(scope), () -> 0).createWorker();
            long period = interval.toNanos();
            timer.schedulePeriodically(() -> setRepeatedPause(false), pause.toNanos(), period, TimeUnit.NANOSECONDS);
            timer.schedulePeriodically(() -> setRepeatedPause(true), period, period, TimeUnit.NANOSECONDS);
            repeatedPauses.update(timer);
        }
    }

    private void setRepeatedPause(boolean enabled) {
        isInRepeatedPause = enabled;
        if (enabled) {
            host.pause();
        } else {
            resumeIfFree();
        }
    }

    private void resumeIfFree() {
        if (host.isPaused() && !isFrozen && !isInRepeatedPause) {
            host.resume();
        }
    }

    /** Whether this process is paused. */
    public boolean isPaused() {
        return host.isPaused();
    }

    /** Delays every task by up to this long, as if it had to wait for a processor. Zero ends it. */
    public void slow(Duration longestDelay) {
        host.slow(longestDelay.toNanos());
    }

    /** Makes the clocks run this many times as fast as virtual time; 1 is the right speed. */
    public void clockRate(double factor) {
        host.clock().rate(factor);
    }

    /** Moves the wall clock forward or back. */
    public void wallClockJump(Duration step) {
        host.clock().jump(step.toMillis());
    }

    /** Multiplies the duration of file operations by a factor of at least 1, where 1 is the usual speed. */
    public void slowFiles(long factor) {
        fileSlowness = factor;
    }

    /** Adds a fixed time to each operation on the log and on snapshots, so that none is fast by luck. Zero ends it. */
    public void delayFiles(Duration delay) {
        fileDelay = delay.toNanos();
    }

    /**
     * Limits the throughput of this process' disks.
     *
     * @param limit bytes per second; 0 for no limit
     */
    public void narrowFiles(long limit) {
        fileBytesPerSecond = limit;
        filesBusyUntil = simulation.nanos();
    }

    /** Charges the disk for a write of the log before it is scheduled, so that the write waits for its own bytes. */
    void beforeWrite(long byteCount) {
        if (fileBytesPerSecond > 0) {
            occupyFiles(byteCount);
            prepaidBytes += byteCount;
        }
    }

    /** Charges the disk for bytes that were not charged before their write. So they delay only the next operation. */
    void onWritten(long byteCount) {
        long prepaid = Math.min(prepaidBytes, byteCount);
        prepaidBytes -= prepaid;
        if (fileBytesPerSecond > 0) {
            occupyFiles(byteCount - prepaid);
        }
    }

    private void occupyFiles(long byteCount) {
        filesBusyUntil = simulation.nanos() + fileBacklog() + TimeUnit.SECONDS.toNanos(byteCount) / fileBytesPerSecond;
    }

    private long fileBacklog() {
        return Math.max(0, filesBusyUntil - simulation.nanos());
    }

    /** Blocks all file operations, including the current one, or lets them continue. */
    public void stallFiles(boolean enabled) {
        files.stall(enabled);
    }

    /**
     * Blocks the calls to a {@code BlockingStateMachine} if the argument is true, or lets them continue. Its calls
     * count as file operations too: they take as long, and are slowed and stalled with them.
     */
    public void stallStateMachine(boolean enabled) {
        machine.stall(enabled);
    }

    /** Whether a file operation is in progress. */
    public boolean isInFileWork() {
        return fileWorkUnderWay() != null;
    }

    private long fileWorkTime() {
        return fileSlowness * fileWork.nextLong(SHORTEST_FILE_WORK, LONGEST_FILE_WORK + 1);
    }

    /** The file work that this process is in the middle of, to be carried out as far as it comes; null for none. */
    @Nullable
    Runnable fileWorkUnderWay() {
        return io.underWay();
    }

    /** Returns a random generator for one purpose within this process, see {@link Simulation#random}. */
    public RandomGenerator random(String purpose) {
        return simulation.random(name + ' ' + purpose);
    }

    /** Whether this process has not been killed. */
    public boolean isAlive() {
        return !scope.isDisposed();
    }

    /** Kills the process between two tasks, without a graceful shutdown, as {@code kill -9} does. */
    public void kill() {
        if (isAlive()) {
            scope.dispose();
            simulation.quietly(() -> simulation.poolThreads().abandon(TaskScope::isDisposed));
            List.copyOf(mourners).forEach(Runnable::run);
        }
    }

    /** What the world around does about the death of this process. */
    void onKill(Runnable mourner) {
        mourners.add(mourner);
    }

    @Override
    public String toString() {
        return name;
    }

    private final class Resources implements SimulatedProcess {
        @Override
        public long nanos() {
            return host.clock().nanos();
        }

        @Override
        public long logNanos() {
            return host.clock().logNanos();
        }

        @Override
        public long wallMillis() {
            return host.clock().wallMillis();
        }

        @Override
        public long valueOf(Limit limit) {
            return simulation.tuning().valueOf(limit);
        }

        @Override
        public Executor handlerPool(Executor fallback) {
            return loop.pool(Integer.MAX_VALUE, true).orElse(fallback);
        }

        /** A pool without real threads, as its tasks run code that expects the simulation's own thread. */
        @Override
        public Executor newPool(int threadCount, Executor fallback) {
            return state.pool(threadCount, false).orElse(fallback);
        }
    }
}
