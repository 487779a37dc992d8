package io.github.reactiveraft.core.backup.internal.file;

import static java.time.temporal.ChronoUnit.SECONDS;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Saves backups into a directory at intervals. Deletes old ones only after a new one is safe. */
public final class BackupSchedule {

    private static final Duration SHORTEST_RETRY = Duration.ofSeconds(10);

    /** The pause before a retry is so many times as long as the failed attempt, which limits the load of retries. */
    private static final int RETRY_FACTOR = 10;

    private final BackupFiles files;
    private final ScheduleDirectory directory;
    private final Duration interval;
    private final int keepCount;
    private final LongSupplier wallMillis;
    private final boolean retries;
    private volatile Instant lastIncomplete = Instant.MIN;
    private volatile Optional<String> problem = Optional.empty();

    /**
     * What became of a backup of groups.
     *
     * @param groups the names of all that the cluster has, also of those that were not to be saved
     * @param defect why the backup is incomplete; null if it is complete
     */
    public record Outcome(Set<String> groups, @Nullable String defect) {}

    public BackupSchedule(Path directory, Duration interval, int keepCount, LongSupplier wallMillis) {
        this(directory, interval, keepCount, wallMillis, false);
    }

    /** @param retries whether a failed attempt is repeated before the interval has passed */
    public BackupSchedule(Path directory, Duration interval, int keepCount, LongSupplier wallMillis, boolean retries) {
        if (interval.toMillis() < 1 || keepCount < 1) {
            throw new IllegalArgumentException(
                    "A schedule needs an interval of 1 ms or more and keeps 1 backup or more, not " + interval + " and "
                            + keepCount);
        }
        this.files = new BackupFiles(directory);
        this.directory = new ScheduleDirectory(directory, Disk.in(directory));
        this.interval = interval;
        this.keepCount = keepCount;
        this.wallMillis = wallMillis;
        this.retries = retries;
    }

    /**
     * Saves files until it is cancelled. A pause completes after the time that it is given.
     *
     * @param clusterIds the id of the cluster that the chunks come from, as far as it is known
     */
    public Flux<Backup> run(
            Flux<ByteBuffer> chunks,
            Flux<ClusterId> clusterIds,
            Function<Duration, Mono<?>> pause,
            Consumer<Throwable> onFailure) {
        Mono<Backup> attempt = Mono.defer(() ->
                        files.save(chunks, ScheduleDirectory.name(now(), ScheduleDirectory.FILE), BackupProgress.NONE))
                .delayUntil(saved ->
                        files.call(disk -> prune(String.valueOf(saved.file().getFileName()), group -> true)));
        return repeat(attempt, clusterIds, pause, onFailure);
    }

    /**
     * Like {@link #run}, but each backup is a directory. An incomplete one is a failure, and stays under another name.
     *
     * @param save fills a new directory with a file {@code GROUP.backup} for each group; fails if it saves none
     * @param clusterIds the id of any of these groups
     */
    public Flux<Path> runForGroups(
            Function<Path, Mono<Outcome>> save,
            Flux<ClusterId> clusterIds,
            Function<Duration, Mono<?>> pause,
            Consumer<Throwable> onFailure) {
        Mono<Path> attempt = Mono.fromSupplier(this::now).flatMap(time -> {
            String partial = ScheduleDirectory.name(time, ScheduleDirectory.GROUPS + PartialBackup.SUFFIX);
            return save.apply(files.path(partial))
                    .flatMap(outcome -> outcome.defect() != null && isEarlyRetry(time)
                            ? Mono.error(new RaftException.Rejected(outcome.defect(), null))
                            : Mono.just(outcome))
                    .onErrorResume(failure -> discard(partial).then(Mono.error(failure)))
                    .flatMap(outcome -> files.call(disk -> finish(partial, time, outcome))
                            .flatMap(saved -> outcome.defect() == null
                                    ? Mono.just(saved)
                                    : Mono.error(new RaftException.Rejected(
                                            saved + " does not count. " + outcome.defect(), null))));
        });
        return repeat(attempt, clusterIds, pause, onFailure);
    }

    /** Says when and why the latest attempt has failed, after the name of a member; empty if it has not failed. */
    public Optional<String> problem() {
        return problem;
    }

    /** Only another attempt can tell whether the cause is gone, so the text says of which time it speaks. */
    private String describe(Throwable failure, Duration pause) {
        Instant now = now();
        return "has failed to complete its latest backup, at " + now.truncatedTo(SECONDS) + " (" + failure.getMessage()
                + "): remove the cause if it is still there. The next attempt is due at "
                + now.plus(pause).truncatedTo(SECONDS);
    }

    private <T> Flux<T> repeat(
            Mono<T> attempt,
            Flux<ClusterId> clusterIds,
            Function<Duration, Mono<?>> pause,
            Consumer<Throwable> onFailure) {
        Flux<T> oneWithPause = Flux.defer(() -> {
            Instant start = now();
            boolean isRetry = isEarlyRetry(start);
            AtomicReference<Duration> next = new AtomicReference<>(interval);
            return attempt.doOnNext(saved -> problem = Optional.empty())
                    .onErrorResume(
                            BackupSchedule::mayPass,
                            failure -> pauseAfterFailure(start)
                                    .map(time -> isRetry ? untilRegularAttempt(time) : time)
                                    .doOnNext(time -> {
                                        next.set(time);
                                        onFailure.accept(failure);
                                        problem = Optional.of(describe(failure, time));
                                    })
                                    .then(Mono.empty()))
                    .concatWith(Mono.defer(() -> pause.apply(next.get())).then(Mono.empty()));
        });
        // The newest backup may be of another cluster. Once the id is known, the newest one of its own can only be
        // older.
        Mono<?> dueForAny = files.call(disk -> firstPause(Optional.empty())).flatMap(pause);
        Mono<?> dueForOwn = clusterIds
                .switchMap(id -> files.call(disk -> firstPause(Optional.of(id)))
                        .flatMap(pause)
                        .thenReturn(id))
                .concatWith(Mono.never())
                .next();
        return Mono.firstWithSignal(dueForAny.then(), dueForOwn.then()).thenMany(oneWithPause.repeat());
    }

    /**
     * An attempt that has left files behind is not repeated soon, as when an old backup cannot be deleted. The retries
     * would fill the disk, and push out all older backups after the repair. A directory that cannot be listed takes no
     * backup, which the attempt has reported.
     */
    private Mono<Duration> pauseAfterFailure(Instant start) {
        Duration took = Duration.between(start, now());
        Duration soon = Collections.max(List.of(SHORTEST_RETRY, took.multipliedBy(RETRY_FACTOR)));
        return retries && soon.compareTo(interval) < 0
                ? files.call(disk -> directory.hasGrownSince(start) ? interval : soon)
                        .onErrorReturn(soon)
                : Mono.just(interval);
    }

    /** Shortens a pause, so that a retry whose files were discarded does not delay the next backup that is kept. */
    private Duration untilRegularAttempt(Duration pause) {
        Duration left = Duration.between(now(), lastIncomplete.plus(interval));
        return left.isNegative() ? Duration.ZERO : Collections.min(List.of(pause, left));
    }

    /** Only one incomplete backup of each interval stays, or else the retries would push out the older ones. */
    private boolean isEarlyRetry(Instant time) {
        return retries && !time.isBefore(lastIncomplete) && time.isBefore(lastIncomplete.plus(interval));
    }

    private static boolean mayPass(Throwable failure) {
        return !(failure instanceof RaftException.Closed || failure instanceof RaftException.Fatal);
    }

    private Instant now() {
        return Instant.ofEpochMilli(wallMillis.getAsLong());
    }

    /** A process that starts again and again must neither push out all older backups, nor never get to one. */
    private Duration firstPause(Optional<ClusterId> id) throws IOException {
        Instant now = now();
        return directory
                .times(id)
                .filter(time -> !time.isAfter(now))
                .max(Comparator.naturalOrder())
                .map(latest -> Duration.between(now, latest.plus(interval)))
                .filter(left -> !left.isNegative())
                .orElse(Duration.ZERO);
    }

    private Mono<String> discard(String partial) {
        return files.call(disk -> {
            directory.delete(partial);
            return partial;
        });
    }

    private Path finish(String partial, Instant time, Outcome outcome) throws IOException {
        String name = ScheduleDirectory.name(
                time, outcome.defect() == null ? ScheduleDirectory.GROUPS : ScheduleDirectory.INCOMPLETE);
        directory.rename(partial, name);
        lastIncomplete = outcome.defect() == null ? Instant.MIN : time;
        return prune(name, outcome.groups()::contains);
    }

    private Path prune(String newest, Predicate<String> exists) throws IOException {
        directory.prune(newest, new BackupRetention(keepCount, exists), now());
        return files.path(newest);
    }
}
