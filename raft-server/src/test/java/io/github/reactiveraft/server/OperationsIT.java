package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.cli.RaftApp;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Runs commands of docs/operate/members.md as they stand there, with loopback ports in place of the machines. */
@Tag("process")
@Tag("sweep")
class OperationsIT {

    private static final String JAR = System.getProperty("raft-server.jar", "target/raft-server.jar");
    private static final Pattern ADDRESS = Pattern.compile("10\\.0\\.0\\.(\\d):7001");
    private static final String INITIAL_MEMBER =
            "raft-server node --node n# --listen 10.0.0.#:7001 --http 10.0.0.#:8080"
                    + " --directory /var/lib/raft --members n1=10.0.0.1:7001,n2=10.0.0.2:7001,n3=10.0.0.3:7001 --strict-bootstrap";

    @TempDir
    private Path directory = Path.of("given by JUnit");

    private final Map<String, ChildProcess> nodes = new TreeMap<>();
    private final List<Integer> ports = FreePorts.find(5);

    @AfterEach
    void close() {
        nodes.values().forEach(ChildProcess::close);
    }

    @Test
    void membersAreReplacedMovedAndRemoved() throws IOException {
        for (String number : List.of("1", "2", "3")) {
            run(INITIAL_MEMBER.replace("#", number));
        }
        run("raft put settings colour green --timeout 1m");
        kill("n3");

        assertThat(follow("Replace a dead machine"))
                .containsSubsequence("[n1, n2, n4]: survives 1 failure", "n4 votes now", "n3 was removed");

        kill("n2");
        assertThat(follow("Move a member")).isEmpty();
        awaitMember(local("n2    voter  10.0.0.5:7001"));

        assertThat(follow("Remove a member"))
                .containsSubsequence(
                        "n4 was removed", local("n1    voter  10.0.0.1:7001"), local("n2    voter  10.0.0.5:7001"));
    }

    /** Runs the commands of a section, and returns what {@code raft} has printed. */
    private List<String> follow(String heading) throws IOException {
        List<String> printed = new ArrayList<>();
        String commands = Manual.commands("members.md", heading).replace("\\\n", " ");
        commands.lines().forEach(line -> printed.addAll(run(line)));
        return printed;
    }

    private List<String> run(String line) {
        List<String> words = List.of(local(line).replace(" $OPTIONS", "").split(" +", -1));
        List<String> arguments = words.subList(1, words.size());
        if (words.get(0).equals("raft")) {
            return raft(arguments);
        }
        assertThat(words.get(0)).isEqualTo("raft-server");
        start(arguments);
        return List.of();
    }

    private String local(String text) {
        return ADDRESS.matcher(text.replaceAll("10\\.0\\.0\\.\\d:8080", "127.0.0.1:0"))
                .replaceAll(machine -> "127.0.0.1:" + ports.get(Integer.parseInt(machine.group(1)) - 1));
    }

    /** A member that moves finds its data again, because the directory goes by its name. */
    private void start(List<String> arguments) {
        String id = arguments.get(arguments.indexOf("--node") + 1);
        String data = directory.resolve("data-" + id).toString();
        List<String> command = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", JAR));
        arguments.forEach(argument -> command.add(argument.equals("/var/lib/raft") ? data : argument));
        Path output = directory.resolve(id + "-" + command.hashCode());
        nodes.put(id, ChildProcess.start(output, ChildProcess.java("256m", command)));
    }

    private void kill(String id) {
        Objects.requireNonNull(nodes.remove(id)).close();
    }

    /** Waits until all nodes run, but not for a leader: the command has to do that. */
    private List<String> raft(List<String> arguments) {
        nodes.forEach((id, node) -> node.awaitLine(id + " of cluster recipes listens on"));
        List<String> command = new ArrayList<>(arguments);
        command.addAll(List.of("--cluster=recipes", local("--seeds=10.0.0.1:7001,10.0.0.2:7001,10.0.0.3:7001")));
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);

        int exitCode = new CommandLine(RaftApp.class).setOut(out).setErr(out).execute(command.toArray(String[]::new));

        assertThat(exitCode).as("%s: %s", command, printed).isZero();
        return printed.toString().lines().toList();
    }

    private void awaitMember(String row) {
        Flux.interval(Duration.ZERO, Duration.ofMillis(200), Schedulers.boundedElastic())
                .onBackpressureDrop()
                .filter(tick -> run("raft members --timeout 1m").contains(row))
                .blockFirst(Duration.ofMinutes(1));
    }
}
