package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.session.SignalTurn;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Scheduler;

/**
 * Real threads for the tasks of simulated pools, so that a task can wait in the middle of the user's code while virtual
 * time goes on (ADR 0081). Only one thread runs at any moment, either the simulation's own or one of these, and the
 * simulation decides which. So a seed still repeats a run.
 */
final class PoolThreads {
    private static final long IDLE_SECONDS = 1;
    private static final int LONGEST_BLOCK_SECONDS = 5;

    private final Supplier<Scheduler> pauses;

    private final Set<Task> begun = new LinkedHashSet<>();
    private final Executor threads = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), work -> {
                Thread thread = new Thread(work, "raft-simulated-pool");
                thread.setDaemon(true);
                return thread;
            });
    private volatile @Nullable Task current;

    /** Unwinds a task whose process or simulation has ended. */
    private static final class EndedError extends Error {
        private static final long serialVersionUID = 1L;

        EndedError() {
            super("The simulated process has ended", null, false, false);
        }
    }

    /** @param pauses gives the scheduler that delays subscribers which retry without a pause of their own */
    PoolThreads(Supplier<Scheduler> pauses) {
        this.pauses = pauses;
    }

    /** Whether the calling thread is one of these, and has its turn. */
    boolean isCurrent() {
        Task task = current;
        return task != null && Thread.currentThread().equals(task.thread);
    }

    /** Suspends the current task for this virtual time. Call it only on the thread that {@link #isCurrent}. */
    void await(long nanos) {
        Task task = Objects.requireNonNull(current);
        if (!task.isAbandoned) {
            task.waitNanos = nanos;
            task.simulationsTurn.release();
            task.turn.acquireUninterruptibly();
        }
        if (task.isAbandoned) {
            throw new EndedError();
        }
    }

    /** Ends the waiting tasks whose scopes match, such as those of dead processes. */
    void abandon(Predicate<TaskScope> hasEnded) {
        for (Task task : List.copyOf(begun)) {
            if (current == null && hasEnded.test(task.scope)) {
                task.isAbandoned = true;
                task.proceed();
            }
        }
    }

    /** One task, which gets a thread when it first proceeds. */
    final class Task {
        private final TaskScope scope;
        private final Runnable action;
        private final Semaphore turn = new Semaphore(0);
        private final Semaphore simulationsTurn = new Semaphore(0);
        private volatile @Nullable Thread thread;
        private long waitNanos;
        private boolean isAbandoned;
        private @Nullable Throwable thrown;

        Task(TaskScope scope, Runnable action) {
            this.scope = scope;
            this.action = action;
        }

        /** Runs the task until it ends or waits. Returns for how many nanoseconds it waits, or 0 if it has ended. */
        long proceed() {
            current = this;
            waitNanos = 0;
            if (begun.add(this)) {
                threads.execute(this::run);
            } else {
                turn.release();
            }
            try {
                awaitTurn();
            } finally {
                current = null;
            }
            if (waitNanos == 0) {
                begun.remove(this);
            }
            if (thrown != null && !isAbandoned) {
                throw new IllegalStateException("A task of a pool has failed: " + thrown, thrown);
            }
            return waitNanos;
        }

        /** Waits until the task ends or spends time. Throws if it waits for another thread, as none can run. */
        private void awaitTurn() {
            try {
                int blockedSeconds = 0;
                while (!simulationsTurn.tryAcquire(1, TimeUnit.SECONDS)) {
                    Thread own = thread;
                    blockedSeconds = own == null || own.getState() == Thread.State.RUNNABLE ? 0 : blockedSeconds + 1;
                    if (own != null && blockedSeconds == LONGEST_BLOCK_SECONDS) {
                        throw giveUp(own);
                    }
                }
            } catch (InterruptedException interrupted) {
                begun.remove(this);
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while a task of a simulated pool ran", interrupted);
            }
        }

        private IllegalStateException giveUp(Thread own) {
            Throwable place = new IllegalStateException("This is where it waits");
            place.setStackTrace(own.getStackTrace());
            begun.remove(this);
            current = null;
            own.interrupt();
            return new IllegalStateException(
                    "A call in a simulated pool has really waited for " + LONGEST_BLOCK_SECONDS
                            + " s, while virtual time stood still."
                            + " Such a call cannot block() on the cluster, sleep, or wait for a lock that another call holds while it spends time",
                    place);
        }

        private void run() {
            thread = Thread.currentThread();
            // Reactor catches what its tasks throw, and passes it to this handler.
            Thread.currentThread().setUncaughtExceptionHandler((own, failure) -> thrown = failure);
            Runnable endOfTurns = SignalTurn.simulate(pauses);
            try {
                action.run();
            } catch (Throwable failure) {
                thrown = failure;
            } finally {
                endOfTurns.run();
                simulationsTurn.release();
            }
        }
    }
}
