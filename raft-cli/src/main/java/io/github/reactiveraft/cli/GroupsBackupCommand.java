package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.report.PrintedBackup;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.client.ShardBackup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@Command(
        name = "backup",
        description = "Saves groups into a new directory, with a manifest. The shards of a service are of one moment.",
        footer = "Exit code 1: some could not be saved. The others can be restored by name.")
final class GroupsBackupCommand extends HostClusterCommand {

    private static final int ATTEMPTS = 3;

    @Parameters(index = "0", paramLabel = "DIR", description = "A new or empty directory.")
    private Path directory = Path.of("");

    @Parameters(index = "1..*", paramLabel = "NAME", description = "The groups to save (default: all).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--unsafe-local",
            description =
                    "If a group has no leader, save what its furthest replica has applied. That may lack acknowledged commands.")
    private boolean isLocalAllowed;

    private final List<String> torn = new ArrayList<>();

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
            for (GroupSpec spec : specs) {
                for (Backup backup : save(hosts.client(), spec)) {
                    PrintedBackup.of(backup).printTo(this);
                    checksums.put(backup.group(), backup.checksum());
                }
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
        if (!torn.isEmpty()) {
            throw refused(
                    "All files are saved, but the shards of " + torn
                            + " are not of one moment, so a restore could lose or repeat what was on its way between them: repeat the backup");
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

    private List<Backup> save(HostClient hosts, GroupSpec spec) throws IOException {
        List<Backup> together = spec.shards() > 1 ? saveTogether(hosts, spec) : List.of();
        if (together.isEmpty() && spec.shards() > 1) {
            Files.writeString(
                    BackupManifest.warning(directory, spec.name()),
                    "The shards of " + spec.name() + " were saved one after the other.\n");
        }
        return together.isEmpty()
                ? spec.groupNames().stream()
                        .flatMap(group -> save(hosts, group).stream())
                        .toList()
                : together;
    }

    /** Leaves no file, and says why, unless it has saved all shards as of one moment. */
    private List<Backup> saveTogether(HostClient hosts, GroupSpec spec) throws IOException {
        List<String> names = spec.groupNames();
        List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients = names.stream()
                .map(name -> hosts.group(name, ServiceMessage.codecs()))
                .toList();
        try {
            ServiceCommand.status(clients.get(0));
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                List<Backup> saved = attempt(names, clients, attempt == ATTEMPTS - 1);
                if (!saved.isEmpty()) {
                    return saved;
                }
            }
            tell(spec.name() + " could not be held: it may be migrating, or taking another backup or long snapshots");
            torn.add(spec.name());
        } catch (IllegalArgumentException noService) {
            tell(spec.name()
                    + " is no service, so its shards are saved one after the other, and are not of one moment");
        } catch (RaftException failure) {
            tell("The shards of " + spec.name() + " are saved one after the other, and are not of one moment: "
                    + failure.getMessage());

            if (!isUnsupported(failure) && !isLocalAllowed) {
                torn.add(spec.name());
            }
        } finally {
            Flux.fromIterable(clients).flatMap(RaftClient::close).blockLast();
        }
        return List.of();
    }

    /** A cluster below feature level 2, or a caller without WRITE access, cannot do better. */
    private static boolean isUnsupported(RaftException failure) {
        String message = String.valueOf(failure.getMessage());
        return failure instanceof RaftException.Denied
                || message.contains("The service has no ")
                || message.contains("is not at feature level");
    }

    private List<Backup> attempt(
            List<String> names,
            List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients,
            boolean isLast)
            throws IOException {
        Map<Integer, Backup> saved = new ConcurrentSkipListMap<>();
        IntFunction<Mono<Long>> save = shard -> {
            Path file = BackupManifest.file(directory, names.get(shard));
            return Backups.save(clients.get(shard).admin().takeBackup(), file, progress("Saving " + file))
                    .doOnNext(backup -> saved.put(shard, backup))
                    .map(Backup::index);
        };
        boolean isOfOneMoment = false;
        try {
            isOfOneMoment = await(ShardBackup.attempt(clients, save, isLast, SharedSchedulers.timers()));
        } finally {
            for (Backup backup : isOfOneMoment ? List.<Backup>of() : saved.values()) {
                Files.delete(backup.file());
            }
        }
        return isOfOneMoment ? List.copyOf(saved.values()) : List.of();
    }

    /** One group that fails must not leave all others without a backup. */
    private Optional<Backup> save(HostClient hosts, String group) {
        RaftClient<?, ?, ?> client = hosts.group(group, ClusterCommand.ANY_BYTES);
        try {
            return Optional.of(take(client, BackupManifest.file(directory, group)));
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
