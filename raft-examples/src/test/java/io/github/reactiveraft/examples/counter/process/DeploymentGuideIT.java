package io.github.reactiveraft.examples.counter.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.benchmarks.process.ChildProcess;
import io.github.reactiveraft.benchmarks.process.FreePorts;
import io.github.reactiveraft.examples.process.Installed;
import io.github.reactiveraft.examples.security.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/operate/deployment.md in one shell, as they stand there but for the ports. */
@Tag("process")
class DeploymentGuideIT {

    /** What the page says beside its commands. */
    private static final String CLAIMS = """
    curl -sS -X PUT 'http://127.0.0.1:8081/cluster/members?set=n1'
    raft snapshot --tls n2 --seeds 127.0.0.1:7001 || echo "no admin: $?"
    curl -fsS http://127.0.0.1:8081/metrics | grep -e ^raft_tls -e ^raft_denials
    """;

    @Test
    void newOperatorGetsASecuredClusterAndRestoresIt(@TempDir Path directory) throws IOException {
        Guide.in(directory);
        Installed.program("curl");
        String commands = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../docs/operate/deployment.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining("", "", CLAIMS));
        Iterator<Integer> free = FreePorts.find(6).iterator();
        Map<String, Integer> ports = new TreeMap<>();
        String script = "trap 'kill -9 $(jobs -p); wait' EXIT; cd \"$0\"\n"
                + Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+")
                        .matcher(commands)
                        .replaceAll(port -> ports.computeIfAbsent(port.group(), any -> free.next())
                                .toString());
        List<String> command = List.of(
                "env",
                "PROJECT=" + Path.of("..").toAbsolutePath(),
                "PATH=" + System.getProperty("java.home") + "/bin:" + System.getenv("PATH"),
                "JDK_JAVA_OPTIONS=-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                Installed.program("bash").toString(),
                "-ec",
                script,
                directory.toString());

        try (ChildProcess shell = ChildProcess.start(directory, command)) {
            shell.awaitLine("n2 leads");
            assertThat(shell.exitCode())
                    .as(() -> shell.outLines() + "\n" + shell.errLines())
                    .isZero();
            assertThat(String.join("\n", shell.outLines()))
                    .containsSubsequence(
                            "{\"value\":5,",
                            " LEADER ",
                            "first.backup",
                            "{\"value\":5}",
                            "administrators only",
                            "no admin: 4")
                    .containsPattern("raft_tls_expiry\\{.*} [1-9]")
                    .containsPattern("raft_denials_total\\{.*forbidden.*} [1-9]")
                    .containsPattern("raft_tls_plain_connections\\{.*} 0")
                    .contains("raft_tls_reload_failed{");
        }
    }
}
