package io.github.reactiveraft.transport.rsocket.internal.connection;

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
public final class YieldingExecutor implements Executor {

    private static final Logger LOG = LoggerFactory.getLogger(YieldingExecutor.class);
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final EventExecutor loop;
    private final Queue<Runnable> tasks =
            Queues.<Runnable>unboundedMultiproducer().get();
    private final AtomicInteger pending = new AtomicInteger();
    private final Runnable beginTurn = this::beginTurn;
    private final Runnable drain = this::drain;
    private long turnEnd;

    public YieldingExecutor(EventExecutor loop) {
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
            submit(beginTurn);
        }
    }

    private void beginTurn() {
        turnEnd = MonotonicClock.nanos() + TURN_NANOS;
        drain();
    }

    /** Runs the tasks that are there. Later ones come after what these gave to Netty, such as frames to write. */
    private void drain() {
        int count = pending.get();
        int done = 0;
        boolean isOver;
        do {
            runNext();
            isOver = MonotonicClock.nanos() - turnEnd >= 0;
        } while (++done < count && !isOver);
        if (pending.addAndGet(-done) == 0) {
            return;
        }
        if (isOver) {
            yieldThen(loop, beginTurn, this::runRest);
        } else {
            submit(drain);
        }
    }

    private void submit(Runnable next) {
        try {
            loop.execute(next);
        } catch (RejectedExecutionException loopIsGone) {
            runRest();
        }
    }

    /**
     * Runs a task after the loop's due timers and ready sockets, which a plain task would overtake.
     *
     * @param ifEnded runs instead if the loop ends first
     */
    static void yieldThen(EventExecutor loop, Runnable task, Runnable ifEnded) {
        try {
            if (loop.isShuttingDown()) {
                // A timer might neither run nor be cancelled any more.
                loop.execute(task);
            } else {
                var unused = loop.schedule(task, 0, TimeUnit.NANOSECONDS).addListener(turn -> {
                    if (turn.isCancelled()) {
                        ifEnded.run();
                    }
                });
            }
        } catch (RejectedExecutionException loopIsGone) {
            ifEnded.run();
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
