package io.github.reactiveraft.core.backup.internal.file;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.file.BackupRetention.Saved;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Saves backups into a directory at intervals. Deletes old ones only after a new one is safe. */
public final class BackupSchedule {

    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "uuuuMMdd'T'HHmmss.SSS'Z.backup'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final Pattern PARTIAL =
            Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z\\.backup\\.\\d+" + Pattern.quote(PartialBackup.SUFFIX));

    private final BackupFiles files;
    private final Duration interval;
    private final int keepCount;
    private final LongSupplier wallMillis;

    public BackupSchedule(Path directory, Duration interval, int keepCount, LongSupplier wallMillis) {
        if (interval.toMillis() < 1 || keepCount < 1) {
            throw new IllegalArgumentException(
                    "A schedule needs an interval of 1 ms or more and keeps 1 backup or more, not " + interval + " and "
                            + keepCount);
        }
        this.files = new BackupFiles(directory);
        this.interval = interval;
        this.keepCount = keepCount;
        this.wallMillis = wallMillis;
    }

    /**
     * Runs until it is cancelled. A pause completes after the time that it is given.
     *
     * @param clusterIds the id of the cluster that the chunks come from, as far as it is known
     */
    public Flux<Backup> run(
            Flux<ByteBuffer> chunks,
            Flux<ClusterId> clusterIds,
            Function<Duration, Mono<?>> pause,
            Consumer<Throwable> onFailure) {
        Mono<Backup> one = Mono.defer(() -> files.save(chunks, NAME.format(now()), BackupProgress.NONE))
                .flatMap(saved -> files.call(disk -> prune(disk, saved)))
                .onErrorResume(BackupSchedule::mayPass, failure -> Mono.fromRunnable(() -> onFailure.accept(failure)));
        // The newest backup may be of another cluster. Once the id is known, the newest one of its own can only be
        // older.
        Mono<?> dueForAny = files.call(disk -> firstPause(disk, name -> true)).flatMap(pause);
        Mono<?> dueForOwn = clusterIds
                .switchMap(id -> files.call(disk -> firstPause(disk, name -> isOf(id, name)))
                        .flatMap(pause)
                        .thenReturn(id))
                .concatWith(Mono.never())
                .next();
        return Mono.firstWithSignal(dueForAny.then(), dueForOwn.then())
                .then(one)
                .concatWith(Mono.defer(() -> pause.apply(interval)).then(one).repeat());
    }

    private static boolean mayPass(Throwable failure) {
        return !(failure instanceof RaftException.Closed || failure instanceof RaftException.Fatal);
    }

    private Instant now() {
        return Instant.ofEpochMilli(wallMillis.getAsLong());
    }

    /** A process that starts again and again must neither push out all older backups, nor never get to one. */
    private Duration firstPause(Disk disk, Predicate<String> counts) throws IOException {
        Instant now = now();
        return disk.list("").stream()
                .filter(name -> time(name).isPresent() && counts.test(name))
                .flatMap(name -> time(name).stream())
                .filter(time -> !time.isAfter(now))
                .max(Comparator.naturalOrder())
                .map(latest -> Duration.between(now, latest.plus(interval)))
                .filter(left -> !left.isNegative())
                .orElse(Duration.ZERO);
    }

    private boolean isOf(ClusterId id, String name) {
        return read(name)
                .map(Saved::identity)
                .filter(identity -> identity.id().equals(id))
                .isPresent();
    }

    private static Optional<Instant> time(String name) {
        try {
            return Optional.of(NAME.parse(name, Instant::from));
        } catch (DateTimeParseException ofAnotherFile) {
            return Optional.empty();
        }
    }

    /** The new one stays even if the clock was set back. */
    private Backup prune(Disk disk, Backup saved) throws IOException {
        String newest = String.valueOf(saved.file().getFileName());
        String abandonedBefore = NAME.format(now().minus(Duration.ofDays(1)));
        List<Saved> others = new ArrayList<>();
        for (String name : disk.list("")) {
            if (PARTIAL.matcher(name).matches() && name.compareTo(abandonedBefore) < 0) {
                AtomicFile.deleteIfExists(disk, name);
            } else if (!name.equals(newest) && time(name).isPresent()) {
                read(name).ifPresent(others::add);
            }
        }
        // Those with later names were saved before the clock was set back.
        others.sort(Comparator.comparing(other -> other.name().compareTo(newest) < 0));
        for (Saved replaced : BackupRetention.replacedBy(BackupFiles.describe(saved.file()), others, keepCount)) {
            AtomicFile.deleteIfExists(disk, replaced.name());
        }
        return saved;
    }

    private Optional<Saved> read(String name) {
        try {
            return Optional.of(BackupFiles.describe(files.path(name)));
        } catch (StorageException unreadable) {
            LOG.warn("{} is neither counted nor deleted: {}", files.path(name), unreadable.toString());
            return Optional.empty();
        }
    }
}
