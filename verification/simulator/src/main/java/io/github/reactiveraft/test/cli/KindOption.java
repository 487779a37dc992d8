package io.github.reactiveraft.test.cli;

import io.github.reactiveraft.test.chaos.SeedKind;
import picocli.CommandLine.Option;

/** Chooses what seeds run. */
final class KindOption {
    @Option(
            names = "--kind",
            paramLabel = "KIND",
            defaultValue = "all",
            description = "What a seed runs: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}, in turn).")
    private SeedKind kind = SeedKind.ALL;

    SeedKind kind() {
        return kind;
    }
}
