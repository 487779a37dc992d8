package io.github.reactiveraft.transport.rsocket;

import io.netty.util.concurrent.Ticker;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Keeps a thread busy, as work would. BlockHound allows no other way to wait on an event loop. */
public final class Busy {

    private Busy() {}

    public static void during(Duration time) {
        long begunAt = Ticker.systemTicker().nanoTime();
        until(() -> Ticker.systemTicker().nanoTime() - begunAt >= time.toNanos());
    }

    public static void until(BooleanSupplier isOver) {
        while (!isOver.getAsBoolean()) {
            // Only the time counts.
        }
    }
}
