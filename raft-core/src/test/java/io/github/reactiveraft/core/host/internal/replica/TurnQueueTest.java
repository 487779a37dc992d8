package io.github.reactiveraft.core.host.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.spi.NodeTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

@Timeout(30)
class TurnQueueTest {

    private static final int THREAD_COUNT = 4;

    private final Scheduler pool = Schedulers.fromExecutorService(new ScheduledThreadPoolExecutor(THREAD_COUNT));
    private final TurnQueue turns = new TurnQueue(pool, THREAD_COUNT, new NodeTime() {
        @Override
        public long nanos() {
            return pool.now(TimeUnit.NANOSECONDS);
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    });

    @AfterEach
    void dispose() {
        pool.dispose();
    }

    @Test
    void turnsThatBlockGetAllThreadsOfThePool() throws InterruptedException {
        Phaser allRun = new Phaser(THREAD_COUNT);

        IntStream.range(0, THREAD_COUNT).forEach(turn -> turns.execute(allRun::arriveAndAwaitAdvance));

        assertThat(allRun.awaitAdvanceInterruptibly(0)).isOne();
    }

    @Test
    void turnsStillRunWhenThePoolHasEnded() {
        List<String> order = new ArrayList<>();
        pool.dispose();

        turns.execute(() -> {
            turns.execute(() -> order.add("second"));
            order.add("first");
        });

        assertThat(order).containsExactly("first", "second");
    }
}
