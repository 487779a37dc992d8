package io.github.reactiveraft.system.evidence;

import java.nio.file.Path;
import picocli.CommandLine.Command;

@Command(
        name = "replace-members",
        description =
                "Grows a cluster from one member to three and five, replaces all founding ones, and goes back to three,"
                        + " under the load of a client in another process: nobody is told that a command failed.")
final class ReplaceMembersCommand extends EvidenceCommand {

    @Override
    String name() {
        return "replace-members";
    }

    @Override
    void checkOptions() {
        // There are none.
    }

    @Override
    Outcome run(Path directory) {
        return new ReplaceMembersRun(directory, this::tell).run();
    }
}
