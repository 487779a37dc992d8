package io.github.reactiveraft.benchmarks.cli;

import java.time.Duration;
import picocli.CommandLine.Mixin;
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

    @Mixin
    private WarmUpOptions warming = new WarmUpOptions();

    @Option(
            names = "--repeat",
            defaultValue = "3",
            paramLabel = "COUNT",
            description = "How often each point is measured (default: ${DEFAULT-VALUE}).")
    private int repeat;

    void check(CommandSpec command) {
        Output.require(command, seconds > 0 && repeat > 0, "--seconds and --repeat take 1 and more");
        warming.check(command);
    }

    Duration time() {
        return Duration.ofSeconds(seconds);
    }

    WarmUp warmUp() {
        return warming.warmUp();
    }

    int repeat() {
        return repeat;
    }
}
