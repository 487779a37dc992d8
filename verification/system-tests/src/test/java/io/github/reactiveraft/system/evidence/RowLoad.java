package io.github.reactiveraft.system.evidence;

import java.time.Duration;
import java.util.Collections;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Writes random rows at a fixed rate. A command's latency counts from when it was due, even if it is sent later. */
final class RowLoad implements AutoCloseable {

    private static final int NEWEST_ROW_COUNT = 100_000;
    private static final Duration TICK = Duration.ofMillis(5);

    private final Latencies latencies = new Latencies();
    private final CompletableFuture<?> ended;
    private volatile boolean isOver;

    /**
     * @param rate commands per second, a multiple of 200
     * @param anyRowPercent the share of commands for any row; the others go to the newest rows
     */
    RowLoad(RowCluster cluster, int rate, int maxInFlight, int anyRowPercent, long seed) {
        Random random = new Random(seed);
        int countPerTick = Math.toIntExact(TICK.multipliedBy(rate).toSeconds());
        long start = System.nanoTime();
        // The buffer holds at most the ticks of one run.
        ended = Flux.interval(Duration.ZERO, TICK)
                .onBackpressureBuffer()
                .concatMapIterable(tick -> Collections.nCopies(countPerTick, start + tick * TICK.toNanos()))
                .takeWhile(dueAt -> !isOver)
                .flatMap(
                        dueAt -> cluster.put(key(cluster.rowCount(), anyRowPercent, random), random.nextInt())
                                .doOnNext(fate -> latencies.add(fate, Duration.ofNanos(System.nanoTime() - dueAt))),
                        maxInFlight)
                .then()
                .toFuture();
    }

    private static int key(int rowCount, int anyRowPercent, Random random) {
        int among = random.nextInt(100) < anyRowPercent ? rowCount : Math.min(rowCount, NEWEST_ROW_COUNT);
        return rowCount - 1 - random.nextInt(among);
    }

    /** Ends the sending, and waits for the outcome of all that was sent. */
    Latencies.Summary finish() {
        isOver = true;
        Mono.fromFuture(ended).block(RowCluster.TIMEOUT);
        return latencies.summary();
    }

    @Override
    public void close() {
        ended.cancel(false);
    }
}
