package io.github.reactiveraft.tables.internal.client;

import java.net.InetAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The threads for the blocking calls of one process's effects. Each call gets its own, so that none waits behind one
 * that hangs, until the limit is reached. For any thread.
 */
final class EffectThreads {

    private static final int DEFAULT_LIMIT = 2_048;
    private static final Executor REAL = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), EffectThread::new);

    /** The id and host of this process, for operators. It is made on another thread, because the lookup may block. */
    private static final Mono<String> PROCESS = Mono.fromCallable(
                    () -> InetAddress.getLocalHost().getHostName())
            .onErrorReturn("an unknown host")
            .map(host -> "process " + ProcessHandle.current().pid() + " on " + host)
            .subscribeOn(Schedulers.fromExecutor(REAL))
            .cache();

    /** The calls that wait for a thread. The workers' concurrency and the calls of each effect bound their number. */
    private final Set<Call> waiting = new LinkedHashSet<>();

    private int limit = DEFAULT_LIMIT;
    private int busyCount;

    private static final class EffectThread extends Thread {

        private @Nullable EffectContext effect;
        private volatile boolean isSpared;

        EffectThread(Runnable task) {
            super(null, task, "raft-effects", 0, false);
            // From Java 19 on, a thread that inherits no thread-locals does not inherit the class loader either.
            setContextClassLoader(currentThread().getContextClassLoader());
            setDaemon(true);
        }
    }

    /** Runs a blocking call, and notes its effect on the thread, because {@code block()} loses the Reactor context. */
    static <T> @Nullable T within(EffectContext effect, Callable<? extends @Nullable T> call) throws Exception {
        if (!(Thread.currentThread() instanceof EffectThread own)) {
            return call.call();
        }
        own.effect = effect;
        try {
            return call.call();
        } finally {
            own.effect = null;
            own.isSpared = false;
        }
    }

    /** The effect whose blocking call this thread is running. */
    static @Nullable EffectContext ofThisThread() {
        return Thread.currentThread() instanceof EffectThread own ? own.effect : null;
    }

    /** Keeps a cancellation from interrupting the blocking call that this thread is running. */
    static void spareThisThread() {
        if (Thread.currentThread() instanceof EffectThread own) {
            own.isSpared = true;
        }
    }

    /** Names the process for an operator. A simulation must not depend on where it runs. */
    static Mono<String> processOf(Scheduler timers) {
        return timers instanceof SkippingScheduler ? Mono.just("a simulated process") : PROCESS;
    }

    void limit(int threadCount) {
        synchronized (this) {
            limit = threadCount;
        }
        for (Call next = next(0); next != null; next = next(0)) {
            begin(next);
        }
    }

    /** Runs a task at once, or when it is its turn. Throws if the system cannot start a thread. */
    Call start(Runnable task, Scheduler timers) {
        Call call = new Call(task, timers instanceof SkippingScheduler simulated ? simulated.effectThreads() : null);
        synchronized (this) {
            if (busyCount >= limit) {
                waiting.add(call);
                return call;
            }
            busyCount++;
        }
        begin(call);
        return call;
    }

    /** Whether there are calls, and all of them still wait for a thread. */
    synchronized boolean areWaiting(List<Call> calls) {
        return !calls.isEmpty() && waiting.containsAll(calls);
    }

    /** Removes these calls if all of them still wait for a thread, and returns whether it has done so. */
    synchronized boolean withdraw(List<Call> calls) {
        boolean areWaiting = areWaiting(calls);
        if (areWaiting) {
            calls.forEach(waiting::remove);
        }
        return areWaiting;
    }

    private void begin(Call first) {
        try {
            Executor threads = first.simulated == null ? REAL : first.simulated::schedule;
            threads.execute(() -> work(first));
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            synchronized (this) {
                busyCount--;
            }
            throw new RejectedExecutionException(
                    "No thread can be started for a blocking call: lower DurableConsumer.limitBlockingThreads",
                    noThread);
        }
    }

    private void work(Call first) {
        Call call = first;
        try {
            for (; call != null; call = next(1)) {
                call.run();
            }
        } finally {
            Call afterError = call == null ? null : next(1);
            if (afterError != null) {
                begin(afterError);
            }
        }
    }

    /** Counts so many threads as free, and returns the first waiting call if the limit lets it start; else null. */
    private synchronized @Nullable Call next(int freedCount) {
        busyCount -= freedCount;
        if (waiting.isEmpty() || busyCount >= limit) {
            return null;
        }
        Call first = waiting.iterator().next();
        waiting.remove(first);
        busyCount++;
        return first;
    }

    /** One blocking call. Disposing of it withdraws it, or interrupts its thread if that is a real one. */
    final class Call implements Disposable {

        private final Runnable task;
        private final @Nullable Scheduler simulated;
        private @Nullable Thread thread;
        private boolean isDisposed;

        private Call(Runnable task, @Nullable Scheduler simulated) {
            this.task = task;
            this.simulated = simulated;
        }

        private void run() {
            synchronized (this) {
                if (isDisposed) {
                    return;
                }
                thread = simulated == null ? Thread.currentThread() : null;
            }
            try {
                task.run();
            } finally {
                leaveThread();
            }
        }

        private synchronized void leaveThread() {
            if (thread != null) {
                thread = null;
                // Clears the interrupt flag, so that it does not reach the next call on this thread.
                Thread.interrupted();
            }
        }

        @Override
        public void dispose() {
            synchronized (EffectThreads.this) {
                waiting.remove(this);
            }
            synchronized (this) {
                isDisposed = true;
                boolean isSpared = thread instanceof EffectThread own && own.isSpared;
                if (thread != null && !isSpared && !thread.equals(Thread.currentThread())) {
                    thread.interrupt();
                }
            }
        }
    }
}
