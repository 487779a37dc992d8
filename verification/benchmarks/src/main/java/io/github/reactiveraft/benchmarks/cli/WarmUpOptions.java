package io.github.reactiveraft.benchmarks.cli;

import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options for the length of a {@link WarmUp}. */
final class WarmUpOptions {

    @Option(
            names = "--warmup",
            defaultValue = "60",
            paramLabel = "SECONDS",
            description = "How long each cluster is kept busy before (default: ${DEFAULT-VALUE}).")
    private int least;

    @Option(
            names = "--max-warmup",
            defaultValue = "300",
            paramLabel = "SECONDS",
            description = "How long at most, if the JIT compilers are still busy then (default: ${DEFAULT-VALUE}).")
    private int most;

    void check(CommandSpec command) {
        Output.require(command, least >= 0 && most >= 0, "--warmup and --max-warmup take 0 and more");
    }

    WarmUp warmUp() {
        return new WarmUp(Duration.ofSeconds(least), Duration.ofSeconds(most));
    }
}
