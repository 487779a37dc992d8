package io.github.reactiveraft.test.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.file.BackupSchedule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An hourly schedule that repeats failed attempts, as that of the server does. */
class RetriedBackupTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final AtomicLong clock = new AtomicLong(Samples.NOW.toEpochMilli());
    private final List<Long> pauseSeconds = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();

    private BackupSchedule schedule(Path directory) {
        return new BackupSchedule(directory, Duration.ofHours(1), 2, clock::get, true);
    }

    private Mono<Long> pause(Duration time) {
        pauseSeconds.add(time.toSeconds());
        return Mono.just(clock.addAndGet(time.toMillis()));
    }

    private static Flux<ByteBuffer> chunks() {
        return Flux.defer(() -> Flux.just(ByteBuffer.wrap(Samples.backup(ClusterId.of(1, 1), 1))));
    }

    @Test
    void repairedDirectoryGetsItsBackupAfterTenSeconds(@TempDir Path root) throws IOException {
        Path directory = Files.createFile(root.resolve("backups"));

        schedule(directory)
                .run(chunks(), Flux.empty(), this::pause, failure -> {
                    failures.add(failure);
                    assertThat(directory.toFile().delete()).isTrue();
                })
                .take(2)
                .blockLast(LIMIT);

        assertThat(pauseSeconds).startsWith(0L, 10L, 3600L);
        assertThat(failures)
                .map(Throwable::getMessage)
                .singleElement()
                .asString()
                .doesNotContain("Exception");
    }

    @Test
    void problemSaysWhenTheAttemptFailedAndWhenTheNextIsDueUntilOneSucceeds(@TempDir Path root) throws IOException {
        Path directory = Files.createFile(root.resolve("backups"));
        BackupSchedule schedule = schedule(directory);
        List<String> problems = new CopyOnWriteArrayList<>();

        schedule.run(
                        chunks(),
                        Flux.empty(),
                        time -> {
                            schedule.problem().ifPresent(problems::add);
                            return pause(time);
                        },
                        failure -> assertThat(directory.toFile().delete()).isTrue())
                .take(2)
                .blockLast(LIMIT);

        assertThat(problems)
                .singleElement()
                .asString()
                .contains("latest backup, at 2026-03-01T00:00:00Z (")
                .endsWith("The next attempt is due at 2026-03-01T00:00:10Z");
    }

    @Test
    void retriesAreRareIfTheyTakeLongAndKeepOneIncompleteBackupAnHour(@TempDir Path directory) {
        schedule(directory)
                .runForGroups(
                        target -> Backups.save(chunks(), target.resolve("a.backup"), BackupProgress.NONE)
                                .map(saved -> {
                                    clock.addAndGet(Duration.ofMinutes(2).toMillis());
                                    return new BackupSchedule.Outcome(Set.of("a", "b"), "It lacks b");
                                }),
                        Flux.empty(),
                        time -> failures.size() < 5 ? pause(time) : Mono.error(new IllegalStateException("enough")),
                        failures::add)
                .onErrorComplete(IllegalStateException.class)
                .blockLast(LIMIT);

        assertThat(pauseSeconds).containsExactly(0L, 1200L, 1200L, 840L, 1200L);
        assertThat(failures).map(Throwable::getMessage).allMatch(text -> text.endsWith("It lacks b"));
        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder("20260301T000000.000Z.incomplete", "20260301T010000.000Z.incomplete");
    }

    @Test
    void attemptWhoseFilesCannotBeDeletedIsRepeatedOnlyAfterAnHour(@TempDir Path directory) {
        schedule(directory)
                .runForGroups(
                        target -> Backups.save(chunks(), target.resolve("nested/a.backup"), BackupProgress.NONE)
                                .then(Mono.error(new IOException("The device has failed"))),
                        Flux.empty(),
                        time -> failures.size() < 2 ? pause(time) : Mono.error(new IllegalStateException("enough")),
                        failures::add)
                .onErrorComplete(IllegalStateException.class)
                .blockLast(LIMIT);

        assertThat(pauseSeconds).containsExactly(0L, 3600L);
    }

    /** The oldest backup cannot be deleted, because the name that it would get first is taken. */
    @Test
    void failureToDeleteAnOldBackupAddsOnlyOneAnHour(@TempDir Path directory) throws IOException {
        Files.createDirectories(directory.resolve("20260301T000000.000Z.groups.partial/taken/too"));
        Path oldest = Files.createDirectories(directory.resolve("20260301T000000.000Z.groups"));
        Files.write(oldest.resolve("a.backup"), Samples.backup(ClusterId.of(1, 1), 1));

        schedule(directory)
                .runForGroups(
                        target -> Backups.save(chunks(), target.resolve("a.backup"), BackupProgress.NONE)
                                .thenReturn(new BackupSchedule.Outcome(Set.of("a"), null)),
                        Flux.empty(),
                        time -> failures.size() < 3 ? pause(time) : Mono.error(new IllegalStateException("enough")),
                        failures::add)
                .onErrorComplete(IllegalStateException.class)
                .blockLast(LIMIT);

        assertThat(failures).hasSize(3);
        assertThat(pauseSeconds).containsExactly(3600L, 3600L, 3600L, 3600L);
    }
}
