package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.reactiveraft.processes.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An earlier release, built from the history of this repository against today's libraries. */
record Release(String commit, List<String> modules) {

    static final Release V0_1 = new Release(
            "ed7e20d", List.of("raft-api", "raft-core", "raft-transport-rsocket", "raft-test", "raft-examples"));

    static final Release V0_2 = new Release(
            "15523d5d",
            List.of(
                    "raft-api",
                    "raft-core",
                    "raft-transport-rsocket",
                    "raft-test",
                    "raft-examples",
                    "raft-cli",
                    "raft-micrometer",
                    "raft-recipes",
                    "raft-spring-boot-starter"));

    static final Release V0_3 = new Release(
            "ce0e2d8d",
            List.of(
                    "raft-api",
                    "raft-core",
                    "raft-transport-rsocket",
                    "raft-test",
                    "raft-examples",
                    "raft-cli",
                    "raft-commands",
                    "raft-config",
                    "raft-micrometer",
                    "raft-recipes",
                    "raft-rocksdb",
                    "raft-spring-boot-starter",
                    "raft-tables"));

    static final Release V0_4 = new Release("efe0bc39", V0_3.modules());

    static final Release V0_5 = new Release("0a21aa7e", V0_3.modules());

    static final Release V0_6 = new Release("3735d909", V0_3.modules());

    static final Release LAST = V0_6;

    /** Matches the packages that are API since release 0.3, without the prefix that all of ours have. */
    static final String API_PACKAGES = "(api(\\.(host|model|spi))?"
            + "|core(\\.(storage|backup|runtime))?|transport\\.rsocket|config|tables|rocksdb|micrometer|spring"
            + "|recipes(\\.(bucket4j|shedlock|spring))?|test(\\.(contract|history|sim|disk))?)";

    /** That of the present code. */
    static final String CLASS_PATH = System.getProperty("java.class.path");

    /** The jars of the present code. */
    static List<Path> presentJars() {
        return entries().filter(Release::isOurs).map(Path::of).toList();
    }

    /** Returns a jar with the classes and resources of the release. */
    Path build(Path directory) throws IOException {
        Path sources = directory.resolve(commit);
        extract(modules.stream().map(module -> module + "/src/main").toList(), sources);
        Path jar = compile(sources);
        // The counter does not start without the files of its web page.
        Stream.of("raft-examples", "raft-commands")
                .map(module -> sources.resolve(module + "/src/main/resources"))
                .filter(Files::isDirectory)
                .forEach(resources -> run("jar", "uf", jar.toString(), "-C", resources.toString(), "."));
        return jar;
    }

    /** Copies files and directories of the release from Git. The test is skipped if the history lacks the release. */
    void extract(List<String> paths, Path directory) {
        List<String> command = new ArrayList<>(
                List.of("sh", "-c", "git -C ../.. archive \"$@\" | tar -xf - -C \"$0\"", directory.toString(), commit));
        command.addAll(paths);
        try (ChildProcess git = ChildProcess.start(directory, command)) {
            assumeTrue(git.exitCode() == 0 || "true".equals(System.getenv("CI")), "It takes Git and the whole history");
            assertThat(git.exitCode()).as("%s", git.errLines()).isZero();
        }
    }

    /** The class path of a program that runs with this jar in place of the present code. */
    static String classPathWith(Path jar) {
        return jar + File.pathSeparator + libraries();
    }

    /** Compiles all sources in a directory for the class path, and returns the jar. */
    static Path compile(Path sources) throws IOException {
        String classes = sources.resolve("classes").toString();
        String path = libraries() + File.pathSeparator + librariesOfTheStarter();
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "--release", "17", "-encoding", "UTF-8", "-cp", path, "-d", classes));
        try (Stream<Path> files = Files.walk(sources)) {
            files.map(Path::toString)
                    .filter(file -> file.endsWith(".java") && !file.endsWith("module-info.java"))
                    .forEach(arguments::add);
        }
        run("javac", arguments.toArray(String[]::new));
        Path jar = sources.resolve("classes.jar");
        run("jar", "cf", jar.toString(), "-C", classes, ".");
        return jar;
    }

    private static String libraries() {
        return entries().filter(entry -> !isOurs(entry)).collect(Collectors.joining(File.pathSeparator));
    }

    private static String librariesOfTheStarter() throws IOException {
        String path = Files.readString(Path.of("../../raft-spring-boot-starter/target/class-path"));
        return Stream.of(path.split(File.pathSeparator, -1))
                .filter(entry -> !isOurs(entry))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static Stream<String> entries() {
        return Stream.of(CLASS_PATH.split(File.pathSeparator, -1));
    }

    private static boolean isOurs(String entry) {
        return new File(entry).getName().startsWith("raft-") && entry.endsWith(".jar");
    }

    static void run(String tool, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(out, out, arguments))
                .as("%s", output)
                .isZero();
    }
}
