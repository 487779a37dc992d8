package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.system.process.CounterJar;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "rolling-restart",
        sortOptions = false,
        description =
                "Stops each member in turn with SIGTERM and starts it again, under the load of a client in another"
                        + " process: nobody is told that a command failed.")
final class RollingRestartCommand extends EvidenceCommand {

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "10",
            description = "How many times all three (default: ${DEFAULT-VALUE}).")
    private int roundCount;

    @Option(
            names = "--other",
            paramLabel = "JAR",
            description =
                    "The counter.jar of another release. All members run that one first, then, round by round, this"
                            + " one and that one in turns: a rolling upgrade and the way back.")
    private String otherJar = CounterJar.PATH;

    @Override
    String name() {
        return "rolling-restart";
    }

    @Override
    void checkOptions() {
        require(roundCount >= 1, "--rounds takes 1 or more, but is " + roundCount);
        require(Files.isRegularFile(Path.of(otherJar)), "--other is no file: " + otherJar);
    }

    @Override
    Outcome run(Path directory) {
        return new RollingRestartRun(directory, otherJar, this::tell).run(roundCount);
    }
}
