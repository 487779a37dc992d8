package io.github.reactiveraft.cli.save;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.cli.backup.GroupsBackup;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.PrintedBackup;
import io.github.reactiveraft.cli.terminal.Terminal;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import reactor.core.publisher.Flux;

@Command(name = "backup", description = "Saves everything that is acknowledged into a new file, and verifies that.")
public final class BackupCommand extends SavingCommand {

    private static final int CHUNKS_AHEAD = 16;
    private static final String OTHERS = "'raft groups backup' saves all";

    @Parameters(
            paramLabel = "FILE",
            description = "The file; - for standard output. A directory with --every, or for all groups of hosts.")
    private Path path = Path.of("");

    @Option(names = "--node", paramLabel = "NODE", description = "The member that does it (default: the leader).")
    private @Nullable String node;

    @Option(
            names = "--unsafe-local",
            description = "For a cluster without a leader: save what one member has applied, by default the one that is"
                    + " furthest. The backup may lack acknowledged commands, and is marked as such.")
    private boolean isLocal;

    @Override
    protected boolean isOutputData() {
        return path.equals(PIPE);
    }

    @Override
    protected int run() {
        if (schedule != null && (isOutputData() || isLocal)) {
            throw new IllegalArgumentException("--every takes a directory, and does not go with --unsafe-local");
        }
        return withMainOrAll(
                hosts -> {
                    int ofCoverage = unlessPartial(hosts, OTHERS, ExitCodes.DONE);
                    return Math.max(ofCoverage, connected(ANY_BYTES, this::saveOne));
                },
                this::saveAll,
                schedule != null);
    }

    private int saveAll(Hosts hosts) {
        if (node != null) {
            throw new IllegalArgumentException(
                    "--node is for one group: name it with --group. 'raft groups' lists them");
        }
        return saveGroups(hosts, path, List.of(), isLocal);
    }

    private int saveOne(RaftClient<?, ?, ?> client) {
        Flux<ByteBuffer> source = source(client);
        if (isOutputData()) {
            InputStream content =
                    PipedBackupVerifier.joined(source.toIterable(CHUNKS_AHEAD).iterator());
            PipedBackupVerifier.verify(content, program(Terminal.class).out(), progress("Saving"))
                    .printTo(this);
            return ExitCodes.DONE;
        }
        Flux<Backup> saved = schedule == null
                ? Backups.save(source, path, progress("Saving")).flux()
                : Backups.schedule(
                        source, client.clusterIds(), path, schedule.interval, schedule.keepCount, this::reportMissed);
        for (Backup backup : saved.toIterable()) {
            PrintedBackup.of(backup).printTo(this);
            if (schedule != null && !isGroupGiven()) {
                // The cluster may have got more groups since the start.
                lookForHosts().ifPresent(hosts -> tellOfOtherGroups(hosts, OTHERS));
            }
        }
        return ExitCodes.DONE;
    }

    private Flux<ByteBuffer> source(RaftClient<?, ?, ?> client) {
        if (isLocal) {
            return client.admin().unsafeLocalBackup(node == null ? GroupsBackup.furthest(client) : NodeId.of(node));
        }
        return (node == null ? client.admin().takeBackup() : client.admin().takeBackup(NodeId.of(node)))
                .onErrorMap(
                        RaftException.Unavailable.class,
                        failure -> new RaftException.Unavailable(failure.getMessage()
                                + ". If the cluster cannot get a leader, --unsafe-local saves what one member has"));
    }
}
