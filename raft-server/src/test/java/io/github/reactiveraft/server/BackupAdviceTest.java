package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ReportedProblem;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.Recipes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Makes a scheduled backup of the server fail, and does what the problem advises. */
@Tag("slow")
class BackupAdviceTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final List<String> addresses =
            FreePorts.find(3).stream().map(port -> "127.0.0.1:" + port).toList();
    private final List<NodeCommand.Service> running = new ArrayList<>();

    @TempDir
    private Path root = Path.of("");

    @AfterEach
    void close() {
        Flux.fromIterable(running).flatMap(NodeCommand.Service::close).blockLast(LIMIT);
    }

    @ParameterizedTest
    @CsvSource({"false, ''", "true, recipes.backup"})
    void restartAfterTheRepairSavesABackupAndEndsTheProblem(boolean isHosting, String file) throws IOException {
        Path backups = root.resolve("backups1");
        // It makes no attempt before the others are up.
        NodeCommand.Service failing = start(1, isHosting);
        Files.delete(backups);
        Files.createFile(backups);
        List<NodeCommand.Service> others = List.of(start(2, isHosting), start(3, isHosting));
        await(() -> !failingTasks(failing).isEmpty());
        assertThat(failingTasks(failing))
                .singleElement()
                .asString()
                .contains("latest backup", "Once the cause is gone, a restart", "lists no other problem");
        assertThat(count()).isEqualTo(1);

        await(() -> others.stream().allMatch(other -> other.host().health().isReady()));
        failing.close().block(LIMIT);
        // Only now, so that no retry can save the backup.
        Files.delete(backups);
        NodeCommand.Service restarted = start(1, isHosting);

        await(() -> complete(backups).findAny().isPresent());
        assertThat(complete(backups)
                        .map(backup -> Backups.verify(backup.resolve(file), BackupProgress.NONE)
                                .cluster()))
                .containsExactly("recipes");
        assertThat(failingTasks(restarted)).isEmpty();
        assertThat(count()).isEqualTo(2);
    }

    private NodeCommand.Service start(int member, boolean isHosting) {
        NodeCommand.Service started = CommandLine.populateCommand(
                        new NodeCommand(),
                        "--node=n" + member,
                        "--listen=" + addresses.get(member - 1),
                        "--members=n1=" + addresses.get(0) + ",n2=" + addresses.get(1) + ",n3=" + addresses.get(2),
                        "--http=127.0.0.1:0",
                        "--directory=" + root.resolve("data" + member),
                        "--backups=" + root.resolve("backups" + member),
                        "--hosting=" + isHosting)
                .start()
                .blockOptional(LIMIT)
                .orElseThrow();
        running.add(started);
        return started;
    }

    private static List<String> failingTasks(NodeCommand.Service service) {
        return service.host().reportedProblems().stream()
                .filter(problem -> problem.code().equals("TASK_FAILING"))
                .map(ReportedProblem::sentence)
                .filter(sentence -> sentence.contains("n1 "))
                .toList();
    }

    private static Stream<Path> complete(Path backups) {
        return Stream.of(Objects.requireNonNull(backups.toFile().list()))
                .filter(name -> name.endsWith(".backup") || name.endsWith(".groups"))
                .map(backups::resolve);
    }

    private long count() {
        var client = LockHolder.connect(addresses.toArray(String[]::new));
        try {
            return Recipes.over(client)
                    .counter("visits")
                    .add(1)
                    .blockOptional(LIMIT)
                    .orElseThrow();
        } finally {
            client.close().block(LIMIT);
        }
    }

    private static void await(BooleanSupplier condition) {
        Flux.interval(Duration.ofMillis(50), Schedulers.boundedElastic())
                .any(tick -> condition.getAsBoolean())
                .block(LIMIT);
    }
}
