package io.github.reactiveraft.benchmarks.cli;

import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options for the length and the number of measurements. */
final class MeasuringOptions {

    @Option(
            names = "--seconds",
            defaultValue = "8",
            paramLabel = "COUNT",
            description = "How long each point is measured (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--warmup",
            defaultValue = "60",
            paramLabel = "SECONDS",
            description = "How long each cluster is kept busy before (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--max-warmup",
            defaultValue = "300",
            paramLabel = "SECONDS",
            description = "How long at most, if the JIT compilers are still busy then (default: ${DEFAULT-VALUE}).")
    private int maxWarmUp;

    @Option(
            names = "--repeat",
            defaultValue = "3",
            paramLabel = "COUNT",
            description = "How often each point is measured (default: ${DEFAULT-VALUE}).")
    private int repeat;

    void check(CommandSpec command) {
        Output.require(
                command,
                seconds > 0 && warmUp >= 0 && maxWarmUp >= 0 && repeat > 0,
                "--seconds and --repeat take 1 and more, --warmup and --max-warmup 0 and more");
    }

    Duration time() {
        return Duration.ofSeconds(seconds);
    }

    Duration warmUp() {
        return Duration.ofSeconds(warmUp);
    }

    Duration furtherWarmUp() {
        return Duration.ofSeconds(Math.max(0, maxWarmUp - warmUp));
    }

    int repeat() {
        return repeat;
    }
}
