package io.github.reactiveraft.test;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.Fuseable;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Operators;
import reactor.test.StepVerifier;

/**
 * Recognises the subscribers for which a test's thread will wait: a StepVerifier, {@code block()} and the adapters of
 * the recipes. Only Reactor's hook for the last operator sees them. The hook is global, so each thread has one of
 * these, with the clusters that it has created; on other threads the hook does nothing.
 */
final class WaitingSubscribers {

    /** The adapters of the recipes wait for a future. Other futures may be looked at later, so they move no time. */
    private static final String ADAPTERS = "io.github.reactiveraft.recipes.internal.BlockingWait";

    /** Every wait looks at each cluster, so the oldest of those that nobody has closed are forgotten. */
    private static final int MOST_CLUSTERS = 32;

    private static final ThreadLocal<@Nullable WaitingSubscribers> OF_THREAD = new ThreadLocal<>();

    private static final int MOST_WRAPPERS = 4;

    private final Set<Object> seen = Collections.newSetFromMap(new WeakHashMap<>());

    /** Weak, because a cluster need not be closed. */
    private final List<WeakReference<TimeDriver>> drivers = new ArrayList<>();

    /** Keeps a cluster of which the test has kept only a client, until it is closed. */
    private @Nullable TimeDriver newest;

    /** From now on, whoever waits on this thread for this cluster moves its time. */
    static void add(TimeDriver driver) {
        WaitingSubscribers own = Objects.requireNonNullElseGet(OF_THREAD.get(), WaitingSubscribers::new);
        List<TimeDriver> known = own.drivers();
        if (known.size() >= MOST_CLUSTERS) {
            known.stream().filter(old -> !old.isOfRunningTest()).findFirst().ifPresent(WaitingSubscribers::remove);
        }
        own.drivers.add(new WeakReference<>(driver));
        own.newest = driver;
        OF_THREAD.set(own);
        Hooks.onLastOperator(WaitingSubscribers.class.getName(), WaitingSubscribers::observed);
    }

    static void remove(TimeDriver driver) {
        WaitingSubscribers own = OF_THREAD.get();
        if (own != null) {
            own.drivers.removeIf(known -> known.refersTo(driver) || known.refersTo(null));
            own.newest = own.newest == driver ? null : own.newest;
            if (own.drivers.isEmpty()) {
                OF_THREAD.remove();
            }
        }
    }

    private static Publisher<Object> observed(Publisher<Object> chain) {
        WaitingSubscribers own = OF_THREAD.get();
        return own != null && chain instanceof CorePublisher<Object> core ? own.new Observed(core) : chain;
    }

    private List<TimeDriver> drivers() {
        drivers.removeIf(known -> known.refersTo(null));
        return drivers.stream().map(WeakReference::get).filter(Objects::nonNull).toList();
    }

    private void block(Publisher<Object> chain, CoreSubscriber<Object> last, BooleanSupplier isDone) {
        List<TimeDriver> clusters = drivers();
        Flux<Object> explained = Flux.from(chain);
        for (TimeDriver cluster : clusters) {
            explained = explained.onErrorMap(cluster.run().trueCauses());
        }
        Flux<Object> whole = explained;
        Wait wait = new Wait(chain, clusters, "a call still blocks", () -> false);
        wait.subscribe(() -> whole.subscribe(last));
        try {
            boolean isPatient = !isDone.getAsBoolean() && blocksForEver();
            while (!isDone.getAsBoolean() && (wait.needsTime() || (isPatient && wait.mayNeedTime()))) {
                wait.proceed(isDone);
            }
        } catch (AssertionError | IllegalStateException failure) {
            last.onError(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The timeout of {@code block(Duration)} begins after the subscription, which must not take real time then. */
    private static boolean blocksForEver() {
        // Newer JDKs tell the descriptor only with this option.
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> frame.getClassName().startsWith("reactor.")
                                && frame.getMethodName().startsWith("block"))
                        .limit(1)
                        .anyMatch(frame -> frame.getDescriptor().startsWith("()")));
    }

    private static boolean isCalledByAdapter() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .dropWhile(name ->
                                name.startsWith(WaitingSubscribers.class.getName()) || name.startsWith("reactor."))
                        .limit(1)
                        .anyMatch(ADAPTERS::equals));
    }

    /** Fuseable and Scannable, or Reactor would wrap the subscriber to suppress fusion or to restore thread-locals. */
    private final class Observed implements CorePublisher<Object>, Fuseable, Scannable {

        private final CorePublisher<Object> chain;

        Observed(CorePublisher<Object> chain) {
            this.chain = chain;
        }

        @Override
        public void subscribe(Subscriber<? super Object> last) {
            subscribe(Operators.toCoreSubscriber(last));
        }

        /** Calls the chain's overload for a CoreSubscriber, because the other one would call the hook again. */
        @Override
        public void subscribe(CoreSubscriber<? super Object> subscriber) {
            Object last = unwrapped(subscriber);
            if (last instanceof StepVerifier) {
                VerifierClock.subscribe(chain, subscriber, last, drivers());
            } else if (last instanceof CountDownLatch latch) {
                // That is the subscriber of block(), blockOptional(), blockFirst() and blockLast().
                block(chain, subscriber, () -> latch.getCount() == 0);
            } else if (last instanceof Future<?> future && isCalledByAdapter()) {
                block(chain, subscriber, future::isDone);
            } else {
                chain.subscribe(subscriber);
            }
        }

        /**
         * Tracing wraps the last subscriber. One that was seen before is not meant, because this is then an inner
         * subscription of its chain.
         */
        private Object unwrapped(Object subscriber) {
            Object last = subscriber;
            for (int depth = 0; depth < MOST_WRAPPERS && !isWaiting(last); depth++) {
                last = Objects.requireNonNullElse(Scannable.from(last).scanUnsafe(Attr.ACTUAL), last);
            }
            return isWaiting(last) && Scannable.from(last).scanUnsafe(Attr.PARENT) == null && seen.add(last)
                    ? last
                    : this;
        }

        private static boolean isWaiting(Object subscriber) {
            return subscriber instanceof StepVerifier
                    || subscriber instanceof CountDownLatch
                    || subscriber instanceof Future;
        }

        @Override
        @SuppressWarnings("rawtypes") // As in Scannable.
        public @Nullable Object scanUnsafe(Attr key) {
            return Scannable.from(chain).scanUnsafe(key);
        }
    }
}
