package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bootstraps a cluster as docs/operate/checklist.md does, in one shell. Only the ports differ. */
@Tag("process")
class DeploymentGuideIT {

    private static final String PATH = System.getenv().getOrDefault("PATH", "");
    private static final String METRICS = "curl -fsS http://127.0.0.1:8081/metrics | grep ^raft_\n";

    @Test
    void newOperatorGetsASecuredClusterAndRestoresIt(@TempDir Path directory) throws IOException {
        // In continuous integration, a missing program fails the test.
        assumeTrue(
                "true".equals(System.getenv("CI"))
                        || Stream.of("bash", "curl", "openssl").allMatch(DeploymentGuideIT::isInstalled),
                "Bash, curl or OpenSSL is not installed");
        String commands = Manual.commands("security.md", "Make certificates")
                + Manual.commands("checklist.md", "Bootstrap a first cluster")
                + METRICS;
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
                "PATH=" + System.getProperty("java.home") + "/bin:" + PATH,
                "JDK_JAVA_OPTIONS=-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                "bash",
                "-ec",
                script,
                directory.toString());

        try (ChildProcess shell = ChildProcess.start(directory, command)) {
            assertThat(shell.exitCode(Duration.ofMinutes(3)))
                    .as(() -> shell.outLines() + "\n" + shell.errLines())
                    .isZero();
            assertThat(String.join("\n", shell.outLines()))
                    .containsSubsequence("colour has version", " LEADER ", "first.backup", "\ngreen\n")
                    .containsPattern("raft_tls_expiry\\{.*} [1-9]")
                    .containsPattern("raft_tls_plain_connections\\{.*} 0")
                    .contains("raft_denials_total{", "raft_tls_reload_failed{");
        }
    }

    private static boolean isInstalled(String program) {
        return Pattern.compile(File.pathSeparator, Pattern.LITERAL)
                .splitAsStream(PATH)
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}
