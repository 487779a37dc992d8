package io.github.reactiveraft.test;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.reactivestreams.Subscription;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.test.scheduler.VirtualTimeScheduler;

/**
 * Makes a StepVerifier wait in the virtual time of the clusters. A StepVerifier waits only on one latch or, with
 * {@code withVirtualTime}, on one scheduler. It has no way to be given others, so this replaces the two fields; see
 * docs/internals/adr/0045-blocking-calls-move-virtual-time.md.
 */
final class VerifierClock extends CountDownLatch {

    private final Object verifier;
    private final Wait wait;
    private final Queue<?> steps;
    private final BooleanSupplier isDoneOrHasStep;

    private VerifierClock(CorePublisher<Object> chain, Object verifier, List<TimeDriver> drivers, Queue<?> steps) {
        super(1);
        this.verifier = verifier;
        this.steps = steps;
        this.wait = new Wait(chain, drivers, "a StepVerifier still waits for a signal", () -> !steps.isEmpty());
        this.isDoneOrHasStep = () -> isDone() || !steps.isEmpty();
    }

    /** @param subscriber the verifier, or a wrapper around it */
    static void subscribe(
            CorePublisher<Object> chain, CoreSubscriber<Object> subscriber, Object verifier, List<TimeDriver> drivers) {
        VerifierClock clock;
        try {
            clock = new VerifierClock(chain, verifier, drivers, (Queue<?>)
                    field(verifier, "taskEvents").get(verifier));
            clock.install();
        } catch (ReflectiveOperationException | RuntimeException unknown) {
            subscribeUnknown(chain, subscriber, drivers, unknown);
            return;
        }
        clock.wait.subscribe(() -> chain.subscribe(subscriber));
    }

    /** A StepVerifier polls in nanoseconds for a signal, and passes the milliseconds of a step that lets time pass. */
    @Override
    public boolean await(long timeout, TimeUnit unit) throws InterruptedException {
        boolean isVirtual = wait.usesCluster();
        try {
            if (!isDone() && unit == TimeUnit.NANOSECONDS) {
                wait.proceed(isDoneOrHasStep);
            } else if (!isDone()) {
                wait.pass(Duration.of(timeout, unit.toChronoUnit()), this::isDone);
            } else if (unit != TimeUnit.NANOSECONDS && isVirtual) {
                wait.postpone(Duration.of(timeout, unit.toChronoUnit()));
            }
        } catch (AssertionError failure) {
            cancel(verifier);
            throw failure;
        }
        // A verifier that hears of the end drops the steps that it has not run, and with them their time.
        return super.await(isVirtual ? 0 : timeout, unit)
                && !(isVirtual && unit == TimeUnit.NANOSECONDS && !steps.isEmpty());
    }

    private boolean isDone() {
        return getCount() == 0;
    }

    private void install() throws ReflectiveOperationException {
        Field scheduler = field(verifier, "virtualTimeScheduler");
        field(verifier, "completeLatch").set(verifier, this);
        if (scheduler.get(verifier) instanceof VirtualTimeScheduler reactorTime) {
            wait.keepPace(reactorTime);
            scheduler.set(verifier, new BothTimes());
        }
    }

    /** With other fields, only those publishers work that move time themselves. The others must not hang. */
    private static void subscribeUnknown(
            CorePublisher<Object> chain, CoreSubscriber<Object> verifier, List<TimeDriver> drivers, Exception cause) {
        Wait wait = new Wait(chain, drivers, "", () -> false);
        wait.subscribe(() -> chain.subscribe(verifier));
        if (wait.needsTime()) {
            cancel(verifier);
            throw new IllegalStateException(
                    "This version of StepVerifier cannot move virtual time: wrap the publisher in cluster.drive(..)",
                    cause);
        }
    }

    private static void cancel(Object verifier) {
        if (Scannable.from(verifier).scanUnsafe(Scannable.Attr.PARENT) instanceof Subscription subscription) {
            subscription.cancel();
        }
    }

    private static Field field(Object verifier, String name) throws NoSuchFieldException {
        for (Class<?> type = verifier.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name) && field.trySetAccessible()) {
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(name);
    }

    /** What the StepVerifier advances; the operators keep the scheduler that it had. */
    private final class BothTimes extends VirtualTimeScheduler {

        BothTimes() {
            super(false);
        }

        @Override
        public void advanceTimeBy(Duration duration) {
            if (wait.mayNeedTime() || wait.hasBackgroundWork()) {
                wait.pass(duration, VerifierClock.this::isDone);
            } else {
                wait.passWithoutClusters(duration);
            }
        }
    }
}
