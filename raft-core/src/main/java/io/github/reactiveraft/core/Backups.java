package io.github.reactiveraft.core;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.file.BackupFiles;
import io.github.reactiveraft.core.backup.file.BackupSchedule;
import io.github.reactiveraft.core.backup.file.Restore;
import io.github.reactiveraft.core.storage.Disk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Saves, verifies and restores backup files. What is wrong with a file or a directory is a
 * {@link io.github.reactiveraft.api.spi.StorageException}.
 *
 * <pre>{@code
 * Backups.save(client.backup(), file, BackupProgress.NONE).subscribe(backup -> ...);
 * }</pre>
 */
public final class Backups {

    private static final NodeTime TIME = new SystemNodeTime();

    private Backups() {}

    /**
     * Saves a backup in a new file that only its owner may read. The file gets its name when it is whole, synced and
     * verified; a failure or a cancellation before that leaves none. Lazy; works and signals on a thread of its own.
     *
     * @param source from {@link io.github.reactiveraft.api.RaftClient#backup()}; its errors are passed on
     */
    public static Mono<Backup> save(Flux<ByteBuffer> source, Path file, BackupProgress progress) {
        return Mono.defer(() -> {
            Path absolute = file.toAbsolutePath().normalize();
            Path directory = absolute.getParent();
            if (directory == null) {
                throw new IllegalArgumentException(file + " is not the name of a file");
            }
            return new BackupFiles(directory).save(source, String.valueOf(absolute.getFileName()), progress);
        });
    }

    /**
     * Saves backups like {@link #save}, named by the time, until it is cancelled. The first is due an interval after
     * the newest one in the directory, or at once. After each success, the oldest of the same cluster and group go.
     *
     * @param interval from the end of one attempt to the next
     * @param keepCount how many files stay, from 1
     * @param onFailure is told of each attempt that failed, and must not block; the schedule goes on
     * @return each backup; fails when an attempt finds the node or client closed
     */
    public static Flux<Backup> schedule(
            Flux<ByteBuffer> source, Path directory, Duration interval, int keepCount, Consumer<Throwable> onFailure) {
        BackupSchedule schedule = new BackupSchedule(directory, interval, keepCount, TIME::wallMillis);
        return Flux.using(
                () -> Schedulers.newSingle("raft-backups", true),
                timer -> schedule.run(source, pause -> Mono.delay(pause, timer), onFailure),
                Scheduler::dispose,
                false);
    }

    /**
     * Reads a whole file and checks it. Blocks. Fails as {@code CORRUPT} if it is cut off or changed, as
     * {@code IDENTITY} if it is no backup, and as {@code VERSION} if it needs a newer release.
     */
    public static Backup verify(Path file, BackupProgress progress) {
        return BackupFiles.verify(file, progress);
    }

    /**
     * Fills the empty directory of one member of a new cluster. Blocks. If it is interrupted, no node starts with what
     * it has written, and it can be repeated.
     *
     * @param backup the same for all members
     * @param moment the time at which this restore began, <em>the same for all members, and new for each restore</em>.
     *     It lifts the new cluster's indexes above all that clients can have seen
     * @param settings the cluster, group, node and members that the node will be started with
     * @throws IllegalArgumentException if the moment is not within the last 24 hours, or the node is set to join
     */
    public static void restore(
            Backup backup, Instant moment, RaftSettings settings, Path directory, BackupProgress progress) {
        new Restore(backup, moment, settings, Instant.ofEpochMilli(TIME.wallMillis()))
                .into(Disk.in(directory), progress);
    }
}
