package io.github.reactiveraft.test;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.Scannable;
import reactor.test.scheduler.VirtualTimeScheduler;

/**
 * The test's thread waits for one subscription, and moves the time of the clusters that the subscription needs.
 *
 * <p>It needs a cluster if it has left it tasks or demand that nobody drives. Otherwise it waits for something real, or
 * for a hot publisher of a cluster, which can look the same. Then real time gets a head start, after which the clusters
 * of the test move too.
 */
final class Wait {

    /** Several clusters, and Reactor's virtual time, take turns of this length. */
    private static final Duration TURN = Duration.ofMillis(10);

    /** The real time that other threads get before a cluster moves on suspicion, and before a wait fails. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Duration REAL_LIMIT = Duration.ofMinutes(1);
    private static final Duration REAL_TURN = Duration.ofMillis(1);

    private final List<Baseline> baselines;
    private final boolean isReal;
    private final String complaint;
    private final BooleanSupplier hasStep;
    private final CountDownLatch never = new CountDownLatch(1);
    private @Nullable VirtualTimeScheduler reactorTime;
    private @Nullable ReactorTimers reactorTimers;

    /** How much of that time the clusters have had, or will get. */
    private long reactorNanos;

    private boolean hasLastTask;
    private boolean isSubscribed;
    private Duration virtualTime = Duration.ZERO;
    private Duration realTime = Duration.ZERO;

    /** What had been done with a cluster before the subscription. */
    private record Baseline(
            TimeDriver driver, long useCount, long undrivenCount, Optional<IllegalStateException> foreignCall) {
        boolean isUsed() {
            return driver.run().useCount() != useCount;
        }
    }

    /** @param hasStep whether a StepVerifier has a step to run, such as {@code then} */
    Wait(Publisher<?> chain, List<TimeDriver> drivers, String complaint, BooleanSupplier hasStep) {
        this.baselines = drivers.stream()
                .map(driver -> new Baseline(
                        driver,
                        driver.run().useCount(),
                        driver.undriven().count(),
                        driver.run().simulation().foreignCall()))
                .toList();
        this.isReal = usesRealScheduler(Scannable.from(chain));
        this.complaint = complaint;
        this.hasStep = hasStep;
    }

    /** Keeps the scheduler of {@code withVirtualTime} at the pace of the clusters. */
    void keepPace(VirtualTimeScheduler scheduler) throws ReflectiveOperationException {
        reactorTimers = new ReactorTimers(scheduler);
        reactorTime = scheduler;
        reactorNanos = scheduler.now(NANOSECONDS);
        baselines.forEach(baseline -> baseline.driver().run().beforeUse(this::noteOtherAdvances));
    }

    /** A step may advance that scheduler by hand. */
    private void noteOtherAdvances() {
        long ahead = Objects.requireNonNull(reactorTime).now(NANOSECONDS) - reactorNanos;
        if (ahead > 0) {
            reactorNanos += ahead;
            postpone(Duration.ofNanos(ahead));
        }
    }

    void postpone(Duration duration) {
        baselines.forEach(baseline -> baseline.driver().run().postpone(duration));
    }

    /** Runs the subscription, so that the clusters know whom its demand belongs to. */
    void subscribe(Runnable subscription) {
        Runnable whole = subscription;
        for (Baseline baseline : baselines) {
            Runnable inner = whole;
            whole = () -> baseline.driver().subscribeFor(this, inner);
        }
        whole.run();
        isSubscribed = true;
    }

    /** Whether demand must leave time to this wait, and not move it inside the request: steps would come too late. */
    boolean movesTimeItself() {
        return isSubscribed || reactorTime != null || hasStep.getAsBoolean();
    }

    boolean needsTime() {
        return !needed().isEmpty();
    }

    boolean mayNeedTime() {
        return !suspected().isEmpty();
    }

    /** Whether the subscription, or a step since then, has done anything with a cluster. */
    boolean usesCluster() {
        return baselines.stream().anyMatch(Baseline::isUsed);
    }

    /**
     * Waits for one turn, or until the wait is over. Call it again and again.
     *
     * @throws AssertionError at the limit, or if a run has failed
     */
    void proceed(BooleanSupplier isOver) throws InterruptedException {
        if (realTime.compareTo(GRACE) >= 0) {
            failIfAnotherThreadWasRefused();
        }
        List<TimeDriver> needed = needed();
        boolean isSure = !needed.isEmpty();
        List<TimeDriver> clusters = isSure ? needed : suspected();
        if (clusters.isEmpty() && reactorTime != null) {
            // Nothing else would ever advance that time.
            clusters = drivers(this::isNewest);
        }
        if (clusters.isEmpty()) {
            awaitOtherThreads();
            return;
        }
        TimeDriver first = clusters.get(0);
        if (virtualTime.compareTo(first.limit()) < 0 && (isSure || realTime.compareTo(GRACE) >= 0)) {
            turn(clusters, TURN, isOver);
            virtualTime = first.isOccupied() ? Duration.ZERO : virtualTime.plus(TURN);
        } else if (first.failDemandOf(this)) {
            virtualTime = Duration.ZERO;
        } else if (realTime.compareTo(isSure ? GRACE : REAL_LIMIT) < 0) {
            awaitOtherThreads();
        } else {
            throw first.limitFailure(complaint + " after " + first.limit() + " of virtual time, the limit");
        }
        if (isOver.getAsBoolean()) {
            virtualTime = Duration.ZERO;
            realTime = Duration.ZERO;
        }
    }

    private void awaitOtherThreads() throws InterruptedException {
        boolean unused = never.await(REAL_TURN.toNanos(), NANOSECONDS);
        realTime = realTime.plus(REAL_TURN);
    }

    /** The refusal may have gone where the test does not hear of it, for example into a retry. */
    private void failIfAnotherThreadWasRefused() {
        for (Baseline baseline : baselines) {
            Optional<IllegalStateException> refusal =
                    baseline.driver().run().simulation().foreignCall();
            if (refusal.isPresent() && !refusal.equals(baseline.foreignCall())) {
                throw new AssertionError(refusal.get().getMessage(), refusal.get());
            }
        }
    }

    /** Lets so much virtual time pass in the clusters that may be meant, unless the wait is over before. */
    void pass(Duration duration, BooleanSupplier isOver) {
        List<TimeDriver> unknown = suspected();
        Map<TimeDriver, TimeSkip> skips = new HashMap<>();
        Duration passed = Duration.ZERO;
        do {
            List<TimeDriver> clusters = isOver.getAsBoolean()
                    ? List.of()
                    : observed(usesCluster() ? drivers(Baseline::isUsed) : unknown, passed);
            skips.keySet().retainAll(clusters);
            Duration left = duration.minus(passed);
            Duration idle =
                    clusters.isEmpty() || ClusterRun.isLong(duration) ? idle(clusters, skips, left) : Duration.ZERO;
            Duration length = idle.isZero() ? Collections.min(List.of(left, TURN)) : idle;
            if (reactorTime != null) {
                drivers(baseline -> !clusters.contains(baseline.driver()))
                        .forEach(other -> other.run().postpone(length));
            }
            if (idle.isZero()) {
                turn(clusters, length, reactorTime == null ? isOver : () -> false);
            } else {
                skips.values().forEach(skip -> skip.skip(length));
                advanceReactor(length);
            }
            passed = passed.plus(length);
        } while (passed.compareTo(duration) < 0 && (reactorTime != null || !isOver.getAsBoolean()));
    }

    /**
     * Returns how much of the remaining time can be skipped, because no timer is due in these clusters or in Reactor's
     * virtual time. The skip ends one turn before Reactor's next timer or the end of the wait, so that the last turn is
     * simulated as usual.
     */
    private Duration idle(List<TimeDriver> clusters, Map<TimeDriver, TimeSkip> skips, Duration left) {
        Duration idle = (reactorTimers == null ? left : reactorTimers.untilNext(left)).minus(TURN);
        for (TimeDriver cluster : clusters) {
            TimeSkip skip =
                    skips.computeIfAbsent(cluster, absent -> absent.run().newSkip());
            idle = Collections.min(List.of(idle, skip.ahead(left)));
        }
        return idle.isNegative() ? Duration.ZERO : idle;
    }

    /**
     * An operator's delay of a day must not take as long as the heartbeats of a day. So time is postponed in a cluster
     * from which nobody can get a signal.
     */
    private List<TimeDriver> observed(List<TimeDriver> meant, Duration passed) {
        return drivers(baseline -> {
            TimeDriver driver = baseline.driver();
            boolean isMeant = meant.contains(driver);
            if (driver.hasDemandOf(this)
                    || (isMeant && (reactorTime == null || passed.compareTo(driver.limit()) < 0))) {
                return true;
            }
            boolean isOfThisTest = isMeant || driver.isOfRunningTest() || isNewest(baseline);
            // With undriven tasks, the chain may have a timer on the cluster's scheduler.
            return (isOfThisTest && driver.background().isAnyOpen())
                    || driver.undriven().count() != baseline.undrivenCount();
        });
    }

    private boolean isNewest(Baseline baseline) {
        return baseline.equals(baselines.get(baselines.size() - 1));
    }

    boolean hasBackgroundWork() {
        return !observed(List.of(), Duration.ZERO).isEmpty();
    }

    /** Advances Reactor's time just as it would without any cluster. */
    void passWithoutClusters(Duration duration) {
        postpone(duration);
        reactorNanos += duration.toNanos();
        Objects.requireNonNull(reactorTime).advanceTimeBy(duration);
    }

    private void turn(List<TimeDriver> clusters, Duration length, BooleanSupplier isOver) {
        clusters.forEach(cluster -> cluster.moveFor(this, length, isOver));
        if (!isOver.getAsBoolean()) {
            advanceReactor(length);
        }
    }

    private void advanceReactor(Duration length) {
        VirtualTimeScheduler scheduler = reactorTime;
        if (scheduler != null) {
            // Without a task, the scheduler would save the time up, and later timers would fire at once.
            if (!hasLastTask) {
                hasLastTask = true;
                scheduler.schedule(() -> {}, Long.MAX_VALUE / 2, NANOSECONDS);
            }
            reactorNanos += length.toNanos();
            scheduler.advanceTimeBy(length);
        }
    }

    private List<TimeDriver> needed() {
        return drivers(baseline -> baseline.driver().undriven().count() != baseline.undrivenCount()
                || baseline.driver().hasDemandOf(this)
                || (reactorTime != null && baseline.isUsed()));
    }

    private List<TimeDriver> suspected() {
        return drivers(baseline -> (!isReal || reactorTime != null)
                && (baseline.isUsed() || baseline.driver().isOfRunningTest()));
    }

    /** Reactor's schedulers are Scannable, and the simulated ones are not. */
    private static boolean usesRealScheduler(Scannable chain) {
        return Stream.concat(Stream.of(chain), chain.parents())
                .anyMatch(operator -> operator.scanUnsafe(Scannable.Attr.RUN_ON) instanceof Scannable);
    }

    private List<TimeDriver> drivers(Predicate<Baseline> isWanted) {
        return baselines.stream().filter(isWanted).map(Baseline::driver).toList();
    }
}
