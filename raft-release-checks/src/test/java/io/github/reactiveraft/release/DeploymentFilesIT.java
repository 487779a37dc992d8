package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.reactiveraft.benchmarks.process.ChildProcess;
import io.github.reactiveraft.examples.counter.cli.CounterApp;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;

/** Checks the files in deploy as far as that goes without a container engine. */
class DeploymentFilesIT {

    private static final Path DEPLOY = Path.of("..", "deploy");

    @TempDir
    Path directory;

    private static String read(String file) throws IOException {
        return Files.readString(DEPLOY.resolve(file));
    }

    /** Refuses unknown and missing fields, and wrong types. Returns the StatefulSet. */
    private static V1StatefulSet validated(String manifests) throws IOException {

        List<V1StatefulSet> sets = new ArrayList<>();
        for (Object manifest : new Yaml().loadAll(manifests)) {
            String json = JSON.serialize(manifest);
            Map<?, ?> fields = (Map<?, ?>) manifest;
            switch (fields.get("apiVersion") + " " + fields.get("kind")) {
                case "v1 Service" -> V1Service.fromJson(json);
                case "policy/v1 PodDisruptionBudget" -> V1PodDisruptionBudget.fromJson(json);
                case "apps/v1 StatefulSet" -> sets.add(V1StatefulSet.fromJson(json));
                default -> throw new IllegalArgumentException("No schema for " + json);
            }
        }
        return sets.get(0);
    }

    private List<String> run(String... command) throws IOException {
        try (ChildProcess process = ChildProcess.start(Files.createTempDirectory(directory, "run"), List.of(command))) {
            assertThat(process.exitCode()).as("%s", process.errLines()).isZero();
            assertThat(process.errLines()).isEmpty();
            return process.outLines();
        }
    }

    /** The options of the counter's node command, from a script that prints the arguments of java. */
    private List<String> options(String script) throws IOException {
        List<String> words = run("sh", "-c", script);
        String[] arguments = words.stream()
                .skip(words.indexOf("/opt/counter/counter.jar") + 1L)
                .toArray(String[]::new);
        return new CommandLine(CounterApp.class)
                .parseArgs(arguments).subcommand().matchedOptions().stream()
                        .map(option -> option.longestName())
                        .toList();
    }

    @Test
    void manifestsFitTheSchemaAndOnlyLaterPodsJoin() throws IOException {
        String manifests = read("kubernetes/counter.yaml");
        String script = validated(manifests)
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getCommand()
                .get(2)
                .replace("exec java", "printf '%s\\n'");

        assertThat(options("POD=counter-2; " + script))
                .contains("--strict-bootstrap", "--refill-empty-disks", "--tls")
                .doesNotContain("--join");
        assertThat(options("POD=counter-3; " + script)).contains("--join");
        assertThatThrownBy(() -> validated(manifests.replace("failureThreshold", "failures")))
                .hasMessageContaining("`failures`");
        assertThatThrownBy(() -> validated(manifests.replace("maxSkew: 1", ""))).hasMessageContaining("`maxSkew`");
    }

    @Test
    void unitIsValid() throws IOException {
        String unit = read("systemd/counter.service").replace("\\\n", " ");
        String start = unit.replaceAll("(?s).*ExecStart=([^\n]*).*", "$1");
        assertThat(options("NODE=n1 LISTEN=127.0.0.1:7001 PEERS=n1=127.0.0.1:7001; printf '%s\\n' " + start))
                .contains("--strict-bootstrap", "--refill-empty-disks", "--tls");

        assumeTrue(Files.exists(Path.of("/usr/bin/systemd-analyze")) || "true".equals(System.getenv("CI")));
        run(
                "systemd-analyze",
                "verify",
                "--recursive-errors=no",
                DEPLOY.resolve("systemd/counter.service").toString());
    }

    @Test
    void imageTakesWhatTheBuildMakes() throws IOException {
        assertThat(Pattern.compile("\\S+/target/\\S+")
                        .matcher(read("Containerfile"))
                        .results())
                .hasSize(2)
                .allSatisfy(jar -> assertThat(Path.of("..", jar.group())).isRegularFile());
    }
}
