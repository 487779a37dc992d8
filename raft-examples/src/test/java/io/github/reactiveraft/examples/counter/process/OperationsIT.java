package io.github.reactiveraft.examples.counter.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.benchmarks.process.ChildProcess;
import io.github.reactiveraft.benchmarks.process.FreePorts;
import io.github.reactiveraft.examples.counter.cli.CommandRun;
import io.github.reactiveraft.examples.process.CounterJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Runs the commands of docs/operate/members.md as they stand there, in other directories and on other ports. */
@Tag("process")
class OperationsIT {

    private static final Path PAGE = Path.of("..", "docs", "operate", "members.md");
    private static final Pattern COMMANDS = Pattern.compile("```sh\n(# Start with one node.*?)```", Pattern.DOTALL);
    private static final Pattern PORT = Pattern.compile("127\\.0\\.0\\.1:(\\d+)");

    @TempDir
    private Path directory = Path.of("given by JUnit");

    private final Map<String, ChildProcess> nodes = new TreeMap<>();
    private final Map<String, Integer> ports = new TreeMap<>();

    @AfterEach
    void close() {
        nodes.values().forEach(ChildProcess::close);
    }

    @Test
    void clusterGrowsAndItsMembersAreReplacedMovedAndRemoved() throws IOException {
        List<String> told = new ArrayList<>();
        for (List<String> command : commands()) {
            if (command.get(0).equals("node")) {
                start(command);
            } else {
                told.addAll(changed(command));
            }
        }

        assertThat(told).contains("n2 votes now", "n3 votes now", "n4 votes now", "n3 was removed", "n4 was removed");
        assertThat(members(ports.get("8085")))
                .filteredOn(line -> line.contains("  voter  "))
                .satisfiesExactly(
                        n1 -> assertThat(n1).startsWith("n1 "),
                        n2 -> assertThat(n2).startsWith("n2 ").endsWith(":" + ports.get("7005")));
    }

    /** A node tells who votes once it has a leader again; the one that was removed last may have led. */
    private List<String> members(@Nullable Integer port) {
        return Flux.interval(Duration.ZERO, Duration.ofMillis(100), Schedulers.boundedElastic())
                .onBackpressureDrop()
                .map(tick -> changed(List.of("members", "--http", "127.0.0.1:" + port)))
                .filter(lines -> lines.stream().anyMatch(line -> line.contains("  voter  ")))
                .next()
                .blockOptional(Duration.ofMinutes(1))
                .orElseThrow();
    }

    private List<List<String>> commands() throws IOException {
        Matcher block = COMMANDS.matcher(Files.readString(PAGE));
        assertThat(block.find()).isTrue();
        String text = block.group(1).replace("\\\n", " ").replace("data/", directory + "/data/");
        List<String> names = PORT.matcher(text)
                .results()
                .map(port -> port.group(1))
                .distinct()
                .toList();
        List<Integer> free = FreePorts.find(names.size());
        for (int i = 0; i < names.size(); i++) {
            ports.put(names.get(i), free.get(i));
        }
        return PORT.matcher(text)
                .replaceAll(port -> "127.0.0.1:" + ports.get(port.group(1)))
                .lines()
                .filter(line -> line.startsWith("counter "))
                .map(line -> List.of(line.substring("counter ".length()).split(" +")))
                .toList();
    }

    /** Stops the node of that name first, if there is one. */
    private void start(List<String> command) {
        String id = command.get(command.indexOf("--id") + 1);
        ChildProcess before = nodes.get(id);
        if (before != null) {
            before.close();
        }
        nodes.put(id, CounterJar.start(directory.resolve(id + "-" + command.hashCode()), command));
    }

    /** Waits until all nodes run; stops those that are removed. */
    private List<String> changed(List<String> command) {
        nodes.forEach((id, node) -> node.awaitLine(id + " of cluster counter listens on"));
        CommandRun run = CommandRun.of(command);
        assertThat(run.exitCode()).as("%s: %s", command, run).isZero();
        run.out().stream()
                .filter(step -> step.endsWith(" was removed"))
                .forEach(step -> Objects.requireNonNull(nodes.remove(step.split(" ", 2)[0]))
                        .close());
        return run.out();
    }
}
