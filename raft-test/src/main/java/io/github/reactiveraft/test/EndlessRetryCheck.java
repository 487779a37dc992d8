package io.github.reactiveraft.test;

import io.github.reactiveraft.test.sim.Simulation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/** Fails a run in which one call after the other fails. Each is answered in time, so no limit would end the test. */
final class EndlessRetryCheck {

    private static final int MOST_FAILURES = 10_000;

    private int failureCount;
    private @Nullable Throwable lastFailure;

    /** For one subscription. Calls that are under way together count as one. */
    <T> Publisher<T> around(Publisher<T> call, Simulation simulation) {
        int before = failureCount;
        if (before >= MOST_FAILURES) {
            simulation.fail(new AssertionError(
                    before + " calls in a row have failed: give the retry a limit or a filter. The last error was "
                            + lastFailure,
                    lastFailure));
            return Flux.never();
        }
        return Flux.from(call).doOnEach(signal -> {
            lastFailure = signal.getThrowable();
            failureCount = signal.isOnError() ? Math.max(failureCount, before + 1) : 0;
        });
    }
}
