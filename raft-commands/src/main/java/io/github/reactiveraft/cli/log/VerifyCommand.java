package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageInspection;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

@Command(
        name = "verify",
        sortOptions = false,
        description = "Reads everything in a node's directory and lists all that is damaged.",
        footer = "Exit code 0: a node can start from it. 1: it is damaged. 2: it is in use or cannot be read.")
public final class VerifyCommand extends InspectCommand {

    @Override
    int inspect(RaftStorage storage, PrintWriter out) {
        StorageInspection inspection = storage.inspect();
        ClusterIdentity cluster =
                inspection.identity() == null ? null : storage.clusterIdentity().orElse(null);
        if (isJsonWanted()) {
            out.println(Json.line(VerifyResult.of(inspection, cluster)));
        } else {
            new VerifyResultText(inspection, cluster).lines().forEach(out::println);
        }
        return inspection.verdict().isSound() ? SOUND : DAMAGED;
    }
}
