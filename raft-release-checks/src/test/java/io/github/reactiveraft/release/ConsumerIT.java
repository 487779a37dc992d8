package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.benchmarks.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A project outside the checkout has the README's dependencies and code, and gets the library from the release folder.
 */
class ConsumerIT {

    private static final String EXAMPLE = "../raft-examples/src/%s/java/io/github/reactiveraft/examples/readme/%s.java";

    @TempDir
    Path project;

    @Test
    void buildsAndPassesItsTest() throws IOException {
        Matcher dependencies = Pattern.compile("```xml\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("..", "README.md")));
        assertThat(dependencies.find()).isTrue();
        Path pom = Files.writeString(
                project.resolve("pom.xml"),
                Files.readString(Path.of("src/test/resources/consumer-pom.xml"))
                        .replace("<!-- README -->", dependencies.group(1)));
        copy("main", "Tally");
        copy("main", "TallyNode");
        copy("test", "TallyTest");
        Path repository = project.resolve("repository");

        // Its own local repository is empty. Ours is only read, so that other libraries need no download.
        List<String> command = List.of(
                "env",
                "MAVEN_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                System.getProperty("maven.home") + "/bin/mvn",
                "-B",
                "-ntp",
                "-U",
                "-f",
                pom.toString(),
                "-Dmaven.repo.local=" + repository,
                "-Dmaven.repo.local.tail=" + System.getProperty("localRepository"),
                "-Drelease.url=" + Path.of(System.getProperty("release.folder")).toUri(),
                "test");
        try (ChildProcess maven = ChildProcess.start(project, command)) {
            assertThat(maven.exitCode())
                    .as(() -> String.join("\n", maven.outLines()))
                    .isZero();
            assertThat(maven.outLines()).contains("[INFO] Tests run: 20, Failures: 0, Errors: 0, Skipped: 0");
        }
        assertThat(repository.resolve("io/github/reactiveraft/raft-core"))
                .as("fetched from the release folder")
                .isDirectoryRecursivelyContaining("glob:**.jar");
    }

    private void copy(String kind, String name) throws IOException {
        Path sources = Files.createDirectories(project.resolve("src/" + kind + "/java"));
        Files.copy(Path.of(String.format(Locale.ROOT, EXAMPLE, kind, name)), sources.resolve(name + ".java"));
    }
}
