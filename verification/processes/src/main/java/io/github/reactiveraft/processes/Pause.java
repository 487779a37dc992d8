package io.github.reactiveraft.processes;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Waits for a fixed time, for polling other processes. */
public final class Pause {

    private Pause() {}

    /** Blocks for this time. */
    public static void of(Duration time) {
        try {
            new CountDownLatch(1).await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException unwanted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", unwanted);
        }
    }
}
