package io.github.reactiveraft.cli.backup;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.host.internal.GroupsBackupRun;
import io.github.reactiveraft.api.host.internal.GroupsSaver;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.file.BackupFiles;
import io.github.reactiveraft.core.backup.internal.file.BackupSchedule;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Saves groups into one new directory, with a manifest. The shards of a service are of one moment. It blocks. */
public final class GroupsBackup {

    private final HostClient hosts;
    private final Path directory;
    private final boolean isLocalAllowed;
    private final Listener listener;
    private final Map<String, GroupSpec> specs = new TreeMap<>();
    private final Map<String, String> checksums = new TreeMap<>();
    private final List<String> missing = new ArrayList<>();
    private final List<String> torn = new ArrayList<>();
    private final List<String> neverHeld = new ArrayList<>();

    /** Hears how a backup goes. */
    public interface Listener {

        /** Something that the operator should know. */
        void onWarning(String message);

        default void onFailure(String message, RaftException cause) {
            onWarning(message);
        }

        default void onSaved(Backup backup) {}

        default BackupProgress progress(Path file) {
            return BackupProgress.NONE;
        }
    }

    /** @param isLocalAllowed whether the furthest replica is saved if a group has no leader */
    public GroupsBackup(HostClient hosts, Path directory, boolean isLocalAllowed, Listener listener) {
        this.hosts = hosts;
        this.directory = directory;
        this.isLocalAllowed = isLocalAllowed;
        this.listener = listener;
    }

    /**
     * Saves backups into directories that are named by the time, until it is cancelled; see
     * {@link BackupSchedule#runForGroups}. One whose service could not be held is incomplete, whatever the reason was.
     *
     * @param names of the groups to save; empty for all that exist at the time
     */
    public static Flux<Path> schedule(
            HostClient hosts,
            List<String> names,
            BackupSchedule schedule,
            Listener listener,
            Consumer<Throwable> onFailure) {
        Mono<Placement> placement = hosts.admin().placement();
        // Without an answer, the first backup is due after the newest one of any cluster.
        Flux<ClusterId> anyId = placement
                .onErrorComplete(RaftException.class)
                .flatMapIterable(now -> now.groups().values())
                .filter(group -> names.isEmpty() || names.contains(group.spec().name()))
                .mapNotNull(group -> group.clusterId().orElse(null))
                .take(1);
        return schedule.runForGroups(
                directory -> placement.publishOn(Schedulers.boundedElastic()).map(now -> {
                    GroupsBackup backup = new GroupsBackup(hosts, directory, false, listener);
                    Optional<String> defect = backup.save(now, names).or(backup::whyNeverHeld);
                    return new BackupSchedule.Outcome(now.groups().keySet(), defect.orElse(null));
                }),
                anyId,
                pause -> Mono.delay(pause, SharedSchedulers.timers()),
                onFailure);
    }

    /**
     * Saves the groups of these names, or all if there are none. It throws if it can save nothing.
     *
     * @return why the backup is incomplete
     */
    public Optional<String> save(Placement now, List<String> names) {
        if (now.groups().values().stream()
                .noneMatch(
                        group -> names.isEmpty() || names.contains(group.spec().name()))) {
            throw new RaftException.Rejected(
                    "These hosts know no groups" + (names.isEmpty() ? "" : " " + names) + ", so nothing was saved",
                    null);
        }
        try {
            createEmptyDirectory();
            GroupsBackupRun.Result result =
                    await(GroupsBackupRun.of(hosts, now, names, this::save, SharedSchedulers.timers()));
            result.deleted().forEach(name -> listener.onWarning(name + " was deleted, so the backup leaves it out"));
            result.tooNew()
                    .forEach(name -> listener.onWarning(name + " was created during the backup and could not be saved,"
                            + " so the backup leaves it out: see 'raft groups --problems'"));
            missing.addAll(result.unsaved());
            if (names.isEmpty() && !result.isListConfirmed()) {
                listener.onWarning(
                        "The catalog has no leader, so the backup may lack groups that the host which was"
                                + " asked does not know: see 'raft hosts', and repeat the backup when the catalog has a leader");
            }
            if (checksums.isEmpty()) {
                throw new RaftException.Rejected(
                        defect().orElse("The groups were deleted, so nothing was saved"), null);
            }
            new BackupManifest(
                            BackupManifest.FORMAT,
                            specs.values().stream()
                                    .map(BackupManifest.Group::of)
                                    .toList(),
                            checksums,
                            now.mainGroup().map(main -> main.id().name()).orElse(null),
                            featureLevels())
                    .write(directory);
        } catch (IOException failed) {
            throw new UncheckedIOException(
                    "Cannot write into " + directory + ": " + BackupFiles.reason(failed), failed);
        }
        return defect();
    }

    /** How many groups and shards are saved. */
    public int savedCount() {
        return checksums.size();
    }

    /** The member that has applied the most. */
    public static NodeId furthest(RaftClient<?, ?, ?> client) {
        return GroupAttempt.furthest(client);
    }

    private Optional<String> defect() {
        if (!missing.isEmpty()) {
            return Optional.of(
                    "The backup lacks " + missing
                            + ": see 'raft groups --problems'. If a group cannot get a leader, --unsafe-local saves what one replica has");
        }
        return torn.isEmpty() ? Optional.empty() : Optional.of(notOfOneMoment(torn) + "repeat the backup");
    }

    private Optional<String> whyNeverHeld() {
        return neverHeld.isEmpty()
                ? Optional.empty()
                : Optional.of(notOfOneMoment(neverHeld) + "that takes feature level 2, and WRITE access");
    }

    private static String notOfOneMoment(List<String> names) {
        return "All files are saved, but the shards of " + names
                + " are not of one moment, so a restore could lose or repeat what was on its way between them: ";
    }

    private void createEmptyDirectory() throws IOException {
        Disk disk = Disk.in(directory);
        disk.createDirectories("");
        if (!disk.list("").isEmpty()) {
            throw new IllegalArgumentException(
                    directory + " is not empty, and a backup replaces nothing: name a new directory");
        }
    }

    private Mono<Saved> save(GroupSpec spec, Mono<Void> gone) {
        return blocking(() -> new Saved(new GroupAttempt(hosts, spec, directory, listener).run(isLocalAllowed, gone)));
    }

    private static <T> Mono<T> blocking(Callable<T> work) {
        return Mono.fromCallable(work)
                .subscribeOn(Schedulers.boundedElastic())
                .onErrorMap(
                        IOException.class,
                        failed -> new UncheckedIOException(
                                "Cannot write a backup: " + BackupFiles.reason(failed), failed));
    }

    /** Adds the result of an attempt to this backup, if it is kept. */
    private final class Saved implements GroupsSaver.Attempt {
        private final GroupAttempt attempt;

        Saved(GroupAttempt attempt) {
            this.attempt = attempt;
        }

        @Override
        public Map<String, ClusterId> clusterIds() {
            return attempt.clusterIds;
        }

        @Override
        public boolean isWhole() {
            return attempt.failures.isEmpty() && attempt.moment != GroupAttempt.Moment.TORN;
        }

        @Override
        public boolean wasCutOff() {
            return attempt.wasCutOff;
        }

        @Override
        public Mono<Void> keep() {
            return blocking(() -> add(attempt)).then();
        }

        @Override
        public Mono<Void> discard() {
            return blocking(attempt::deleteFiles).then();
        }
    }

    private GroupAttempt add(GroupAttempt attempt) throws IOException {
        String name = attempt.spec.name();
        specs.put(name, attempt.spec);
        if (attempt.moment != GroupAttempt.Moment.ONE) {
            listener.onWarning(attempt.whyApart);
            Files.writeString(
                    BackupManifest.warning(directory, name),
                    "The shards of " + name + " were saved one after the other.\n");
        }
        if (attempt.moment == GroupAttempt.Moment.TORN) {
            torn.add(name);
        } else if (attempt.moment == GroupAttempt.Moment.NEVER_HELD) {
            neverHeld.add(name);
        }
        attempt.saved.forEach((group, backup) -> {
            listener.onSaved(backup);
            checksums.put(group, backup.checksum());
        });
        attempt.failures.forEach((group, failure) -> {
            listener.onFailure(group + " was not saved: " + failure.getMessage(), failure);
            missing.add(group);
        });
        return attempt;
    }

    private static <T> T await(Mono<T> answer) {
        return Objects.requireNonNull(answer.block());
    }

    /** Empty for single nodes, and for hosts that give no report. A restore warns of a level that it does not know. */
    private Map<String, Integer> featureLevels() {
        return Mono.usingWhen(
                        Mono.fromSupplier(() -> hosts.group(HostAdmin.CATALOG_GROUP, new CatalogCodecs())),
                        catalog -> MemberReport.from(catalog.admin(), null),
                        RaftClient::close)
                .onErrorComplete(RaftException.class)
                .flatMapIterable(reports -> reports)
                .flatMapIterable(MemberReport::replicas)
                .filter(replica -> checksums.containsKey(replica.group()))
                .collect(Collectors.toMap(
                        MemberReport.Replica::group, MemberReport.Replica::level, Math::max, TreeMap::new))
                .blockOptional()
                .orElseThrow();
    }
}
