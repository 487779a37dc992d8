package io.github.reactiveraft.benchmarks.results;

import io.github.reactiveraft.processes.ThreadUsage;
import java.util.List;

/** Samples of which only some numbers matter. */
final class SamplesOf {

    private SamplesOf() {}

    static Sample durable(String system, int payload, int concurrency, double opsPerSecond) {
        return durable(system, payload, concurrency, opsPerSecond, false);
    }

    static Sample disturbed(String system, int payload, int concurrency, double opsPerSecond) {
        return durable(system, payload, concurrency, opsPerSecond, true);
    }

    private static Sample durable(
            String system, int payload, int concurrency, double opsPerSecond, boolean isDisturbed) {
        return new Sample(
                system,
                "durable",
                payload,
                concurrency,
                0,
                8,
                opsPerSecond,
                1_500,
                4_000,
                5_000,
                6_000,
                0,
                0,
                false,
                12.5,
                null,
                null,
                null,
                200,
                null,
                100,
                900,
                2_400,
                1.5,
                ThreadCosts.of(
                        List.of(
                                new ThreadUsage(1, "loop-1", 3_000_000, 400),
                                new ThreadUsage(2, "loop-2", 5_000_000, 100),
                                new ThreadUsage(3, "C2 CompilerThre", 500_000, 0),
                                new ThreadUsage(4, "idle", 1_000, 0)),
                        List.of(new ThreadUsage(5, "loop-1", 2_000_000, 250)),
                        1_000),
                0.01,
                150.0,
                isDisturbed);
    }
}
