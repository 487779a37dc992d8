package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.RefusalListener;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.NodeTime;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Runs the tasks of one group in order, on whichever thread of a shared pool is free. After a short turn it goes to the
 * end of the pool's queue. So a group that floods or blocks takes one thread at most. Reactor's own workers either keep
 * to one thread or never yield it. Callers limit the queue.
 */
public final class SerialScheduler extends TimedScheduler implements RefusalListener {
    private static final Logger LOG = LoggerFactory.getLogger(SerialScheduler.class);

    private final Executor pool;
    private final Scheduler timers;
    private final NodeTime time;
    private final int turnTasks;
    private final long turnNanos;
    private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();

    /** Whoever raises this from 0 asks for the next turn. */
    private final AtomicInteger pending = new AtomicInteger();

    private final AtomicInteger turnCount = new AtomicInteger();
    private final Runnable turn = this::turn;

    /** The thread that runs a task now. It only compares this with itself, so no other needs to see it. */
    private @Nullable Thread runner;

    private SerialScheduler(Executor pool, Scheduler timers, NodeTime time, int turnTasks) {
        this.pool = pool;
        this.timers = timers;
        this.time = time;
        this.turnTasks = turnTasks;
        this.turnNanos = valueOf(Limit.GROUP_TURN_TIME);
    }

    public static SerialScheduler loop(Executor pool, Scheduler timers, NodeTime time) {
        return new SerialScheduler(pool, timers, time, Tuning.of(time).intOf(Limit.GROUP_TURN_TASKS));
    }

    /** For tasks that block: each has a turn of its own. */
    public static SerialScheduler blocking(Scheduler pool, Scheduler timers, NodeTime time) {
        return new SerialScheduler(pool::schedule, timers, time, 1);
    }

    @Override
    public long valueOf(Limit limit) {
        return Tuning.of(time).valueOf(limit);
    }

    @Override
    public void onRefused(Ticket ticket, RaftException refusal) {
        RefusalListener.of(timers).onRefused(ticket, refusal);
    }

    @Override
    public long nanos() {
        return time.nanos();
    }

    @Override
    public long logNanos() {
        return time.logNanos();
    }

    @Override
    public long wallMillis() {
        return time.wallMillis();
    }

    @Override
    public Disposable schedule(Runnable action) {
        return schedule(action, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public Disposable schedule(Runnable action, long delay, TimeUnit unit) {
        Task task = new Task(Schedulers.onSchedule(action));
        if (delay > 0) {
            task.timer = timers.schedule(() -> add(task), delay, unit);
        } else {
            add(task);
        }
        return task;
    }

    /**
     * Runs a short task on the calling thread, which saves two changes of thread. Returns false instead if other tasks
     * wait or run, unless the caller is the running one.
     */
    public boolean runIfIdle(Runnable task) {
        if (Thread.currentThread().equals(runner)) {
            task.run();
            return true;
        }
        if (!pending.compareAndSet(0, 1)) {
            return false;
        }
        try {
            task.run();
        } finally {
            if (pending.decrementAndGet() > 0) {
                askForTurn();
            }
        }
        return true;
    }

    private void add(Task task) {
        tasks.add(task);
        if (pending.getAndIncrement() == 0) {
            askForTurn();
        }
    }

    private void askForTurn() {
        try {
            pool.execute(turn);
        } catch (RejectedExecutionException hostHasEnded) {
            // Late callers still get their answers.
            do {
                tasks.remove().run();
            } while (pending.decrementAndGet() > 0);
        }
    }

    private void turn() {
        turnCount.incrementAndGet();
        long start = time.nanos();
        int done = 0;
        do {
            runner = Thread.currentThread();
            tasks.remove().run();
            runner = null;
            if (pending.decrementAndGet() == 0) {
                return;
            }
        } while (++done < turnTasks && time.nanos() - start < turnNanos);
        askForTurn();
    }

    /** -1 if there is no work. Otherwise a number that stays the same only while the work does not get on. */
    int progress() {
        return pending.get() == 0 ? -1 : turnCount.get() & Integer.MAX_VALUE;
    }

    private static final class Task implements Disposable {
        private volatile @Nullable Runnable action;
        private volatile @Nullable Disposable timer;

        Task(Runnable action) {
            this.action = action;
        }

        void run() {
            Runnable due = action;
            action = null;
            try {
                if (due != null) {
                    due.run();
                }
            } catch (RejectedExecutionException hostHasEnded) {
                LOG.debug("A timer was not set, because the host has ended", hostHasEnded);
            } catch (RuntimeException | Error bug) {
                LOG.error("A task of a group has failed", bug);
            }
        }

        @Override
        public void dispose() {
            Disposable waiting = action == null ? null : timer;
            action = null;
            if (waiting != null) {
                waiting.dispose();
            }
        }

        @Override
        public boolean isDisposed() {
            return action == null;
        }
    }
}
