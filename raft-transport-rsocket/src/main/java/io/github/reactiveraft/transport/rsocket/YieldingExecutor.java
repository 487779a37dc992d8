package io.github.reactiveraft.transport.rsocket;

import io.netty.util.concurrent.EventExecutor;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.util.concurrent.Queues;

/**
 * Runs tasks on an event loop, in order, and yields to its timers and sockets every few milliseconds. Netty's own queue
 * does that only once a second, which is longer than followers wait for a heartbeat. For any thread. Callers limit the
 * queue.
 *
 * <p>Whoever raises {@link #pending} from 0 owns the queue until it is 0 again. That is the event loop or, if it has
 * just ended, the thread that notices this.
 */
final class YieldingExecutor implements Executor {

    private static final Logger LOG = LoggerFactory.getLogger(YieldingExecutor.class);
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final EventExecutor loop;
    private final Queue<Runnable> tasks =
            Queues.<Runnable>unboundedMultiproducer().get();
    private final AtomicInteger pending = new AtomicInteger();
    private final Runnable beginTurn = this::beginTurn;
    private final Runnable drain = this::drain;
    private long turnEnd;

    YieldingExecutor(EventExecutor loop) {
        this.loop = loop;
    }

    /** A task that is not rejected runs, even if the event loop ends meanwhile. */
    @Override
    public void execute(Runnable task) {
        if (loop.isShutdown()) {
            throw new RejectedExecutionException("The event loop has ended");
        }
        tasks.add(task);
        if (pending.getAndIncrement() == 0) {
            goOn(beginTurn, false);
        }
    }

    private void beginTurn() {
        turnEnd = loop.ticker().nanoTime() + TURN_NANOS;
        drain();
    }

    /** Runs the tasks that are there. Later ones come after what these gave to Netty, such as frames to write. */
    private void drain() {
        int count = pending.get();
        int done = 0;
        boolean isOver;
        do {
            runNext();
            isOver = loop.ticker().nanoTime() - turnEnd >= 0;
        } while (++done < count && !isOver);
        if (pending.addAndGet(-done) > 0) {
            goOn(isOver ? beginTurn : drain, isOver);
        }
    }

    /** Yields with a timer: a plain task would run before anything is read, and before timers that are due. */
    private void goOn(Runnable next, boolean shouldYield) {
        try {
            if (shouldYield && !loop.isShuttingDown()) {
                var unused = loop.schedule(next, 0, TimeUnit.NANOSECONDS).addListener(turn -> {
                    if (turn.isCancelled()) {
                        runRest();
                    }
                });
            } else {
                loop.execute(next);
            }
        } catch (RejectedExecutionException loopIsGone) {
            runRest();
        }
    }

    private void runRest() {
        do {
            runNext();
        } while (pending.decrementAndGet() > 0);
    }

    private void runNext() {
        try {
            Objects.requireNonNull(tasks.poll()).run();
        } catch (RuntimeException | Error bug) {
            LOG.error("A task of the event loop has failed", bug);
        }
    }
}
