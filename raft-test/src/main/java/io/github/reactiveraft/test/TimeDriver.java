package io.github.reactiveraft.test;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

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

    private final ClusterRun run;
    private final Duration limit;
    private final UndrivenTaskCounter undriven;
    private final EndlessRetryCheck retries = new EndlessRetryCheck();
    /** Whose demand is not met, in the order they came; empty but during a drive. */
    private final Set<Ride<?>> waiting = new LinkedHashSet<>();

    /** Whose demand is not met, of those that belong to a wait. */
    private final Set<Ride<?>> ofWaits = new LinkedHashSet<>();

    private Mode mode = Mode.STANDING;
    private @Nullable Wait currentWait;
    private boolean isOfRunningTest;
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
        run.requireOwner();
        if (mode != Mode.STANDING) {
            throw new IllegalStateException("Time moves already: delay something on the cluster's scheduler() instead");
        }
        mode = Mode.ADVANCING;
        try {
            undriven.leaveOut(() -> run.advance(duration));
        } finally {
            mode = Mode.STANDING;
        }
    }

    /** Runs the subscription of a wait. */
    void subscribeFor(Wait wait, Runnable subscription) {
        undriven.include(() -> onBehalfOf(wait, subscription));
    }

    /** Moves time for the test's thread, which waits, also inside of a driven subscription. */
    void moveFor(Wait wait, Duration duration, BooleanSupplier isOver) {
        if (run.simulation().isRunning()) {
            throw new IllegalStateException("This call blocks inside a callback of the cluster, where it would block a"
                    + " node's thread in production: compose it with flatMap instead");
        }
        Mode before = mode;
        mode = before == Mode.STANDING ? Mode.ADVANCING : before;
        try {
            undriven.leaveOut(() -> onBehalfOf(wait, () -> run.runUntil(isOver, duration)));
        } catch (AssertionError failedRun) {
            if (!hasDemandOf(wait)) {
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
        List<Ride<?>> rides = demandOf(wait);
        if (!rides.isEmpty()) {
            onBehalfOf(wait, () -> stop(rides, limitFailure(rides.get(0).complaint())));
        }
        return !rides.isEmpty();
    }

    AssertionError limitFailure(String complaint) {
        return run.failure(complaint + THREAD_HINT);
    }

    ClusterRun run() {
        return run;
    }

    Duration limit() {
        return limit;
    }

    long undrivenCount() {
        return undriven.count();
    }

    /** Says that a test is running with this cluster, and will close it. */
    void belongToRunningTest() {
        isOfRunningTest = true;
    }

    boolean isOfRunningTest() {
        return isOfRunningTest;
    }

    void close() {
        isOfRunningTest = false;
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
                .subscribe(new Ride<>(subscriber, source instanceof Mono, isEager)));
    }

    /** Does something that may make somebody wait, and moves time until nobody does. */
    private void drive(Runnable action) {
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

    private void stop(List<Ride<?>> rides, AssertionError reason) {
        if (++vainCount > MAX_VAIN_COUNT) {
            rides.forEach(Ride::cancel);
            throw Exceptions.bubble(reason);
        }
        rides.forEach(ride -> ride.stop(reason));
    }

    private void await(Ride<?> ride) {
        if (mode == Mode.DRIVING) {
            waiting.add(ride);
        }
        if (ride.wait != null) {
            ofWaits.add(ride);
        }
    }

    private boolean isNobodyDriving() {
        for (Ride<?> ride : waiting) {
            if (ride.isEager || ride.wait == null || !ride.wait.movesTimeItself()) {
                return false;
            }
        }
        return true;
    }

    private List<Ride<?>> demandOf(Wait wait) {
        return ofWaits.stream().filter(ride -> wait.equals(ride.wait)).toList();
    }

    /** The subscriptions that begin meanwhile belong to this wait. Any thread may call this. */
    private void onBehalfOf(@Nullable Wait wait, Runnable action) {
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

    /** One subscription: counts what was asked for and what arrived, and passes everything on. */
    private final class Ride<T> implements CoreSubscriber<T>, Subscription {
        private final CoreSubscriber<? super T> subscriber;
        private final boolean isSingle;
        private final boolean isEager;
        private final @Nullable Wait wait = currentWait;
        private final UnaryOperator<Throwable> trueCauses = run.trueCauses();
        private Subscription upstream = Operators.emptySubscription();
        private long requestedCount;
        private long arrivedCount;
        private boolean isOver;

        Ride(Subscriber<? super T> subscriber, boolean isSingle, boolean isEager) {
            this.subscriber = Operators.toCoreSubscriber(subscriber);
            this.isSingle = isSingle;
            this.isEager = isEager;
        }

        @Override
        public Context currentContext() {
            return subscriber.currentContext();
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            upstream = subscription;
            subscriber.onSubscribe(this);
        }

        @Override
        public void request(long n) {
            drive(() -> {
                requestedCount = Operators.addCap(requestedCount, Math.max(0, n));
                if (!isOver && arrivedCount < requestedCount) {
                    await(this);
                }
                upstream.request(n);
            });
        }

        @Override
        public void cancel() {
            run.requireOwner();
            end();
            undriven.leaveOut(upstream::cancel);
        }

        @Override
        public void onNext(T value) {
            arrivedCount++;
            if (arrivedCount == requestedCount) {
                stopWaiting();
            }
            signal(() -> subscriber.onNext(value));
        }

        @Override
        public void onError(Throwable error) {
            end();
            signal(() -> subscriber.onError(trueCauses.apply(error)));
        }

        @Override
        public void onComplete() {
            end();
            signal(subscriber::onComplete);
        }

        /** Another one's end may have ended this one already. */
        void stop(AssertionError reason) {
            if (!isOver) {
                cancel();
                subscriber.onError(reason);
            }
        }

        String complaint() {
            String complaint = "still waiting after " + limit + " of virtual time, the limit, ";
            if (isSingle) {
                return complaint + "for a Mono to end";
            }
            return requestedCount == Long.MAX_VALUE
                    ? complaint + "for a Flux to end: of an endless one take(n), or request what you expect"
                    : complaint + "for " + (requestedCount - arrivedCount) + " of " + requestedCount + " elements";
        }

        private void signal(Runnable signal) {
            undriven.include(() -> onBehalfOf(wait, signal));
        }

        private void end() {
            isOver = true;
            stopWaiting();
        }

        private void stopWaiting() {
            waiting.remove(this);
            ofWaits.remove(this);
        }
    }
}
