package io.github.reactiveraft.micrometer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import reactor.core.Disposable;

/** Meters that share their tags, and leave their registry together. */
final class MeterSet implements Disposable {

    /** Buckets, unlike percentiles, can be added up over nodes. Micrometer's own would be five times as many. */
    private static final Duration[] BUCKETS = LongStream.of(
                    100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000,
                    5_000_000)
            .mapToObj(micros -> Duration.ofNanos(micros * 1_000))
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final Tags tags;
    private final Queue<Meter> meters = new ConcurrentLinkedQueue<>();
    private volatile boolean isDisposed;

    MeterSet(MeterRegistry registry, Tags tags) {
        this.registry = registry;
        this.tags = tags;
    }

    void gauge(String name, String description, Supplier<Number> value, String... moreTags) {
        kept(Gauge.builder(name, value)
                .description(description)
                .tags(tags.and(moreTags))
                .register(registry));
    }

    void timeGauge(String name, String description, Supplier<Duration> value) {
        kept(TimeGauge.builder(name, () -> value.get().toMillis(), TimeUnit.MILLISECONDS)
                .description(description)
                .tags(tags)
                .register(registry));
    }

    Counter counter(String name, String description, String... moreTags) {
        return kept(Counter.builder(name)
                .description(description)
                .tags(tags.and(moreTags))
                .register(registry));
    }

    /** For a count that is kept elsewhere. */
    void counter(String name, String description, LongSupplier count, String... moreTags) {
        // The function holds the supplier, which the meter alone would let go.
        kept(FunctionCounter.builder(name, count, held -> count.getAsLong())
                .description(description)
                .tags(tags.and(moreTags))
                .register(registry));
    }

    Timer timer(String name, String description) {
        return kept(Timer.builder(name)
                .description(description)
                .tags(tags)
                .serviceLevelObjectives(BUCKETS)
                .register(registry));
    }

    private <M extends Meter> M kept(M meter) {
        meters.add(meter);
        // A scrape may add a meter while the node stops.
        if (isDisposed) {
            registry.remove(meter);
        }
        return meter;
    }

    @Override
    public void dispose() {
        isDisposed = true;
        meters.forEach(registry::remove);
    }
}
