package io.github.reactiveraft.core;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.compat.LegacyRestore;
import io.github.reactiveraft.core.backup.internal.file.BackupFiles;
import io.github.reactiveraft.core.backup.internal.file.BackupRestorer;
import io.github.reactiveraft.core.backup.internal.file.BackupSchedule;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Saves, verifies and restores backup files. A problem with a file or a directory is reported as a
 * {@link io.github.reactiveraft.api.spi.StorageException}.
 *
 * <pre>{@code
 * Backups.save(client.admin().takeBackup(), file, BackupProgress.NONE).subscribe(backup -> ...);
 * }</pre>
 */
public final class Backups {

    private static final NodeTime TIME = new SystemNodeTime();

    private Backups() {}

    /**
     * Saves a backup in a new file that only its owner may read. The file gets its final name only when it is complete,
     * synced and verified; a failure or a cancellation before that leaves no file. Nothing happens until you subscribe.
     * The work runs, and the result is emitted, on a dedicated thread.
     *
     * @param source the bytes of the backup, from {@link io.github.reactiveraft.api.RaftAdmin#takeBackup()}; its errors
     *     are passed on
     */
    public static Mono<Backup> save(Flux<ByteBuffer> source, Path file, BackupProgress progress) {
        return UserCodeGuard.around(Mono.defer(() -> {
            Path absolute = file.toAbsolutePath().normalize();
            Path directory = absolute.getParent();
            if (directory == null) {
                throw new IllegalArgumentException(file + " is not the name of a file");
            }
            return new BackupFiles(directory).save(source, String.valueOf(absolute.getFileName()), progress);
        }));
    }

    /**
     * Saves backups periodically like {@link #save}, until the subscriber cancels. The files are named after their
     * time. The first backup is due one interval after the newest one in the directory, or at once if there is none.
     * After each success, the oldest backups with the same cluster id are deleted. Those of other clusters stay.
     *
     * @param interval the time from the end of one attempt to the next
     * @param keepCount the number of backups to keep, at least 1
     * @param onFailure is called with the error of each attempt that failed, and must not block; the schedule goes on
     * @return each backup; fails when an attempt finds the node or client closed
     */
    public static Flux<Backup> schedule(
            Flux<ByteBuffer> source, Path directory, Duration interval, int keepCount, Consumer<Throwable> onFailure) {
        return schedule(source, Flux.empty(), directory, interval, keepCount, onFailure);
    }

    /**
     * Saves backups periodically like {@link #schedule(Flux, Path, Duration, int, Consumer)}, but ignores the files of
     * <em>other</em> clusters when it decides when the first backup is due. So a cluster that was just restored is
     * saved at once.
     *
     * @param clusterIds the id of the cluster, from {@link io.github.reactiveraft.api.RaftClient#clusterIds()}; its
     *     errors are passed on
     */
    public static Flux<Backup> schedule(
            Flux<ByteBuffer> source,
            Flux<ClusterId> clusterIds,
            Path directory,
            Duration interval,
            int keepCount,
            Consumer<Throwable> onFailure) {
        BackupSchedule schedule = new BackupSchedule(directory, interval, keepCount, TIME::wallMillis);
        return UserCodeGuard.around(Flux.using(
                () -> OwnThread.nonBlocking("raft-backups").scheduler(),
                timer -> schedule.run(source, clusterIds, pause -> Mono.delay(pause, timer), onFailure),
                Scheduler::dispose,
                false));
    }

    /**
     * Reads a whole backup file, checks its integrity, and returns its description. This method blocks. It throws a
     * {@code StorageException} with the reason {@code CORRUPT} if the file is truncated or modified, {@code IDENTITY}
     * if it is not a backup, and {@code VERSION} if it needs a newer release.
     */
    public static Backup verify(Path file, BackupProgress progress) {
        return BackupFiles.verify(file, progress);
    }

    /**
     * The identity of the cluster that a backup was taken from; empty if that cluster had no id. Reads the start of the
     * file, and blocks.
     */
    public static Optional<ClusterIdentity> clusterIdentity(Backup backup) {
        return Optional.ofNullable(BackupFiles.identity(backup.file()));
    }

    /**
     * Whether a backup is from {@link io.github.reactiveraft.api.RaftAdmin#unsafeLocalBackup}, and so may lack commands
     * that were acknowledged before it was taken. Reads the start of the file, and blocks.
     */
    public static boolean isLocal(Backup backup) {
        return BackupFiles.isLocal(backup.file());
    }

    /**
     * Restores a backup into the empty data directory of <em>one</em> node, which then starts a new cluster. That node
     * is the only voter at first. Start the other members with empty directories: the restored node adds them and
     * promotes them automatically.
     *
     * <p>This method blocks. If it is interrupted, no node will start from the incomplete directory, and you can repeat
     * the call.
     *
     * @param backup the backup, which also determines the names of the new cluster and group, see
     *     {@link Backup#forCluster}
     * @param members the members that the cluster is to have, with the node among the voters. They need addresses
     *     unless the node's transport knows them
     * @return the identity of the new cluster
     * @throws IllegalArgumentException if the node is not one of the voters, or this machine's clock is earlier than
     *     the time of the backup
     */
    public static ClusterIdentity restore(
            Backup backup, NodeId node, Members members, Path directory, BackupProgress progress) {
        return BackupRestorer.onOneNode(backup, node, members, now(), new SecureRandom())
                .into(Disk.in(directory), progress);
    }

    /**
     * Restores the backup of a service like {@link #restore(Backup, NodeId, Members, Path, BackupProgress)}, but so
     * that it starts paused. It takes commands and queries, but no timer runs, no row expires and no durable consumer
     * gets an event until an operator runs {@code raft service --resume}. Use it for a copy beside the original, which
     * would otherwise repeat the original's effects. The new cluster is at feature level 4 from the start.
     *
     * @throws io.github.reactiveraft.api.spi.StorageException also if the backup is not that of a service
     */
    public static ClusterIdentity restorePaused(
            Backup backup, NodeId node, Members members, Path directory, BackupProgress progress) {
        return BackupRestorer.onOneNode(backup, node, members, now(), new SecureRandom())
                .paused()
                .into(Disk.in(directory), progress);
    }

    /**
     * Restores a backup into the empty data directory of one member of a new cluster, and must be called for every
     * member. This method blocks. If it is interrupted, no node will start from the incomplete directory, and you can
     * repeat the call. Prefer {@link #restore(Backup, NodeId, Members, Path, BackupProgress)}, which is called once and
     * needs no {@code moment}.
     *
     * @param backup the same for all members
     * @param moment the time at which this restore began, <em>the same for all members, and new for each restore</em>.
     *     The new cluster derives its log indexes from it, so that they exceed all that clients can have seen
     * @param settings the cluster, group, node and members that the node will be started with
     * @throws IllegalArgumentException if the moment is not within the last 24 hours, or the node is set to join
     */
    public static void restore(
            Backup backup, Instant moment, RaftSettings settings, Path directory, BackupProgress progress) {
        if (settings.isJoining()) {
            throw new IllegalArgumentException(
                    "A restore starts a new cluster: name its members. A node that joins needs no restore");
        }
        if (!backup.cluster().equals(settings.cluster()) || !backup.group().equals(settings.group())) {
            throw StorageErrors.identity(backup.file() + " is for cluster " + backup.cluster() + ", group "
                    + backup.group() + ", not for " + settings.cluster() + ", group " + settings.group()
                    + ": use another file, or say that it is to be restored under other names");
        }
        Members members = new Members(settings.members(), new TreeSet<>(), new TreeMap<>(), 0);
        restore(backup, moment, settings.node(), members, directory, progress);
    }

    /**
     * Restores a backup for one member like {@link #restore(Backup, Instant, RaftSettings, Path, BackupProgress)}, but
     * takes the voters with their addresses instead of settings.
     *
     * @param members the same for all members; only the voters and their addresses are used
     * @return the identity of the new cluster, which is the same on all members
     */
    public static ClusterIdentity restore(
            Backup backup, Instant moment, NodeId node, Members members, Path directory, BackupProgress progress) {
        return LegacyRestore.onEveryMember(backup, node, members, moment, now()).into(Disk.in(directory), progress);
    }

    private static Instant now() {
        return Instant.ofEpochMilli(TIME.wallMillis());
    }
}
