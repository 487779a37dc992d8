package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import reactor.core.publisher.Flux;

@Command(name = "backup", description = "Saves everything that is acknowledged into a new file, and verifies that.")
final class BackupCommand extends ClusterCommand {

    @Parameters(paramLabel = "FILE", description = "The file; with --every, a directory.")
    private Path path = Path.of("");

    @Option(names = "--node", paramLabel = "NODE", description = "The member that does it (default: the leader).")
    private @Nullable String node;

    @ArgGroup(exclusive = false)
    private @Nullable Schedule schedule;

    static final class Schedule {
        @Option(
                names = "--every",
                required = true,
                paramLabel = "DURATION",
                description = "Go on until stopped, with this pause, such as PT1H.")
        private Duration interval = Duration.ZERO;

        @Option(
                names = "--keep",
                required = true,
                paramLabel = "N",
                description = "Keep so many backups of this cluster, and delete older ones.")
        private int keepCount;
    }

    @Override
    int run(RaftClient<?, ?, byte[]> client) {
        Flux<ByteBuffer> source = node == null ? client.backup() : client.backup(NodeId.of(node));
        Flux<Backup> saved = schedule == null
                ? Backups.save(source, path, progress("Saving")).flux()
                : Backups.schedule(
                        source,
                        client.clusterIds(),
                        path,
                        schedule.interval,
                        schedule.keepCount,
                        failure -> report(failure, "No backup this time: " + failure.getMessage()));
        for (Backup backup : saved.toIterable()) {
            BackupLine.print(backup, this);
        }
        return RaftApp.DONE;
    }
}
