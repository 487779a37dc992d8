package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageInspection;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "verify",
        sortOptions = false,
        description = "Reads everything in the directory of a node or a host, and lists all that is damaged.",
        footer = "Exit code 0: a node can start from it. 1: it is damaged. 2: it is in use or cannot be read.")
public final class VerifyCommand extends InspectCommand {

    /** The top of a host's directory has only the catalog, so its replicas are verified too. */
    @Override
    public Integer call() {
        int worst = inspectDirectory(directory());
        List<Path> replicas;
        try {
            replicas = worst == CANNOT_READ ? List.of() : ReplicaDirectories.in(directory());
        } catch (StorageException unreadable) {
            commandLine().getErr().println(unreadable.getMessage());
            return CANNOT_READ;
        }
        List<Path> unsound = new ArrayList<>(worst == SOUND ? List.of() : List.of(directory()));
        for (Path replica : replicas) {
            printText("");
            int exitCode = inspectDirectory(replica);
            if (exitCode != SOUND) {
                unsound.add(replica);
            }
            worst = Math.max(worst, exitCode);
        }
        if (!replicas.isEmpty()) {
            printText("");
            printText("host       " + (replicas.size() + 1) + " replicas with that of the catalog; "
                    + (unsound.isEmpty() ? "all are sound" : "damaged or unreadable: " + unsound));
        }
        return worst;
    }

    private void printText(String line) {
        if (!isJsonWanted()) {
            commandLine().getOut().println(line);
        }
    }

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
