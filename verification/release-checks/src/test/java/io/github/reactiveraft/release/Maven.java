package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Maven in another process, with a local repository that has none of our modules at first. */
final class Maven {

    /** For JVMs that live for seconds: they would spend much of that on optimizing, and on growing their memory. */
    static final List<String> JVM_OPTIONS =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms256m", "-XX:MetaspaceSize=128m");

    private final String home;
    private final Path ours;
    private final Path repository;
    private final Path release;

    private Maven(String home, String name, Path release) throws IOException {
        this.home = home;
        this.release = release;
        this.repository = Path.of("target", "repositories", name).toAbsolutePath();
        this.ours = Files.createDirectories(repository.resolve("io/github/reactiveraft"));
        try (Stream<Path> files = Files.walk(ours)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /**
     * The version that runs this build.
     *
     * @param name of its local repository, which keeps other libraries from one build to the next
     */
    static Maven current(String name) throws IOException {
        return new Maven(System.getProperty("maven.home"), name, Path.of(System.getProperty("release.folder")));
    }

    /** The oldest version that is supported. */
    static Maven oldest(String name) throws IOException {
        return oldest(name, Path.of(System.getProperty("release.folder")));
    }

    /** Likewise, with our modules from this repository. */
    static Maven oldest(String name, Path release) throws IOException {
        return new Maven(System.getProperty("oldest.maven.home"), name, release);
    }

    /** Where its local repository has one of our modules. */
    Path directoryOf(String module) {
        return ours.resolve(module);
    }

    /**
     * Builds a project, which must succeed, and returns the output.
     *
     * @param variables of the environment, as {@code NAME=VALUE}
     */
    List<String> run(Path project, List<String> variables, List<String> arguments) {
        return run(project, variables, arguments, Duration.ofMinutes(10));
    }

    /** Likewise, for a build that may take longer. */
    List<String> run(Path project, List<String> variables, List<String> arguments, Duration timeout) {
        Path fetched = Path.of(System.getProperty("localRepository"));
        List<String> command = new ArrayList<>(List.of("env", "MAVEN_OPTS=" + String.join(" ", JVM_OPTIONS)));
        command.addAll(variables);
        command.addAll(List.of(
                "sh",
                home + "/bin/mvn",
                "-B",
                "-ntp",
                "-U",
                "-f",
                project.resolve("pom.xml").toString(),
                "-gs",
                Path.of("src/test/resources/settings.xml").toAbsolutePath().toString(),
                "-Dmaven.repo.local=" + repository,
                "-Dfetched.url=" + fetched.toUri(),
                "-Drelease.url=" + release.toUri()));
        command.addAll(arguments);
        try (ChildProcess maven = ChildProcess.start(project, command)) {
            assertThat(maven.exitCode(timeout))
                    .as(() -> String.join("\n", maven.outLines()) + maven.errLines())
                    .isZero();
            return maven.outLines();
        }
    }
}
