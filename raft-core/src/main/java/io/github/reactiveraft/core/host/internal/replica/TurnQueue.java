package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.spi.NodeTime;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.scheduler.Scheduler;

/**
 * Runs the turns of a host's groups on as few threads of a pool as can keep up. Waking a thread costs more than a
 * typical turn, and turns that run in a row share their sync and their writes to the network.
 *
 * <p>Another thread joins when a turn has waited too long. So a host under load uses the whole pool, and a state
 * machine that blocks delays the other groups only briefly. The queue holds one turn of each group, and the journal's
 * answers.
 */
public final class TurnQueue implements Executor {

    private static final Logger LOG = LoggerFactory.getLogger(TurnQueue.class);

    private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** No turn waits for a thread whose burst has taken this long. */
    private static final long BLOCKED_NANOS = 5 * MAX_WAIT_NANOS;

    /** After so many turns, or after the longest wait, a thread lets the pool's timers run. */
    private static final int BURST = 64;

    private final Scheduler pool;
    private final int maxThreads;
    private final NodeTime time;
    private final Queue<Turn> turns = new ConcurrentLinkedQueue<>();
    private final AtomicInteger threadCount = new AtomicInteger();
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

    /** When each running burst began. */
    private final Queue<Long> burstStarts = new ConcurrentLinkedQueue<>();

    private record Turn(Runnable task, long queuedAt) {}

    public TurnQueue(Scheduler pool, int maxThreads, NodeTime time) {
        this.pool = pool;
        this.maxThreads = maxThreads;
        this.time = time;
    }

    @Override
    public void execute(Runnable task) {
        turns.add(new Turn(task, time.nanos()));
        attend();
    }

    /** Makes sure that a thread runs the waiting turns, even if those that run now never return. */
    private void attend() {
        if (!addThread(Math.min(maxThreads, 1 + blockedCount()))
                && maxThreads > 1
                && !isCheckScheduled.get()
                && isCheckScheduled.compareAndSet(false, true)) {
            try {
                pool.schedule(this::check, MAX_WAIT_NANOS, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException hostHasEnded) {
                isCheckScheduled.set(false);
            }
        }
    }

    private int blockedCount() {
        int count = 0;
        for (long start : burstStarts) {
            count += time.nanos() - start > BLOCKED_NANOS ? 1 : 0;
        }
        return count;
    }

    private void check() {
        isCheckScheduled.set(false);
        Turn first = turns.peek();
        if (first != null) {
            addThreadIfLate(first, time.nanos());
            attend();
        }
    }

    private void addThreadIfLate(Turn turn, long now) {
        if (now - turn.queuedAt() >= MAX_WAIT_NANOS) {
            addThread(maxThreads);
        }
    }

    private boolean addThread(int limit) {
        for (int count = threadCount.get(); count < limit; count = threadCount.get()) {
            if (threadCount.compareAndSet(count, count + 1)) {
                scheduleBurst();
                return true;
            }
        }
        return false;
    }

    private void scheduleBurst() {
        try {
            pool.schedule(this::burst);
        } catch (RejectedExecutionException hostHasEnded) {
            // Late callers still get their answers.
            for (Turn turn = turns.poll(); turn != null; turn = turns.poll()) {
                run(turn);
            }
            removeThread();
        }
    }

    private void burst() {
        long start = time.nanos();
        long now = start;
        burstStarts.add(start);
        for (int done = 0; done < BURST && now - start < MAX_WAIT_NANOS; done++) {
            Turn turn = turns.poll();
            if (turn == null) {
                break;
            }
            if (!turns.isEmpty()) {
                addThreadIfLate(turn, now);
            }
            run(turn);
            now = time.nanos();
        }
        burstStarts.remove(start);
        if (turns.isEmpty()) {
            removeThread();
        } else {
            scheduleBurst();
        }
    }

    private void removeThread() {
        threadCount.decrementAndGet();
        if (!turns.isEmpty()) {
            attend();
        }
    }

    private static void run(Turn turn) {
        try {
            turn.task().run();
        } catch (RuntimeException | Error bug) {
            LOG.error("A task of a host has failed", bug);
        }
    }
}
