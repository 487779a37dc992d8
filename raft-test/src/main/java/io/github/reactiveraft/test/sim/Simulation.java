package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.session.SignalTurn;
import io.github.reactiveraft.test.logs.NodeLogs;
import io.github.reactiveraft.test.replicas.ReplicasDiffer;
import io.github.reactiveraft.test.sim.check.Fingerprint;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Runs tasks in virtual time, as fast as possible, ordered by their time. Tasks of one queue with the same time run in
 * the order in which they were scheduled. Between queues, the seed decides. All randomness comes from the seed.
 *
 * <p>Only the thread that created the simulation may use it. A call from another thread throws, because the run could
 * not be repeated. The usual cause is that an operator of the code under test has chosen a scheduler of its own.
 */
public final class Simulation {

    /** Far more than any instant of a healthy run needs. */
    private static final int INSTANT_TASK_COUNT = 1_000_000;

    private final long seed;
    private final String reproduction;
    private final Thread owner = Thread.currentThread();
    private final PriorityQueue<SimTask> queue = new PriorityQueue<>();
    private final Set<Integer> testQueues = new HashSet<>();
    private final Trace trace = new Trace();
    private final TaskScope world = new TaskScope(null);
    private final NodeLogs logs = new NodeLogs(this::author, this::isOwnThread);
    private final PoolThreads poolThreads = new PoolThreads(this::scheduler);
    private final RefusedAttempts refusedAttempts = new RefusedAttempts(this::fail);
    private Tuning tuning = Tuning.PRODUCTION;
    private boolean hasPools;
    private boolean isUntimed;
    private TaskScope running = world;
    private long now;

    /** The time that the present task has spent. Only that task sees it, in its clocks and in what it schedules. */
    private long spent;

    private long skippedNanos;
    private long testTaskCount;
    private long sequence;
    private int queueCount;
    private int instantTaskCount;
    private boolean isRunning;
    private boolean hasExactClocks;
    private @Nullable Scheduler polls;
    private @Nullable AssertionError failure;
    private volatile @Nullable IllegalStateException foreignCall;

    private Simulation(long seed, String reproduction) {
        this.seed = seed;
        this.reproduction = reproduction;
    }

    /** Creates a simulation in which this seed determines all random choices. */
    public static Simulation ofSeed(long seed) {
        return new Simulation(seed, "run it again with seed " + seed);
    }

    /**
     * Creates a simulation in which this seed determines all random choices.
     *
     * @param reproduction the text with which failure messages explain how to repeat the run, ideally a command line
     */
    public static Simulation ofSeed(long seed, String reproduction) {
        return new Simulation(seed, reproduction);
    }

    /** The seed that determines all random choices of this run. */
    public long seed() {
        return seed;
    }

    /** How much virtual time has passed, including what was skipped. */
    public Duration elapsed() {
        return Duration.ofNanos(now + skippedNanos);
    }

    /**
     * A random generator for one purpose. Purposes are independent: drawing more numbers for one does not change the
     * others. Two generators for the same purpose give the same numbers.
     */
    public RandomGenerator random(String purpose) {
        return new SplittableRandom(Fingerprint.combine(seed, Fingerprint.of(purpose)));
    }

    /** A scheduler in virtual time, for clients and for tests of single operators. */
    public Scheduler scheduler() {
        return new SimScheduler(this, SchedulerHost.of(new TaskScope(world)), () -> 0);
    }

    /** Like {@link #scheduler()}, but time that is {@link IdleTime skipped} counts for its clock and its delays. */
    public Scheduler testScheduler() {
        testQueues.add(queueCount);
        return scheduler();
    }

    /** The scheduler for polls. It is made at its first use, as a new scheduler changes the order of later ones. */
    Scheduler pollScheduler() {
        if (polls == null) {
            polls = scheduler();
        }
        return polls;
    }

    /** A new process with its own schedulers, clock and randomness. It can be killed. */
    public SimProcess process(String name) {
        return new SimProcess(this, new TaskScope(world, name), name);
    }

    /** A hash of everything that has happened so far. Two runs with the same hash were the same. */
    public long traceHash() {
        return trace.hash();
    }

    /** The number of tasks that have run. */
    public long taskCount() {
        return trace.taskCount();
    }

    /**
     * Lets virtual time pass and runs all tasks that become due.
     *
     * @throws AssertionError if the run has failed
     */
    public void advance(Duration duration) {
        runUntil(() -> false, duration);
    }

    /**
     * Lets virtual time pass until a condition is true or the limit is over. Checks the condition after every task.
     *
     * @return whether the condition is true
     * @throws AssertionError if the run has failed
     */
    public boolean runUntil(BooleanSupplier condition, Duration limit) {
        requireOwner();
        if (isRunning) {
            throw new IllegalStateException("Time cannot be moved from inside the simulation: schedule something");
        }
        isRunning = true;
        logs.begin();
        Runnable endOfTurns = SignalTurn.simulate(this::scheduler);
        try {
            long end = Math.addExact(now, limit.toNanos());
            rethrow();
            while (!condition.getAsBoolean()) {
                if (!runNext(end)) {
                    now = end;
                    return condition.getAsBoolean();
                }
                rethrow();
            }
            return true;
        } finally {
            endOfTurns.run();
            logs.end();
            running = world;
            spent = 0;
            isRunning = false;
        }
    }

    /**
     * Fails the run, so that every call that advances time throws an {@link AssertionError} with this cause. Only the
     * first failure is kept. Its message shows the last events, unless the cause is that replicas differ.
     */
    public void fail(Throwable cause) {
        if (failure == null) {
            failure = new AssertionError(
                    "Seed " + seed + " at " + elapsed() + ": " + cause.getMessage() + "; to repeat: " + reproduction
                            + (cause instanceof ReplicasDiffer ? "" : trace.recent())
                            + lastLogLines(),
                    cause);
        }
    }

    /** Adds a listener for all later events, as text with one event per line. */
    public void listen(Consumer<String> listener) {
        trace.listen(listener);
    }

    /** Who runs now; of a node's processes, all are the node. */
    private NodeLogs.Author author() {
        return new NodeLogs.Author(
                running.name().replaceFirst("#.*", ""), elapsed().toString());
    }

    /**
     * Returns the last log lines of each node, and the message of the last {@link #foreignCall}. The simulation
     * captures these lines, so they appear in no other log. The text starts with a line break unless it is empty.
     */
    public String lastLogLines() {
        return foreignCall().map(refusal -> "\n" + refusal.getMessage()).orElse("") + logs.told();
    }

    /** Runs state machines outside of any step, and keeps what they log out of the test's log. */
    void quietly(Runnable work) {
        if (isRunning) {
            work.run();
            return;
        }
        logs.begin();
        try {
            work.run();
        } finally {
            logs.end();
        }
    }

    /** Why the run has failed; empty if it has not. */
    public Optional<AssertionError> failure() {
        return Optional.ofNullable(failure);
    }

    /**
     * Returns the exception that was thrown at the latest call from a thread that does not own the simulation, or empty
     * if there was no such call. Such a call does not fail the run. This method is thread-safe.
     */
    public Optional<IllegalStateException> foreignCall() {
        return Optional.ofNullable(foreignCall);
    }

    /** The number of tasks that have been scheduled, whether they have run or not. */
    public long scheduledCount() {
        return sequence;
    }

    /** Adds an event to the trace, so that a replay and a failure show it. */
    public void note(String event) {
        note(event, Fingerprint.of(event));
    }

    /** Takes note of something that happened: it becomes part of the trace hash and of what a failure shows. */
    void note(Object what, long fingerprint) {
        trace.note(now, what, fingerprint);
    }

    /**
     * Lets the code that calls this take so long, as a computation or a blocking call would. Its simulated thread does
     * nothing else meanwhile.
     *
     * @throws IllegalArgumentException unless it is zero to one day
     * @throws IllegalStateException if it is not called by a task of this simulation
     */
    public void spend(Duration time) {
        requireOwner();
        if (!isRunning && !isUntimed && !poolThreads.isCurrent()) {
            throw new IllegalStateException(
                    "Only code that the simulation runs can spend time; a test calls advance(..)");
        }
        if (!CallTime.inRange(time).isZero()) {
            spend(time.toNanos());
        }
    }

    /** Runs users' code for a check of the test kit, in which it spends no time. */
    void untimed(Runnable check) {
        boolean before = isUntimed;
        isUntimed = true;
        try {
            check.run();
        } finally {
            isUntimed = before;
        }
    }

    void spend(long nanos) {
        if (isUntimed) {
            return;
        }
        if (poolThreads.isCurrent()) {
            poolThreads.await(nanos);
        } else {
            spent += nanos;
        }
    }

    boolean hasSpentTime() {
        return spent > 0;
    }

    /**
     * Creates a pool of threads in virtual time, for calls that {@link #spend} time. It takes no delayed tasks.
     *
     * @throws IllegalArgumentException if the count is less than 1
     */
    public Scheduler pool(int threadCount) {
        if (threadCount < 1) {
            throw new IllegalArgumentException("A pool takes 1 or more threads, but should have " + threadCount);
        }
        // The pool counts as a test scheduler, so skipped time counts for its waits.
        testQueues.add(queueCount);
        return Schedulers.fromExecutor(new SimPool(this, SchedulerHost.of(world), newQueue(), threadCount, true));
    }

    /**
     * Ends the tasks that are spending time in pools, each of which holds a real thread. Time must not move afterwards.
     */
    public void endPoolTasks() {
        quietly(() -> poolThreads.abandon(any -> true));
    }

    RefusedAttempts refusedAttempts() {
        return refusedAttempts;
    }

    PoolThreads poolThreads() {
        return poolThreads;
    }

    /** From now on, handlers, effects and the state machines of hosts run in pools, as in production. */
    void usePools() {
        hasPools = true;
    }

    boolean hasPools() {
        return hasPools;
    }

    /**
     * Lets the seed make the library's internal limits tiny or huge, such as the sizes of batches and windows and the
     * lengths of turns, so that rare paths become common. Call it before any node or client starts.
     *
     * @param isExtreme whether to include values at which the cluster is only safe, and need not make progress
     */
    public void distortLimits(boolean isExtreme) {
        tuning = new Distortion(random("limits"), isExtreme);
        note("The internal limits are " + tuning);
    }

    void setLimit(Limit changed, long value) {
        Tuning others = tuning;
        tuning = limit -> limit == changed ? value : others.valueOf(limit);
    }

    Tuning tuning() {
        return tuning;
    }

    /** Processes that start from now on have a wall clock without an error. */
    void useExactClocks() {
        hasExactClocks = true;
    }

    boolean hasExactClocks() {
        return hasExactClocks;
    }

    /** The time that was simulated, without what was skipped, as the present task sees it. */
    long nanos() {
        return now + spent;
    }

    long skippedNanos() {
        return skippedNanos;
    }

    /** The time as the scheduler with this queue tells it. */
    long nanosOf(int queueId) {
        return testQueues.contains(queueId) ? nanos() + skippedNanos : nanos();
    }

    /** The number of tasks that have run on {@link #testScheduler test schedulers}. */
    long testTaskCount() {
        return testTaskCount;
    }

    /** {@link Long#MAX_VALUE} if the test schedulers have no task. */
    long nanosUntilTestTask() {
        return testTasks().mapToLong(task -> task.at() - now).min().orElse(Long.MAX_VALUE);
    }

    /** Lets time pass only for test schedulers, wall clocks and the log time; at most {@link #nanosUntilTestTask}. */
    void skip(long nanos) {
        note("skip " + Duration.ofNanos(nanos));
        skippedNanos += nanos;
        List<SimTask> moved = testTasks().toList();
        queue.removeIf(task -> testQueues.contains(task.queue()));
        for (SimTask task : moved) {
            long due = task.at() - nanos;
            task.moveTo(due, tie(task.queue(), due));
            queue.add(task);
        }
    }

    private Stream<SimTask> testTasks() {
        return queue.stream().filter(task -> testQueues.contains(task.queue()) && !task.isDisposed());
    }

    /**
     * Returns true during a call that advances virtual time, such as {@link #advance}, and so inside every scheduled
     * task.
     */
    public boolean isRunning() {
        return isRunning;
    }

    /** What belongs to no process: only its owner cancels it. */
    TaskScope world() {
        return world;
    }

    int newQueue() {
        return queueCount++;
    }

    /** Adds a task to a queue for an instant, at the earliest now. */
    SimTask schedule(int queueId, long at, TaskScope scope, Runnable action) {
        requireOwner();
        long due = Math.max(at, nanos());
        SimTask task = new SimTask(due, tie(queueId, due), sequence++, queueId, scope, action);
        queue.add(task);
        return task;
    }

    /** Orders the queues at one instant. It is equal for all tasks of a queue, which so stay first in, first out. */
    private long tie(int queueId, long due) {
        return Fingerprint.combine(Fingerprint.combine(seed, queueId), due);
    }

    private boolean runNext(long end) {
        SimTask next = queue.peek();
        if (next == null || next.at() > end) {
            return false;
        }
        queue.remove();
        Runnable action = next.take();
        if (action != null) {
            instantTaskCount = next.at() == now ? instantTaskCount + 1 : 0;
            now = next.at();
            running = next.scope();
            testTaskCount += testQueues.contains(next.queue()) ? 1 : 0;
            trace.task(now, next.queue(), next.sequence());
            try {
                action.run();
            } catch (RuntimeException | AssertionError bug) {
                fail(bug);
            }
            spent = 0;
            if (instantTaskCount > INSTANT_TASK_COUNT) {
                fail(new IllegalStateException("Tasks go on scheduling each other while time stands still"));
            }
        }
        return true;
    }

    private void rethrow() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Whether this thread has created the simulation, or runs a task of one of its pools. */
    public boolean isOwnThread() {
        return Thread.currentThread() == owner || poolThreads.isCurrent();
    }

    /** Throws an {@link IllegalStateException} unless this is the simulation's {@link #isOwnThread own thread}. */
    public void requireOwner() {
        if (!isOwnThread()) {
            IllegalStateException refusal =
                    new IllegalStateException("Thread " + Thread.currentThread().getName()
                            + " reaches into the simulation of thread " + owner.getName()
                            + ": give the operator that went there, such as publishOn, a simulated scheduler:"
                            + " cluster.scheduler(). Recipes need it as their timers and their blockingScheduler");
            // The code in between may turn the exception into a misleading one, such as a lost connection.
            foreignCall = refusal;
            throw refusal;
        }
    }
}
