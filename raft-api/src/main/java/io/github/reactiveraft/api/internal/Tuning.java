package io.github.reactiveraft.api.internal;

import java.time.Duration;

/**
 * The values of the internal {@link Limit limits}. A simulation makes them tiny or huge, so that rare paths become
 * common (ADR 0081). They come with the clock and the schedulers, which are injected anyway: simulated ones implement
 * this interface. A part reads its limits once, when it is built.
 */
public interface Tuning {
    Tuning PRODUCTION = Limit::inProduction;

    /** The values that come with a clock, a scheduler or the context of a batch. */
    static Tuning of(Object source) {
        return source instanceof Tuning own ? own : PRODUCTION;
    }

    /** A count, a number of bytes, or nanoseconds; at least 1. */
    long valueOf(Limit limit);

    default int intOf(Limit limit) {
        return Math.toIntExact(valueOf(limit));
    }

    default Duration durationOf(Limit limit) {
        return Duration.ofNanos(valueOf(limit));
    }
}
