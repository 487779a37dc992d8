package io.github.reactiveraft.cli.backup;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.file.BackupSchedule;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.client.ShardBackup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Saves groups into one new directory, with a manifest. The shards of a service are of one moment. It blocks. */
public final class GroupsBackup {

    private static final int ATTEMPTS = 3;
    private static final ServiceMessage STATUS = ServiceMessage.of("{\"raft-status\":{}}");

    private final HostClient hosts;
    private final Path directory;
    private final boolean isLocalAllowed;
    private final Listener listener;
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
        List<GroupSpec> specs = now.groups().values().stream()
                .map(GroupStatus::spec)
                .filter(spec -> names.isEmpty() || names.contains(spec.name()))
                .collect(Collectors.toMap(GroupSpec::name, spec -> spec, (first, later) -> first, TreeMap::new))
                .values()
                .stream()
                .toList();
        if (specs.isEmpty()) {
            throw new RaftException.Rejected(
                    "These hosts know no groups" + (names.isEmpty() ? "" : " " + names) + ", so nothing was saved",
                    null);
        }
        missing.addAll(names);
        specs.forEach(spec -> missing.remove(spec.name()));
        try {
            createEmptyDirectory();
            for (GroupSpec spec : specs) {
                save(spec);
            }
            if (checksums.isEmpty()) {
                throw new RaftException.Rejected(defect().orElseThrow(), null);
            }
            new BackupManifest(
                            BackupManifest.FORMAT,
                            specs.stream().map(BackupManifest.Group::of).toList(),
                            checksums,
                            now.mainGroup().map(main -> main.id().name()).orElse(null),
                            featureLevels())
                    .write(directory);
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot write into " + directory + ": " + failed, failed);
        }
        return defect();
    }

    /** How many groups and shards are saved. */
    public int savedCount() {
        return checksums.size();
    }

    /** The member that has applied the most. */
    public static NodeId furthest(RaftClient<?, ?, ?> client) {
        return await(client.admin().memberStatuses()).stream()
                .flatMap(member -> member.status().stream())
                .max(Comparator.comparingLong(RaftStatus::lastApplied))
                .map(RaftStatus::node)
                .orElseThrow(() -> new RaftException.Unavailable("No member tells its status: name one with --node"));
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

    private void save(GroupSpec spec) throws IOException {
        List<String> names = spec.groupNames();
        List<Backup> together = spec.shards() > 1 ? saveTogether(spec) : List.of();
        if (together.isEmpty() && spec.shards() > 1) {
            Files.writeString(
                    BackupManifest.warning(directory, spec.name()),
                    "The shards of " + spec.name() + " were saved one after the other.\n");
        }
        for (int shard = 0; shard < names.size(); shard++) {
            String group = names.get(shard);
            Optional<Backup> saved = together.isEmpty() ? saveAlone(group) : Optional.of(together.get(shard));
            if (saved.isPresent()) {
                listener.onSaved(saved.get());
                checksums.put(group, saved.get().checksum());
            } else {
                missing.add(group);
            }
        }
    }

    /** Leaves no file, and says why, unless it has saved all shards as of one moment. */
    private List<Backup> saveTogether(GroupSpec spec) throws IOException {
        List<String> names = spec.groupNames();
        List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients = names.stream()
                .map(name -> hosts.group(name, ServiceMessage.codecs()))
                .toList();
        try {
            if (!isService(clients.get(0))) {
                listener.onWarning(spec.name()
                        + " is no service, so its shards are saved one after the other, and are not of one moment");
                return List.of();
            }
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                List<Backup> saved = attempt(names, clients, attempt == ATTEMPTS - 1);
                if (!saved.isEmpty()) {
                    return saved;
                }
            }
            listener.onWarning(spec.name()
                    + " could not be held: it may be migrating, or taking another backup or long snapshots");
            torn.add(spec.name());
        } catch (RaftException failure) {
            listener.onWarning("The shards of " + spec.name()
                    + " are saved one after the other, and are not of one moment: " + failure.getMessage());
            (isUnsupported(failure) || isLocalAllowed ? neverHeld : torn).add(spec.name());
        } finally {
            Flux.fromIterable(clients).flatMap(RaftClient::close).blockLast();
        }
        return List.of();
    }

    /** Asked first, so that no command goes to another state machine that would accept its bytes. */
    private static boolean isService(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        try {
            return new JsonMapper()
                    .readTree(await(client.read(STATUS)).json())
                    .at("/result/schema")
                    .isObject();
        } catch (JacksonException foreign) {
            return false;
        } catch (RaftException.Rejected rejected) {
            if (FailureReason.UNDECODABLE.isReasonOf(rejected) || FailureReason.QUERY_FAILED.isReasonOf(rejected)) {
                return false;
            }
            throw rejected;
        }
    }

    /** A cluster below feature level 2, or a caller without WRITE access, cannot do better. */
    private static boolean isUnsupported(RaftException failure) {
        return failure instanceof RaftException.Denied
                || FailureReason.UNKNOWN_BUILT_IN.isReasonOf(failure)
                || FailureReason.FEATURE_LEVEL_TOO_LOW.isReasonOf(failure);
    }

    private List<Backup> attempt(
            List<String> names,
            List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients,
            boolean isLast)
            throws IOException {
        Map<Integer, Backup> saved = new ConcurrentSkipListMap<>();
        IntFunction<Mono<Long>> save = shard -> {
            Path file = BackupManifest.file(directory, names.get(shard));
            return Backups.save(clients.get(shard).admin().takeBackup(), file, listener.progress(file))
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
    private Optional<Backup> saveAlone(String group) {
        RaftClient<?, ?, ?> client = hosts.group(group, ServiceMessage.codecs());
        try {
            return Optional.of(take(client, BackupManifest.file(directory, group)));
        } catch (RaftException.Denied | RaftException.Closed ofAllGroups) {
            throw ofAllGroups;
        } catch (RaftException failure) {
            listener.onFailure(group + " was not saved: " + failure.getMessage(), failure);
            return Optional.empty();
        } finally {
            client.close().block();
        }
    }

    private Backup take(RaftClient<?, ?, ?> client, Path file) {
        try {
            return await(Backups.save(client.admin().takeBackup(), file, listener.progress(file)));
        } catch (RaftException.Unavailable noLeader) {
            if (!isLocalAllowed) {
                throw noLeader;
            }
            return await(
                    Backups.save(client.admin().unsafeLocalBackup(furthest(client)), file, listener.progress(file)));
        }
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
