package io.github.reactiveraft.cli.hosts;

import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.cli.backup.WaitingWork;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "unsafe-replace",
        description = "Lets one group or shard that has lost its majority go on from a backup or a recovered replica.",
        footer = "Run it on the machine of one running host, as that host's user.")
final class GroupsReplaceCommand extends HostClusterCommand {

    @Parameters(index = "0", paramLabel = "GROUP", description = "One group or shard.")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "Its backup (default: the recovered replica in DIR/import/GROUP).")
    private @Nullable Path file;

    @Option(names = "--directory", required = true, paramLabel = "DIR", description = "The host's data directory.")
    private Path directory = Path.of("");

    @Option(names = "--accept-data-loss", description = "Replace the group. Without it, the group is not changed.")
    private boolean isLossAccepted;

    @Mixin
    private PauseOption pause = new PauseOption();

    @Override
    int run(Hosts hosts) {
        if (pause.isOn && file == null) {
            throw new IllegalArgumentException("--paused needs a backup file");
        }
        pause.requireAllowed(() -> await(hosts.report()));
        GroupStatus group = hosts.placement().groups().get(name);
        if (group == null) {
            throw refused("There is no group or shard " + name + ": 'raft groups' lists them");
        }
        if (group.clusterId().isPresent() && group.leader().leader().isPresent()) {
            throw refused(name + " has a leader, so it is not replaced");
        }
        try (ImportDirectory imports = new ImportDirectory(directory, hosts.clusterId())) {
            hosts.requireUp(imports.host());
            Backup backup = file == null ? null : verified(file);
            if (imports.isImporting(group)
                    && (backup == null ? !imports.has(name) : imports.isSourceOf(group, backup))) {
                tell("Waiting for the replacement that is under way");
                awaitCopies(hosts, hosts.admin().createGroup(group.spec().withImportFrom(null)));
            } else {
                prepare(imports, backup);
                awaitCopies(hosts, hosts.admin().unsafeReplaceGroup(name, imports.host()));
            }
            return done(name, name + " is replaced, and has a new cluster id");
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot import into " + directory + ": " + failed, failed);
        }
    }

    private Backup verified(Path path) {
        Backup backup = Backups.verify(path, progress("Verifying"));
        if (!backup.group().equals(name)) {
            throw new IllegalArgumentException(path + " is a backup of " + backup.group() + ", not of " + name);
        }
        tell(path + " is from the cluster " + backup.cluster() + ", and ends at index " + backup.index() + " of "
                + backup.logTime());
        tell(WaitingWork.describe(name, List.of(backup), pause.isOn, progress("Reading")));
        return backup;
    }

    private void prepare(ImportDirectory imports, @Nullable Backup backup) throws IOException {
        if (backup == null) {
            imports.requireRecovered(name);
        }
        if (!isLossAccepted) {
            throw refused(
                    "All commands of " + name + " that this copy lacks would be lost: add --accept-data-loss to go on");
        }
        if (backup != null) {
            imports.unpack(name, backup, pause.isOn, progress("Restoring"));
        }
    }
}
