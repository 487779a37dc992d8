package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.examples.quickstart.CounterNodeApp;
import io.github.reactiveraft.examples.readme.TallyNode;
import io.github.reactiveraft.processes.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A project outside the checkout has the POM and the code of the manual, and gets the library from the release folder.
 * The oldest supported Maven builds it.
 */
class ConsumerIT {

    private static final String EXAMPLE = "../../raft-examples/src/%s/java/io/github/reactiveraft/examples/%s.java";

    @TempDir
    Path project;

    @Test
    void buildsAndPassesItsTest() throws IOException {
        writeProjectOfTheManual(project, System.getProperty("release.version"));
        copy("main", "readme/Tally", project);
        copy("main", "readme/TallyNode", project);
        ConsumerProject consumer = new ConsumerProject(project, Maven.oldest("plain"));

        consumer.build(20);

        assertThat(consumer.versionsOf("netty-")).hasSize(1);
        assertThat(consumer.jars())
                .map(Path::toString)
                .anyMatch(jar -> jar.matches(".*native-epoll.*linux-x86_64.jar"))
                .anyMatch(jar -> jar.matches(".*native-epoll.*linux-aarch_64.jar"));
        counterAddsWhatIsTyped(consumer);
        nodeAddsUpTo(5, consumer);
        nodeAddsUpTo(10, consumer);
        runsOnTheModulePath(consumer);
        testKitReachesTheModulesFromTheClassPath(consumer);
    }

    /** Runs a cluster of one member in the project's directory, until its input ends. */
    private void counterAddsWhatIsTyped(ConsumerProject consumer) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && echo 5 2 | \"$@\"", project.toString()));
        String classPath = consumer.path(consumer.jars());
        command.addAll(ChildProcess.java(
                "256m", List.of("-cp", classPath, CounterNodeApp.class.getName(), "n1", "n1=127.0.0.1:7010")));
        try (ChildProcess node = ChildProcess.start(project.resolve("counter"), command)) {
            assertThat(node.exitCode()).as("%s", node.errLines()).isZero();
            assertThat(node.outLines()).containsSubsequence("The value is 5", "The value is 7");
        }
    }

    /** Runs the node in the project's directory, and kills it. */
    private void nodeAddsUpTo(int total, ConsumerProject consumer) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", project.toString()));
        command.addAll(
                ChildProcess.java("256m", List.of("-cp", consumer.path(consumer.jars()), TallyNode.class.getName())));
        try (ChildProcess node = ChildProcess.start(project.resolve("total-" + total), command)) {
            assertThat(node.awaitLine("Added")).isEqualTo("Added 5. The total is " + total);
        }
    }

    /** Maven runs the tests of a module like this. */
    private void testKitReachesTheModulesFromTheClassPath(ConsumerProject consumer) throws IOException {
        String classPath = consumer.path(
                consumer.jars().stream().filter(ConsumerIT::isForTests).toList());
        try (ChildProcess test = consumer.java(
                "kit",
                "-p",
                modules(consumer),
                "--add-modules",
                "io.github.reactiveraft.core,io.github.reactiveraft.tables",
                "-cp",
                classPath,
                "src/test/resources/SimulatedTally.java")) {
            assertThat(test.exitCode()).as("%s", test.errLines()).isZero();
            assertThat(test.outLines()).contains("total 5");
        }
    }

    private static String modules(ConsumerProject consumer) throws IOException {
        return consumer.jars().stream()
                .filter(jar -> !isForTests(jar))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static boolean isForTests(Path jar) {
        return jar.getFileName().toString().matches("(junit-|raft-test-|reactor-test-|opentest4j-|apiguardian-).*");
    }

    private void runsOnTheModulePath(ConsumerProject consumer) throws IOException {
        String modules = modules(consumer);
        String classes = project.resolve("module").toString();
        String sources = "src/test/resources/module-consumer/";
        Release.run(
                "javac",
                "-p",
                modules,
                "-d",
                classes,
                sources + "module-info.java",
                sources + "tally/Main.java",
                String.format(Locale.ROOT, EXAMPLE, "main", "readme/Tally"));

        try (ChildProcess node = consumer.java(
                "node",
                "-p",
                classes + File.pathSeparator + modules,
                "-m",
                "tally/tally.Main",
                project.resolve("data").toString())) {
            assertThat(node.exitCode()).as("%s", node.errLines()).isZero();
            assertThat(node.outLines()).contains("total 5").anyMatch(line -> line.contains("Echo.text=String"));
        }
    }

    /** Writes the POM and the code of docs/develop/project.md, for this version of the library. */
    static void writeProjectOfTheManual(Path project, String version) throws IOException {
        Matcher pom = Pattern.compile("```xml\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../../docs/develop/project.md")));
        assertThat(pom.find()).isTrue();
        Matcher bom =
                Pattern.compile("(?<=raft-bom</artifactId>)\\s*<version>[^<]+").matcher(pom.group(1));
        assertThat(bom.find()).isTrue();
        if (bom.group().endsWith("-SNAPSHOT")) {
            assertThat(bom.group()).endsWith(">" + System.getProperty("release.version"));
        }
        Files.writeString(project.resolve("pom.xml"), bom.replaceFirst("<version>" + version));
        copy("main", "quickstart/CounterApp", project);
        copy("main", "quickstart/CounterNodeApp", project);
        copy("test", "quickstart/CounterTest", project);
    }

    private static void copy(String kind, String name, Path project) throws IOException {
        Path sources = Files.createDirectories(project.resolve("src/" + kind + "/java"));
        Path example = Path.of(String.format(Locale.ROOT, EXAMPLE, kind, name));
        Files.copy(example, sources.resolve(example.getFileName()));
    }
}
