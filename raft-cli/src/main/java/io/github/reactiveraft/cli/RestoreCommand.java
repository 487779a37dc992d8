package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description =
                "Fills the empty directory of one member of a new cluster. Run it for every member, with the same file, --moment and --members.")
final class RestoreCommand extends ReportingCommand {

    @Parameters(paramLabel = "FILE", description = "The backup.")
    private Path file = Path.of("");

    @Option(
            names = "--moment",
            required = true,
            paramLabel = "TIME",
            description = "When this restore began, such as 2030-01-31T09:00:00Z. Take a new one for each restore.")
    private Instant moment = Instant.EPOCH;

    @Option(
            names = "--members",
            required = true,
            split = ",",
            paramLabel = "NODE",
            description = "All members of the new cluster.")
    private String[] members = {};

    @Option(names = "--node", required = true, paramLabel = "NODE", description = "The member whose directory this is.")
    private String node = "";

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Its directory.")
    private Path data = Path.of("");

    @Option(
            names = "--as-cluster",
            paramLabel = "NAME",
            description = "The new cluster's name (default: that of the old one).")
    private @Nullable String cluster;

    private record Restored(String cluster, String node, String directory) {}

    @Override
    int run() {
        Backup backup = Backups.verify(file, progress("Verifying"));
        String name = Objects.requireNonNullElse(cluster, backup.cluster());
        RaftSettings settings = RaftSettings.of(
                spec -> spec.cluster(name).group(backup.group()).node(node).members(members));
        Backups.restore(backup.forCluster(name, backup.group()), moment, settings, data, progress("Restoring"));
        print(
                new Restored(name, node, data.toString()),
                data + " is ready for " + node + " of cluster " + name + ": start it when all of " + settings.members()
                        + " are restored");
        return RaftApp.DONE;
    }
}
