package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.reactiveraft.benchmarks.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that were written against the last release compile and run with this one. */
class ReleasedApiIT {

    private static final String RELEASE = "ed7e20d";
    private static final List<String> MODULES =
            List.of("raft-api", "raft-core", "raft-transport-rsocket", "raft-test", "raft-examples");
    private static final Path KNOWN = Path.of("..", "config", "api-changes.txt");
    private static final List<String> CLASS_PATH =
            List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));

    @TempDir
    Path directory;

    @Test
    void apiHasNoChangesButTheKnownOnes() throws IOException {
        List<Path> now =
                CLASS_PATH.stream().filter(ReleasedApiIT::isOurs).map(Path::of).toList();

        assertThat(ApiChanges.between(List.of(compile(releasedSources())), now))
                .as("Add, never remove or change; see " + KNOWN)
                // Released as "not an API".
                .filteredOn(change -> !change.startsWith("core.protocol."))
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(KNOWN).stream()
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .toList());
    }

    @Test
    void eachKindOfBreakIsFound() throws IOException {
        Path before = sample("before", "void gone(); enum E {X} record R(int x) implements S {} sealed interface S {}");
        Path after = sample("after", """
                void added(); default void harmless() {} enum E {X, Y} sealed interface S {} record T() implements S {}
                record R(int x, int y) implements S { public R(int x) { this(x, 0); } }
                """);

        assertThat(ApiChanges.between(List.of(before), List.of(after)))
                .containsExactly(
                        "A#added METHOD_ADDED_TO_INTERFACE",
                        "A#gone METHOD_REMOVED",
                        "A$E has the new constant Y",
                        "A$R has the new component y",
                        "A$S has the new subtype T");
    }

    private Path sample(String name, String members) throws IOException {
        Path sources = Files.createDirectory(directory.resolve(name));
        Files.writeString(sources.resolve("A.java"), "public interface A {" + members + "}");
        return compile(sources);
    }

    private static boolean isOurs(String entry) {
        return new File(entry).getName().startsWith("raft-") && entry.endsWith(".jar");
    }

    private Path releasedSources() {
        Path sources = directory.resolve("released");
        List<String> command = new ArrayList<>(
                List.of("sh", "-c", "git -C .. archive \"$@\" | tar -xf - -C \"$0\"", sources.toString(), RELEASE));
        MODULES.forEach(module -> command.add(module + "/src/main/java"));
        try (ChildProcess git = ChildProcess.start(sources, command)) {
            assumeTrue(git.exitCode() == 0 || "true".equals(System.getenv("CI")), "It takes Git and the whole history");
            assertThat(git.exitCode()).as("%s", git.errLines()).isZero();
        }
        return sources;
    }

    private static Path compile(Path sources) throws IOException {
        String classes = sources.resolve("classes").toString();
        String libraries = String.join(
                File.pathSeparator,
                CLASS_PATH.stream().filter(entry -> !isOurs(entry)).toList());
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "--release", "17", "-encoding", "UTF-8", "-cp", libraries, "-d", classes));
        try (Stream<Path> files = Files.walk(sources)) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        run("javac", arguments.toArray(String[]::new));
        Path jar = sources.resolve("classes.jar");
        run("jar", "cf", jar.toString(), "-C", classes, ".");
        return jar;
    }

    private static void run(String tool, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(out, out, arguments))
                .as("%s", output)
                .isZero();
    }
}
