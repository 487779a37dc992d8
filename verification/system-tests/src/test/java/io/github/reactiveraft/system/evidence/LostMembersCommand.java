package io.github.reactiveraft.system.evidence;

import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "lost-members",
        sortOptions = false,
        description =
                "Kills a member, deletes its directory and starts it again on other ports, under the load of a client in"
                        + " another process: all three vote again within 10 s, and nothing is lost.")
final class LostMembersCommand extends EvidenceCommand {

    @Option(
            names = "--losses",
            paramLabel = "N",
            defaultValue = "100",
            description = "How many times (default: ${DEFAULT-VALUE}).")
    private int lossCount;

    @Override
    String name() {
        return "lost-members";
    }

    @Override
    void checkOptions() {
        require(lossCount >= 1, "--losses takes 1 or more, but is " + lossCount);
    }

    @Override
    Outcome run(Path directory) {
        return new LostMembersRun(directory, this::tell).run(lossCount);
    }
}
