package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.cli.report.PrintedBackup;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        description = "Saves groups into a new directory, one after the other, with a manifest.",
        footer = "Exit code 1: some could not be saved. The others can be restored by name.")
final class GroupsBackupCommand extends HostClusterCommand {

    @Parameters(index = "0", paramLabel = "DIR", description = "A new or empty directory.")
    private Path directory = Path.of("");

    @Parameters(index = "1..*", paramLabel = "NAME", description = "The groups to save (default: all).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--unsafe-local",
            description =
                    "If a group has no leader, save what its furthest replica has applied. That may lack acknowledged commands.")
    private boolean isLocalAllowed;

    @Override
    int run(Hosts hosts) {
        Stream<String> wanted = names.isEmpty()
                ? hosts.placement().groups().values().stream()
                        .map(group -> group.spec().name())
                : names.stream();
        List<GroupSpec> specs = wanted.distinct().map(hosts::spec).toList();
        if (specs.isEmpty()) {
            throw refused("These hosts know no groups, so nothing was saved");
        }
        List<String> groups =
                specs.stream().flatMap(spec -> spec.groupNames().stream()).toList();
        Map<String, String> checksums = new TreeMap<>();
        try {
            createEmptyDirectory();
            for (String group : groups) {
                save(hosts.client(), group).ifPresent(backup -> checksums.put(group, backup.checksum()));
            }
            if (!checksums.isEmpty()) {
                new BackupManifest(
                                BackupManifest.FORMAT,
                                specs.stream().map(BackupManifest.Group::of).toList(),
                                checksums)
                        .write(directory);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot write into " + directory + ": " + failed, failed);
        }
        if (checksums.size() < groups.size()) {
            throw refused(
                    "The backup lacks "
                            + groups.stream()
                                    .filter(group -> !checksums.containsKey(group))
                                    .toList()
                            + ": see 'raft groups --problems'. If a group cannot get a leader, --unsafe-local saves what one replica has");
        }
        return done(directory.toString(), directory + " is complete. Groups: " + groups.size());
    }

    private void createEmptyDirectory() throws IOException {
        if (directory.equals(PIPE)) {
            throw new IllegalArgumentException("A backup of groups has several files: name a directory");
        }
        Disk disk = Disk.in(directory);
        disk.createDirectories("");
        if (!disk.list("").isEmpty()) {
            throw new IllegalArgumentException(
                    directory + " is not empty, and a backup replaces nothing: name a new directory");
        }
    }

    /** One group that fails must not leave all others without a backup. */
    private Optional<Backup> save(HostClient hosts, String group) {
        RaftClient<?, ?, ?> client = hosts.group(group, ClusterCommand.ANY_BYTES);
        try {
            Backup backup = take(client, BackupManifest.file(directory, group));
            PrintedBackup.of(backup).printTo(this);
            return Optional.of(backup);
        } catch (RaftException.Denied denied) {
            throw denied;
        } catch (RaftException failure) {
            report(failure, group + " was not saved: " + failure.getMessage());
            return Optional.empty();
        } finally {
            client.close().block();
        }
    }

    private Backup take(RaftClient<?, ?, ?> client, Path file) {
        try {
            return await(Backups.save(client.admin().takeBackup(), file, progress("Saving " + file)));
        } catch (RaftException.Unavailable noLeader) {
            if (!isLocalAllowed) {
                throw noLeader;
            }
            return await(Backups.save(
                    client.admin().unsafeLocalBackup(BackupCommand.furthest(client)),
                    file,
                    progress("Saving " + file)));
        }
    }
}
