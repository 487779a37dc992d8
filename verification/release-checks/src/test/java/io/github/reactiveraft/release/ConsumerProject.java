package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Maven project outside the checkout, which gets the library from the release folder. */
final class ConsumerProject {

    /** For JVMs that live for seconds: they would spend much of that on optimizing, and on growing their memory. */
    private static final List<String> QUICK =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms256m", "-XX:MetaspaceSize=128m");

    private final Path directory;
    private final Path repository;
    private final String port = "RAFT_TEST_PORT=" + FreePorts.find(1).get(0);

    /** @param name of its local repository, which keeps other libraries from one build to the next */
    ConsumerProject(Path directory, String name) throws IOException {
        this.directory = directory;
        this.repository = Path.of("target", "repositories", name).toAbsolutePath();
        Path ours = Files.createDirectories(repository.resolve("io/github/reactiveraft"));
        try (Stream<Path> files = Files.walk(ours)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Copies the application in {@code boot-consumer}. */
    static ConsumerProject ofSpringBoot(Path directory, String version) throws IOException {
        Path template = Path.of("src/test/resources/boot-consumer");
        try (Stream<Path> files = Files.walk(template)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = directory.resolve(template.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, Files.readString(file).replace("BOOT_VERSION", version));
            }
        }
        return new ConsumerProject(directory, "boot-" + version);
    }

    /** Runs the tests, which must all pass, and then further goals. */
    void build(int testCount, String... goals) {
        // Our own local repository is only read, so that most libraries need no download.
        List<String> command = new ArrayList<>(List.of(
                "env",
                port,
                "MAVEN_OPTS=" + String.join(" ", QUICK),
                System.getProperty("maven.home") + "/bin/mvn",
                "-B",
                "-ntp",
                "-U",
                "-f",
                directory.resolve("pom.xml").toString(),
                "-Dmaven.repo.local=" + repository,
                "-Dmaven.repo.local.tail=" + System.getProperty("localRepository"),
                "-Drelease.url=" + Path.of(System.getProperty("release.folder")).toUri(),
                "-Drelease.version=" + System.getProperty("release.version"),
                "-Dmdep.outputFile=target/class-path",
                "test",
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath"));
        command.addAll(List.of(goals));
        try (ChildProcess maven = ChildProcess.start(directory, command)) {
            assertThat(maven.exitCode(Duration.ofMinutes(10)))
                    .as(() -> String.join("\n", maven.outLines()))
                    .isZero();
            assertThat(maven.outLines())
                    .contains("[INFO] Tests run: " + testCount + ", Failures: 0, Errors: 0, Skipped: 0");
        }
        assertThat(repository.resolve("io/github/reactiveraft/raft-core"))
                .as("fetched from the release folder")
                .isDirectoryRecursivelyContaining("glob:**.jar");
    }

    /** The jars that Maven has chosen, with those for tests. */
    List<Path> jars() throws IOException {
        return Stream.of(
                        Files.readString(directory.resolve("target/class-path")).split(File.pathSeparator))
                .map(Path::of)
                .toList();
    }

    /** The versions of the jars whose names begin like this. */
    Set<String> versionsOf(String prefix) throws IOException {
        return jars().stream()
                .filter(jar -> jar.getFileName().toString().startsWith(prefix))
                .map(jar -> jar.getName(jar.getNameCount() - 2).toString())
                .collect(Collectors.toSet());
    }

    /** The project's classes, and these jars. */
    String path(List<Path> jars) {
        return Stream.concat(Stream.of(directory.resolve("target/classes")), jars.stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Starts a JVM, with a directory of this name for its output. */
    ChildProcess java(String name, String... arguments) {
        List<String> options = new ArrayList<>(QUICK);
        options.addAll(List.of(arguments));
        List<String> command = new ArrayList<>(List.of("env", port));
        command.addAll(ChildProcess.java("256m", options));
        return ChildProcess.start(directory.resolve(name), command);
    }
}
