package io.github.reactiveraft.micrometer;

import io.micrometer.core.instrument.Clock;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is costly to compute, and that the gauges of one scrape share. */
final class PerScrape<T> implements Supplier<T> {

    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private final Supplier<T> source;
    private final Clock clock;
    private @Nullable T latest;
    private long readAt;

    PerScrape(Supplier<T> source, Clock clock) {
        this.source = source;
        this.clock = clock;
    }

    @Override
    public synchronized T get() {
        if (latest == null || clock.monotonicTime() - readAt >= MAX_AGE.toNanos()) {
            latest = source.get();
            readAt = clock.monotonicTime();
        }
        return latest;
    }
}
