package io.github.reactiveraft.reach;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of both commands. */
final class SharedOptions {

    @Option(
            names = "--results",
            paramLabel = "DIRECTORY",
            description = "Where the results are kept (default: verification/target/reach).")
    private @Nullable Path results;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "How many JVMs work at a time (default: one for each processor).")
    private int jobCount = Runtime.getRuntime().availableProcessors();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    @SuppressWarnings("unused") // The parser acts on it by itself.
    private boolean isHelpWanted;

    static int positive(String option, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(option + " must be at least 1, but is " + value + ".");
        }
        return value;
    }

    Results results(Project project) {
        return new Results(
                results == null ? project.root().resolve("verification/target/reach") : results.toAbsolutePath());
    }

    int jobCount() {
        return positive("--jobs", jobCount);
    }
}
