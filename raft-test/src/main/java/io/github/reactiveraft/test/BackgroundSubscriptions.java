package io.github.reactiveraft.test;

import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.HostAdmin;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * The open subscriptions to publishers of a cluster for which {@code subscribe()} moves no time. If the test's thread
 * waits for one in a way that moves none either, as in {@code toFuture().get()}, they fail after some real time.
 */
final class BackgroundSubscriptions {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundSubscriptions.class);
    private static final String REMEDY =
            "The test waits for a simulated cluster whose time does not run. Wait with block() or a StepVerifier, wrap the publisher in cluster.drive(..), or call cluster.advance(..) before waiting";

    private static final long CHECK_MILLIS = 500;

    /**
     * For a subscription that has had no time at all. Beside an older one, the test may be waiting for something real.
     */
    private static final long NEW_TIMEOUT_MILLIS = 5_000;

    private static final long OLD_TIMEOUT_MILLIS = 60_000;

    private static final Executor LATER =
            CompletableFuture.delayedExecutor(CHECK_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);

    private final ClusterRun run;
    private final Thread owner = Thread.currentThread();
    private final Set<Open<?>> open = Collections.synchronizedSet(new LinkedHashSet<>());
    private final Optional<String> creator = outermostMethod(owner);
    private volatile boolean isOfRunningTest;
    private volatile long subscribedAtMove = -1;
    private volatile boolean isWatched = true;

    // Used only by the checks.
    private long seenMoveCount;
    private long waitedMillis;
    private boolean hasFailed;

    BackgroundSubscriptions(ClusterRun run) {
        this.run = run;
        checkLater(new WeakReference<>(this));
    }

    /** A proxy that notes the subscriptions to all publishers of a client, and of the clients that it returns. */
    @SuppressWarnings("unchecked") // The proxy has the interface of the client.
    <T> T of(Class<? super T> type, T client) {
        return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new Calls(this, client));
    }

    boolean isAnyOpen() {
        return !open.isEmpty();
    }

    void belongToRunningTest() {
        isOfRunningTest = true;
    }

    boolean isOfRunningTest() {
        return isOfRunningTest;
    }

    void close() {
        isOfRunningTest = false;
        isWatched = false;
        open.clear();
    }

    private <T> Publisher<T> noted(CorePublisher<T> source) {
        return subscriber -> {
            try {
                if (!run.isOwner()) {
                    run.requireNoStall();
                }
                run.simulation().requireOwner();
                run.catchUp();
            } catch (IllegalStateException | AssertionError unserved) {
                Operators.error(subscriber, unserved);
                return;
            }
            if (!run.simulation().isRunning()) {
                subscribedAtMove = run.moveCount();
            }
            source.subscribe(new Open<>(Operators.toCoreSubscriber(subscriber), source instanceof Mono));
        };
    }

    private static void checkLater(WeakReference<BackgroundSubscriptions> reference) {
        LATER.execute(() -> {
            BackgroundSubscriptions all = reference.get();
            if (all != null && all.isWatched) {
                all.check();
                checkLater(reference);
            }
        });
    }

    private void check() {
        long moveCount = run.moveCount();
        waitedMillis = moveCount == seenMoveCount && (isAnyOpen() || isCreatorRunning()) && isOwnerWaiting()
                ? waitedMillis + CHECK_MILLIS
                : 0;
        seenMoveCount = moveCount;
        if (waitedMillis >= (subscribedAtMove == moveCount && isAnyOpen() ? NEW_TIMEOUT_MILLIS : OLD_TIMEOUT_MILLIS)) {
            AssertionError failure = new AssertionError(REMEDY);
            failure.setStackTrace(owner.getStackTrace());
            run.stalled(failure);
            // The subscribers run the application's code, which must not hold up the JDK's timer thread.
            Thread teller =
                    new Thread(() -> List.copyOf(open).forEach(each -> each.onError(failure)), "raft-test-stall");
            teller.setDaemon(true);
            teller.start();
            hasFailed = true;
            waitedMillis = 0;
        } else if (hasFailed) {
            hasFailed = false;
            if (isCreatorRunning() && isOwnerWaiting()) {
                LOG.error(REMEDY);
                owner.interrupt();
            }
        }
    }

    /** The thread of a cluster that nobody has closed may run another test by now, which must not be interrupted. */
    private boolean isCreatorRunning() {
        return isOfRunningTest || (creator.isPresent() && creator.equals(outermostMethod(owner)));
    }

    /** The method that a test framework has called, or else the first of the thread. */
    private static Optional<String> outermostMethod(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .takeWhile(name -> !name.startsWith("jdk.internal.reflect."))
                .filter(name -> !name.startsWith("java."))
                .reduce((inner, outer) -> outer);
    }

    /** A StepVerifier polls instead of parking, and a sleep ends by itself. */
    private boolean isOwnerWaiting() {
        boolean isParked = owner.getState() == Thread.State.WAITING || owner.getState() == Thread.State.TIMED_WAITING;
        List<String> methods = Stream.of(owner.getStackTrace())
                .map(StackTraceElement::getMethodName)
                .toList();
        return (isParked && !methods.contains("sleep")) || methods.contains("pollTaskEventOrComplete");
    }

    private record Calls(BackgroundSubscriptions all, Object client) implements InvocationHandler {

        @Override
        public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
            if (method.getName().equals("equals")) {
                Object other = arguments[0];
                return other != null
                        && Proxy.isProxyClass(other.getClass())
                        && equals(Proxy.getInvocationHandler(other));
            }
            try {
                return noted(method.invoke(client, arguments));
            } catch (InvocationTargetException thrown) {
                throw thrown.getTargetException();
            }
        }

        private @Nullable Object noted(@Nullable Object result) {
            if (result instanceof Mono<?> one) {
                return Mono.fromDirect(all.noted(one));
            } else if (result instanceof Flux<?> many) {
                return Flux.from(all.noted(many));
            } else if (result instanceof RaftClient<?, ?, ?> group) {
                return all.of(RaftClient.class, group);
            } else if (result instanceof RaftAdmin admin) {
                return all.of(RaftAdmin.class, admin);
            }
            return result instanceof HostAdmin admin ? all.of(HostAdmin.class, admin) : result;
        }
    }

    /**
     * Unlike Reactor's operators, it can fail on another thread without a cancellation that reaches into the
     * simulation.
     */
    private final class Open<T> implements CoreSubscriber<T>, Subscription {

        private final CoreSubscriber<? super T> actual;
        private final boolean isSingle;
        private final AtomicBoolean isOver = new AtomicBoolean();
        private Subscription upstream = Operators.emptySubscription();

        Open(CoreSubscriber<? super T> actual, boolean isSingle) {
            this.actual = actual;
            this.isSingle = isSingle;
        }

        @Override
        public Context currentContext() {
            return actual.currentContext();
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            upstream = subscription;
            open.add(this);
            if (isSingle) {
                run.callBegan(this);
            }
            actual.onSubscribe(this);
        }

        @Override
        public void onNext(T value) {
            if (!isOver.get()) {
                actual.onNext(value);
            }
        }

        @Override
        public void onError(Throwable failure) {
            forget();
            if (!isOver.getAndSet(true)) {
                actual.onError(failure);
            }
        }

        @Override
        public void onComplete() {
            forget();
            if (!isOver.get()) {
                actual.onComplete();
            }
        }

        @Override
        public void request(long count) {
            upstream.request(count);
        }

        @Override
        public void cancel() {
            forget();
            upstream.cancel();
        }

        private void forget() {
            open.remove(this);
            run.callEnded(this);
        }
    }
}
