package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.transport.rsocket.Busy;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Scheduler;

class EventLoopSchedulerTest {

    private final EventExecutor loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()).next();
    private final Scheduler scheduler = new EventLoopScheduler(loop);
    private final List<String> done = new CopyOnWriteArrayList<>();

    @AfterEach
    void end() {
        loop.shutdownGracefully(0, 1, TimeUnit.MINUTES).syncUninterruptibly();
    }

    /** By the wall clock, a pause might never end if that is set back. */
    @Test
    void clockIsMonotonic() {
        long before = System.nanoTime();
        long now = scheduler.now(TimeUnit.NANOSECONDS);

        assertThat(now).isBetween(before, System.nanoTime());
    }

    @Test
    void tasksRunInOrderUnlessTheyOrTheirWorkerAreDisposed() {
        Scheduler.Worker kept = scheduler.createWorker();
        Scheduler.Worker disposed = scheduler.createWorker();

        runAndEnd(() -> {
            scheduler.schedule(() -> done.add("first"));
            scheduler.schedule(() -> done.add("cancelled")).dispose();
            kept.schedule(() -> done.add("second"));
            disposed.schedule(() -> done.add("of the disposed worker"));
            disposed.dispose();
            scheduler.schedule(() -> done.add("third"));
        });

        assertThat(done).containsExactly("first", "second", "third");
    }

    @Test
    void failedTaskDoesNotStopTheNext() {
        runAndEnd(() -> {
            scheduler.schedule(() -> {
                throw new IllegalStateException("planted");
            });
            scheduler.schedule(() -> done.add("next"));
        });

        assertThat(done).containsExactly("next");
    }

    /** The end of an event loop cancels its timers, also the one that would go on with the tasks. */
    @Test
    void tasksThatHaveYieldedRunWhenTheLoopEnds() {
        loop.execute(() -> {
            scheduler.schedule(() -> {
                Busy.during(Duration.ofMillis(5));
                loop.execute(() -> {
                    var unused = loop.shutdownGracefully(0, 1, TimeUnit.MINUTES);
                });
            });
            scheduler.schedule(() -> done.add("waiting"));
        });

        assertThat(loop.terminationFuture()).succeedsWithin(Peers.SOON);
        assertThat(done).containsExactly("waiting");
    }

    @Test
    void taskAfterTheEndIsRejected() {
        runAndEnd(() -> {});

        assertThatThrownBy(() -> scheduler.schedule(() -> done.add("late")))
                .isInstanceOf(RejectedExecutionException.class);
        assertThat(done).isEmpty();
    }

    private void runAndEnd(Runnable task) {
        loop.submit(task).syncUninterruptibly();
        end();
    }
}
