package io.github.reactiveraft.test;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Makes subscribers move virtual time. In a simulation nothing happens unless somebody moves time. So the publishers of
 * the test kit are wrapped: whoever subscribes to one, or requests from one, runs the simulation on its own thread,
 * inside that very call, until it got what it asked for.
 *
 * <p>Two kinds of calls have to be told apart. The outermost one comes from the test and finds time standing still: it
 * runs the simulation. Every other comes from inside of a running one: from an operator that subscribes to the next
 * step of a chain when a result arrives, say, or that asks for one element more. Those must not run it again, they only
 * say what they wait for; the outermost call goes on until nobody waits any more. It does not end with its own
 * subscription: in {@code submit(..).then(read(..))} that one is the submission, over by the time the read begins.
 *
 * <p>Somebody waits from a request until as many elements arrived, or the subscription ended. So a request of n runs
 * until the n-th element and not a task further. A subscription of a StepVerifier stops driving as soon as that has a
 * step to run, and leaves the rest to its {@link Wait}.
 *
 * <p>A drive ends at the latest when its limit is over or the run fails, and then everybody who waits gets the reason
 * as an error. Whoever answers that by waiting again, a retry for one, starts another period, but not for ever: after
 * too many that brought nothing it is thrown at, with what no operator catches, so that a test fails rather than hangs.
 * Where something goes on that was to {@link #occupy} the run for so long, the limit counts from its end.
 */
final class TimeDriver {

    private static final int MAX_VAIN_COUNT = 100;

    private static final String THREAD_HINT =
            " (time does not wait for other threads: give operators such as publishOn the cluster's scheduler(),"
                    + " and use StepVerifier.withVirtualTime for delays and timeouts)";

    private static final String UNSERVED =
            "a subscriber has waited for the whole limit, and its subscription has ended. On this publisher,"
                    + " subscribe() moves time until it ends, and a watch never does. Use StepVerifier.verify, or"
                    + " subscribe to cluster.backgroundClient(..)";

    private final ClusterRun run;
    private final Duration limit;
    private final UndrivenTaskCounter undriven;
    private final BackgroundSubscriptions background;
    private final EndlessRetryCheck retries = new EndlessRetryCheck();
    /** Whose demand is not met, in the order they came; empty but during a drive. */
    private final Set<DrivenSubscription<?>> waiting = new LinkedHashSet<>();

    /** Whose demand is not met, of those that belong to a wait. */
    private final Set<DrivenSubscription<?>> ofWaits = new LinkedHashSet<>();

    private Mode mode = Mode.STANDING;
    private @Nullable Wait currentWait;

    private @Nullable AssertionError lastLimitFailure;

    /** The command count when the time limit first ended a watch, or -1 if that watch had delivered nothing. */
    private long servedCommandCount = Long.MAX_VALUE;

    private int vainCount;
    /** Until then nobody waits in vain: something goes on that was to take so long. */
    private Duration occupiedUntil = Duration.ZERO;

    private enum Mode {
        /** Time stands still. */
        STANDING,
        /** Time moves until nobody waits. */
        DRIVING,
        /** Time moves for as long as the test said: nobody waits for anything. */
        ADVANCING
    }

    TimeDriver(ClusterRun run, Duration limit) {
        this.run = run;
        this.limit = limit;
        this.undriven = new UndrivenTaskCounter(run);
        this.background = new BackgroundSubscriptions(run);
        WaitingSubscribers.add(this);
    }

    /** The same, moving time for its subscribers. */
    <T> Mono<T> mono(Mono<T> source) {
        return Mono.fromDirect(driven(source, false));
    }

    /** The same, moving time for its subscribers. */
    <T> Flux<T> flux(Flux<T> source) {
        return Flux.from(driven(source, false));
    }

    /** The same, moving time inside the request even if a StepVerifier has steps to run first. */
    <T> Mono<T> eager(Mono<T> source) {
        return Mono.fromDirect(driven(source, true));
    }

    /** Like {@link #eager(Mono)}. */
    <T> Flux<T> eager(Flux<T> source) {
        return Flux.from(driven(source, true));
    }

    /** Moves time by so much; from outside only. */
    void advance(Duration duration) {
        fromOutside(() -> run.advance(duration));
    }

    /** Like {@link #advance}, but skips idle time however short the duration is. */
    void skip(Duration duration) {
        fromOutside(() -> run.skip(duration));
    }

    private void fromOutside(Runnable move) {
        run.requireOwner();
        if (mode != Mode.STANDING) {
            throw new IllegalStateException("Time moves already: delay something on the cluster's scheduler() instead");
        }
        mode = Mode.ADVANCING;
        try {
            undriven.leaveOut(move);
        } finally {
            mode = Mode.STANDING;
        }
    }

    /** Runs the subscription of a wait. */
    void subscribeFor(Wait wait, Runnable subscription) {
        undriven.include(() -> onBehalfOf(wait, subscription));
    }

    /** Moves time for the test's thread, which waits, also inside of a driven subscription. */
    void moveFor(@Nullable Wait wait, Duration duration, BooleanSupplier isOver) {
        if (run.simulation().isRunning()) {
            throw new IllegalStateException(
                    "This call blocks inside a callback of the cluster, where it would block a"
                            + " node's thread in production: compose it with flatMap instead. Within Recipes.blocking it is fine in production, but cannot be simulated");
        }
        Mode before = mode;
        mode = before == Mode.STANDING ? Mode.ADVANCING : before;
        try {
            undriven.leaveOut(() -> onBehalfOf(wait, () -> run.runUntil(isOver, duration)));
        } catch (AssertionError failedRun) {
            if (wait == null || !hasDemandOf(wait)) {
                throw failedRun;
            }
            stop(demandOf(wait), failedRun);
        } finally {
            mode = before;
        }
    }

    boolean hasDemandOf(Wait wait) {
        return !demandOf(wait).isEmpty();
    }

    /** Tells the subscriptions of a wait that the limit is over; false if none has demand. */
    boolean failDemandOf(Wait wait) {
        List<DrivenSubscription<?>> subscriptions = demandOf(wait);
        if (!subscriptions.isEmpty()) {
            onBehalfOf(
                    wait,
                    () -> stop(subscriptions, limitFailure(subscriptions.get(0).complaint())));
        }
        return !subscriptions.isEmpty();
    }

    AssertionError limitFailure(String complaint) {
        AssertionError failure = run.failure(complaint + THREAD_HINT);
        lastLimitFailure = failure;
        return failure;
    }

    /**
     * Notes the end of a Flux for which the test does not wait. If the time limit has ended it, the test might never
     * learn of that, and take the silence for an absence of changes.
     */
    void onStopped(AssertionError reason, boolean hasDelivered) {
        if (!reason.equals(lastLimitFailure)) {
            return;
        }
        if (hasDelivered) {
            servedCommandCount = Math.min(servedCommandCount, run.commandCount());
        } else {
            servedCommandCount = -1;
            run.simulation().fail(new AssertionError(UNSERVED, reason));
        }
    }

    /** Throws if the time limit has ended an unawaited Flux that had delivered nothing, or before further commands. */
    void requireAllServed() {
        if (run.commandCount() > servedCommandCount) {
            throw run.failure(UNSERVED);
        }
    }

    ClusterRun run() {
        return run;
    }

    Duration limit() {
        return limit;
    }

    BackgroundSubscriptions background() {
        return background;
    }

    UndrivenTaskCounter undriven() {
        return undriven;
    }

    @Nullable
    Wait currentWait() {
        return currentWait;
    }

    /** Says that a test is running with this cluster, and will close it. */
    void belongToRunningTest() {
        background.belongToRunningTest();
    }

    boolean isOfRunningTest() {
        return background.isOfRunningTest();
    }

    void close() {
        background.close();
        WaitingSubscribers.remove(this);
    }

    boolean isOccupied() {
        return run.elapsed().compareTo(occupiedUntil) < 0;
    }

    /** Something begins that takes so long: the limit of those who wait counts from its end. */
    void occupy(Duration duration) {
        Duration end = run.elapsed().plus(duration);
        occupiedUntil = end.compareTo(occupiedUntil) > 0 ? end : occupiedUntil;
    }

    private <T> Publisher<T> driven(Publisher<T> source, boolean isEager) {
        return subscriber -> drive(() -> retries.around(source, run.simulation())
                .subscribe(new DrivenSubscription<>(this, subscriber, source instanceof Mono, isEager)));
    }

    /** Does something that may make somebody wait, and moves time until nobody does. */
    void drive(Runnable action) {
        run.requireOwner();
        undriven.leaveOut(() -> runAndMoveTime(action));
    }

    private void runAndMoveTime(Runnable action) {
        if (mode != Mode.STANDING) {
            action.run();
            return;
        }
        mode = Mode.DRIVING;
        try {
            action.run();
            while (!isNobodyDriving()) {
                moveTime();
            }
        } finally {
            waiting.clear();
            mode = Mode.STANDING;
        }
    }

    private void moveTime() {
        try {
            if (run.runUntil(this::isNobodyDriving, limit) || runUntilNobodyWaits(occupiedUntil.plus(limit))) {
                vainCount = 0;
            } else {
                stop(
                        List.copyOf(waiting),
                        limitFailure(waiting.iterator().next().complaint()));
            }
        } catch (AssertionError failedRun) {
            stop(List.copyOf(waiting), failedRun);
        }
    }

    /** What occupies the run may begin, or be prolonged, while time moves. */
    private boolean runUntilNobodyWaits(Duration end) {
        Duration left = end.minus(run.elapsed());
        return !left.isNegative()
                && !left.isZero()
                && (run.runUntil(this::isNobodyDriving, left) || runUntilNobodyWaits(occupiedUntil.plus(limit)));
    }

    private void stop(List<DrivenSubscription<?>> subscriptions, AssertionError reason) {
        if (++vainCount > MAX_VAIN_COUNT) {
            subscriptions.forEach(DrivenSubscription::cancel);
            throw Exceptions.bubble(reason);
        }
        subscriptions.forEach(subscription -> subscription.stop(reason));
    }

    void await(DrivenSubscription<?> subscription) {
        if (mode == Mode.DRIVING) {
            waiting.add(subscription);
        }
        if (subscription.owner() != null) {
            ofWaits.add(subscription);
        }
    }

    void stopWaiting(DrivenSubscription<?> subscription) {
        waiting.remove(subscription);
        ofWaits.remove(subscription);
    }

    private boolean isNobodyDriving() {
        for (DrivenSubscription<?> subscription : waiting) {
            if (subscription.isDriving()) {
                return false;
            }
        }
        return true;
    }

    private List<DrivenSubscription<?>> demandOf(Wait wait) {
        return ofWaits.stream()
                .filter(subscription -> wait.equals(subscription.owner()))
                .toList();
    }

    /** The subscriptions that begin meanwhile belong to this wait. Any thread may call this. */
    void onBehalfOf(@Nullable Wait wait, Runnable action) {
        if (!run.isOwner()) {
            action.run();
            return;
        }
        Wait before = currentWait;
        currentWait = wait;
        try {
            action.run();
        } finally {
            currentWait = before;
        }
    }
}
