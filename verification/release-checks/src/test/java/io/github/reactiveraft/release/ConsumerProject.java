package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Maven project outside the checkout, which gets the library from the release folder. */
final class ConsumerProject {

    private final Path directory;
    private final Maven maven;
    private final String port = "RAFT_TEST_PORT=" + FreePorts.find(1).get(0);

    ConsumerProject(Path directory, Maven maven) {
        this.directory = directory;
        this.maven = maven;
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
        return new ConsumerProject(directory, Maven.current("boot-" + version));
    }

    /** Runs the tests, which must all pass, and then further goals. */
    void build(int testCount, String... goals) {
        assertThat(runMaven(goals)).contains("[INFO] Tests run: " + testCount + ", Failures: 0, Errors: 0, Skipped: 0");
    }

    /** Only compiles the tests, and then runs a further goal. */
    void buildWithoutTests(String goal) {
        runMaven("-DskipTests", goal);
    }

    private List<String> runMaven(String... goals) {
        List<String> arguments = new ArrayList<>(List.of(
                "-DargLine=" + String.join(" ", Maven.JVM_OPTIONS),
                "-Drelease.version=" + System.getProperty("release.version"),
                "-Dmdep.outputFile=target/class-path",
                "test",
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath"));
        arguments.addAll(List.of(goals));
        List<String> output = maven.run(directory, List.of(port), arguments);
        assertThat(maven.directoryOf("raft-core"))
                .as("fetched from the release folder")
                .isDirectoryRecursivelyContaining("glob:**.jar");
        return output;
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
        List<String> options = new ArrayList<>(Maven.JVM_OPTIONS);
        options.addAll(List.of(arguments));
        List<String> command = new ArrayList<>(List.of("env", port));
        command.addAll(ChildProcess.java("256m", options));
        return ChildProcess.start(directory.resolve(name), command);
    }
}
