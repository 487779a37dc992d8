package io.github.reactiveraft.test;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.sim.IdleTime;
import io.github.reactiveraft.test.sim.SimMachines;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/** One run of one simulation, as its clients see it: who may touch it, how to wait in it, and how its failures read. */
final class ClusterRun {

    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private static final Logger LOG = LoggerFactory.getLogger(ClusterRun.class);

    /** A StepVerifier skips idle time in waits longer than this, whose heartbeats would take minutes of real time. */
    private static final Duration LONGEST_SIMULATED = Duration.ofDays(1);

    /** How much of a long wait is simulated before any skip, so that timeouts end and faults have their effect. */
    private static final Duration SIMULATED_FIRST = Duration.ofMinutes(3);

    /**
     * No time is skipped while an open call is younger than this, because it may be waiting for a message or a retry.
     * An older call is taken to wait for a later event, such as a timer, so idle time is skipped again.
     */
    private static final Duration LONGEST_CALL = Duration.ofSeconds(15);

    private final SimMachines cluster;
    private final Simulation simulation;
    private final String reproduction;
    private final Scheduler clients;
    private final Thread owner = Thread.currentThread();
    private final AtomicLong moveCount = new AtomicLong();

    /** The start time of each open subscription to a Mono of the cluster. A subscription may end on any thread. */
    private final Map<Object, Duration> openCalls = new ConcurrentHashMap<>();

    private long callCount;
    private Runnable beforeUse = () -> {};

    /** Time that has passed for the test, and is simulated only when the cluster is used again. */
    private Duration postponed = Duration.ZERO;

    private volatile @Nullable AssertionError stall;

    ClusterRun(SimMachines cluster, String reproduction) {
        this.cluster = cluster;
        this.simulation = cluster.simulation();
        this.reproduction = reproduction;
        this.clients = simulation.testScheduler();
    }

    /** The scheduler of everybody outside the nodes: what a test does there is never in the middle of a node's step. */
    Scheduler clients() {
        return clients;
    }

    Duration elapsed() {
        return simulation.elapsed();
    }

    static boolean isLong(Duration wait) {
        return wait.compareTo(LONGEST_SIMULATED) > 0;
    }

    void advance(Duration duration) {
        if (isLong(duration)) {
            LOG.warn("advance({}) simulates every heartbeat, which takes minutes; skip(..) leaves them out", duration);
        }
        simulate(duration);
    }

    void skip(Duration duration) {
        catchUp();
        skip(duration, new TimeSkip(this, new IdleTime(cluster, Duration.ZERO)));
    }

    private void skip(Duration duration, TimeSkip skip) {
        Duration start = elapsed();
        for (Duration left = duration;
                !left.isZero();
                left = duration.minus(elapsed().minus(start))) {
            Duration idle = skip.ahead(left);
            if (idle.isZero()) {
                simulate(Collections.min(List.of(left, POLL)));
            } else {
                skip.skip(idle);
            }
        }
        simulate(Duration.ZERO);
    }

    /** Begins to skip idle time for a long wait of a StepVerifier. */
    TimeSkip newSkip() {
        return new TimeSkip(this, new IdleTime(cluster, SIMULATED_FIRST));
    }

    private void simulate(Duration duration) {
        runUntil(() -> false, duration);
    }

    void callBegan(Object subscription) {
        openCalls.put(subscription, elapsed());
    }

    void callEnded(Object subscription) {
        openCalls.remove(subscription);
    }

    /** Whether an open call is so young that it may be waiting for a message or a retry, which no skip brings. */
    boolean hasRecentCall() {
        Duration since = elapsed().minus(LONGEST_CALL);
        return openCalls.values().stream().anyMatch(begun -> begun.compareTo(since) > 0);
    }

    boolean runUntil(BooleanSupplier condition, Duration limit) {
        catchUp();
        return simulation.runUntil(
                () -> {
                    moveCount.lazySet(moveCount.get() + 1);
                    return condition.getAsBoolean();
                },
                limit);
    }

    /** Grows while time moves; from any thread. */
    long moveCount() {
        return moveCount.get();
    }

    /** Sets what may still {@link #postpone} time when the cluster is about to be used. */
    void beforeUse(Runnable check) {
        beforeUse = check;
    }

    void postpone(Duration duration) {
        postponed = postponed.plus(duration);
    }

    /** Simulates the time that was postponed. */
    void catchUp() {
        if (!isOwner() || simulation.isRunning()) {
            return;
        }
        beforeUse.run();
        Duration due = postponed;
        postponed = Duration.ZERO;
        if (isLong(due)) {
            skip(due, newSkip());
        } else if (!due.isZero()) {
            simulate(due);
        }
    }

    /** The test has waited while no time ran; from any thread. */
    void stalled(AssertionError failure) {
        stall = failure;
    }

    void requireNoStall() {
        AssertionError waitedInVain = stall;
        if (waitedInVain != null) {
            throw waitedInVain;
        }
    }

    /** Throws if the run has failed or replicas differ. */
    void check() {
        requireNoStall();
        cluster.compareReplicas();
        simulation().failure().ifPresent(failure -> {
            throw failure;
        });
    }

    /** The number of commands that the cluster has applied, in all groups. */
    long commandCount() {
        return cluster.commandCount();
    }

    Simulation simulation() {
        return simulation;
    }

    /**
     * For the errors of a call that begins now. A client takes the refusal of another thread for a lost connection, so
     * this gives the refusal instead, if there was one meanwhile.
     */
    UnaryOperator<Throwable> trueCauses() {
        Optional<IllegalStateException> before = simulation().foreignCall();
        return error -> {
            Optional<IllegalStateException> last = simulation().foreignCall();
            return error instanceof RaftException && !last.equals(before) ? last.orElseThrow() : error;
        };
    }

    boolean isOwner() {
        return simulation.isOwnThread();
    }

    /** Looks, now and every few milliseconds of virtual time, until there is something. */
    <T> Mono<T> await(Supplier<Optional<T>> look) {
        return Flux.interval(Duration.ZERO, POLL, clients)
                .<T>handle((tick, sink) -> look.get().ifPresent(sink::next))
                .next();
    }

    /** What a client that retries does: tries again, after a pause, what somebody else or a later moment may do. */
    Retry timeout() {
        return Retry.from(attempts -> attempts.concatMap(attempt ->
                isWorthRetrying(attempt.failure()) ? Mono.delay(RETRY_PAUSE, clients) : Mono.error(attempt.failure())));
    }

    private static boolean isWorthRetrying(Throwable failure) {
        return failure instanceof RaftException.NotLeader || failure instanceof RaftException.Unavailable;
    }

    /** A failure of the test rather than of the run, which can go on. */
    AssertionError failure(String what) {
        StringBuilder text = new StringBuilder("Seed ")
                .append(simulation.seed())
                .append(" at ")
                .append(simulation.elapsed())
                .append(": ")
                .append(what)
                .append("; to repeat: ")
                .append(reproduction);
        cluster.machines().forEach(machine -> text.append("\n  ").append(machine));
        return new AssertionError(text.append(simulation.lastLogLines()).toString());
    }

    /** Grows whenever the test does something with the cluster. Only differences mean something. */
    long useCount() {
        return callCount + simulation.scheduledCount();
    }

    void requireOwner() {
        if (!isOwner()) {
            throw new IllegalStateException("This cluster, seed "
                    + simulation.seed() + ", belongs to thread " + owner.getName()
                    + ", which made it; thread " + Thread.currentThread().getName()
                    + " cannot use it: make one there, or give the operator that went there the cluster's scheduler()");
        }
        callCount++;
        catchUp();
    }
}
