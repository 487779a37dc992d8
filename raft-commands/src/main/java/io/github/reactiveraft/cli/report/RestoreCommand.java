package io.github.reactiveraft.cli.report;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.cli.backup.WaitingWork;
import io.github.reactiveraft.cli.json.ClusterIdFields;
import io.github.reactiveraft.cli.node.MemberListParser;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a backup into the directory of a node. */
@Command(
        name = "restore",
        sortOptions = false,
        description = "Starts a new cluster from a backup, in the empty directory of one node. Run it once; the other"
                + " members start with empty directories.")
public final class RestoreCommand extends ReportingCommand {

    @Parameters(paramLabel = "FILE", description = "The backup.")
    private Path file = Path.of("");

    @Option(names = "--node", required = true, paramLabel = "NODE", description = "The member whose directory this is.")
    private String node = "";

    @Option(
            names = {"--directory", "--data"},
            required = true,
            paramLabel = "DIR",
            description = "Its directory.")
    private Path data = Path.of("");

    @Option(
            names = "--members",
            split = ",",
            paramLabel = "NODE[=HOST:PORT]",
            description = "All members of the new cluster (default: only --node). Give the addresses that are not in"
                    + " the initial members of every node.")
    private String[] members = {};

    @Option(
            names = "--moment",
            paramLabel = "TIME",
            description = "Restore as release 0.2 did: on every member, with the same file, --members and current time,"
                    + " such as 2030-01-31T09:00:00Z. Take a new time for each restore.")
    private @Nullable Instant moment;

    @Option(
            names = "--as-cluster",
            paramLabel = "NAME",
            description = "The new cluster's name (default: that of the old one).")
    private @Nullable String cluster;

    @Option(
            names = "--paused",
            description = "For a service: run no timers, expiry or consumers until 'raft service --resume'.")
    private boolean isPaused;

    private record Restored(
            String cluster,
            String node,
            String directory,
            @Nullable String clusterId,
            @Nullable String parentClusterId) {}

    RestoreCommand() {}

    @Override
    protected int run() {
        if (moment != null && members.length == 0) {
            throw new IllegalArgumentException("--moment needs --members. To restore on one node, leave out --moment");
        }
        if (moment != null && isPaused) {
            throw new IllegalArgumentException("--paused restores on one node: leave out --moment");
        }
        if (file.equals(PIPE)) {
            throw new IllegalArgumentException("A restore reads the backup twice, so it needs a file: save it first");
        }
        NodeId self = NodeId.of(node);
        Members voters = members.length == 0 ? Members.of(node) : MemberListParser.parse(members);
        Backup saved = Backups.verify(file, progress("Verifying"));
        if (Backups.isLocal(saved)) {
            tell(file + " ends at index " + saved.index() + " of " + saved.logTime() + ". " + PrintedBackup.LOCAL);
        }
        Backup backup = saved.forCluster(Objects.requireNonNullElse(cluster, saved.cluster()), saved.group());
        tell(WaitingWork.describe(saved.cluster(), List.of(saved), isPaused, progress("Reading")));
        ClusterIdentity identity = restore(backup, self, voters, progress("Restoring"));
        print(
                new Restored(
                        backup.cluster(),
                        node,
                        data.toString(),
                        ClusterIdFields.id(identity),
                        ClusterIdFields.parent(identity)),
                data + " is ready for " + node + " of cluster " + backup.cluster() + ": " + nextStep(self, voters)
                        + ". The cluster id is " + identity);
        return ExitCodes.DONE;
    }

    private ClusterIdentity restore(Backup backup, NodeId self, Members voters, BackupProgress progress) {
        if (moment != null) {
            return Backups.restore(backup, moment, self, voters, data, progress);
        }
        return isPaused
                ? Backups.restorePaused(backup, self, voters, data, progress)
                : Backups.restore(backup, self, voters, data, progress);
    }

    private String nextStep(NodeId self, Members voters) {
        if (moment != null) {
            return "start it when all of " + voters + " are restored with the same file, --moment and --members, and so"
                    + " have the same id";
        }
        List<NodeId> others =
                voters.voters().stream().filter(voter -> !voter.equals(self)).toList();
        return others.isEmpty()
                ? "start it, and add other nodes with 'raft members'"
                : "start it, and then start " + others + " with empty directories. Do not restore on them";
    }
}
