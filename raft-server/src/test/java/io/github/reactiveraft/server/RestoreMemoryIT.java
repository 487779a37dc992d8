package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.cli.RaftApp;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import reactor.core.publisher.Flux;

/** A host whose heap is just large enough for its quota. It exits if it runs out of memory. */
@Tag("process")
@Tag("slow")
class RestoreMemoryIT {

    private static final String JAR = System.getProperty("raft-server.jar", "target/raft-server.jar");
    private static final Duration SOON = Duration.ofMinutes(1);

    @TempDir
    private Path directory = Path.of("given by JUnit");

    private final String address = "127.0.0.1:" + FreePorts.find(1).get(0);

    @Test
    void copyThatDoesNotFitIsRefusedButTheGroupItselfCanBeRestored() {
        Path data = directory.resolve("data");
        String backup = directory.resolve("monday").toString();
        try (ChildProcess host = start(data)) {
            host.awaitLine("h1 of cluster recipes listens on");
            fill();
            raft(0, "groups", "backup", backup);

            String refusal = raft(1, "groups", "restore", backup, "--as=copy", "--directory=" + data);

            assertThat(refusal).containsPattern("needs about 6\\d MiB.* h1 has \\d+ MiB free.*-Xmx.*table export");
            assertThat(raft(0, "groups")).doesNotContain("copy");
            assertThat(data.resolve("import")).isDirectoryNotContaining("glob:**/copy*");
            raft(0, "put", "settings", "colour", "green");

            raft(0, "groups", "delete", "recipes", "--yes");
            raft(0, "groups", "restore", backup, "--directory=" + data);
            raft(0, "put", "settings", "colour", "blue");
            assertThat(data.resolve("groups")).isDirectoryNotContaining("glob:**/copy*");
        }
    }

    private ChildProcess start(Path data) {
        List<String> arguments = List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-jar",
                JAR,
                "node",
                "--hosting",
                "--quota=64MiB",
                "--node=h1",
                "--members=h1=" + address,
                "--http=127.0.0.1:0",
                "--directory=" + data,
                "--warm-up=false");
        return ChildProcess.start(directory.resolve("h1"), ChildProcess.java("190m", arguments));
    }

    private void fill() {
        Flux.usingWhen(
                        RSocketRaftClient.of(new RecipeMachine(), "recipes")
                                .seeds(address)
                                .timeout(SOON)
                                .connect(),
                        client -> {
                            var map = Recipes.over(client).map("data", Codec.bytes());
                            return Flux.range(0, 131).concatMap(key -> map.put("k" + key, new byte[500_000]));
                        },
                        client -> client.close())
                .blockLast(SOON);
    }

    private String raft(int expectedExitCode, String... arguments) {
        String[] command = Stream.concat(
                        Stream.of(arguments), Stream.of("--cluster=recipes", "--seeds=" + address, "--timeout=1m"))
                .toArray(String[]::new);
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);

        int exitCode = new CommandLine(RaftApp.class).setOut(out).setErr(out).execute(command);

        assertThat(exitCode).as("%s: %s", List.of(command), printed).isEqualTo(expectedExitCode);
        return printed.toString();
    }
}
