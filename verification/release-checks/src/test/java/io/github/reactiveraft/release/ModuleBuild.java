package io.github.reactiveraft.release;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The Maven build, without linters, of some modules in a copy of the project, and of the modules that they need. */
record ModuleBuild(Path root, List<String> modules) {

    private static final String CLASS_PATH_FILE = "target/released-class-path";
    private static final Duration TIMEOUT = Duration.ofHours(3);

    /** The profile no-lint would also move the classes, which some tests look for in {@code target}. */
    private static final List<String> WITHOUT_LINTERS = List.of(
            "-Ddoclint.checks=none",
            "-Derrorprone=-Xdoclint:none",
            "-Dlint=none",
            "-Dmaven.compiler.failOnWarning=false",
            "-Denforcer.skip",
            "-Dforbiddenapis.skip",
            "-Dspotless.check.skip",
            "-Drelease.phase=none");

    /** Builds the jars of a copy that has no tests. */
    static ModuleBuild packaged(Path root, List<String> modules) throws IOException {
        ModuleBuild build = new ModuleBuild(root, modules);
        build.run("package", "dependency:build-classpath", "-Dmdep.outputFile=" + CLASS_PATH_FILE);
        return build;
    }

    void run(String... goalsAndOptions) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-T1", "-pl", String.join(",", modules), "-am"));
        arguments.addAll(WITHOUT_LINTERS);
        arguments.addAll(List.of(goalsAndOptions));
        Maven.current("released-tests").run(root, List.of(), arguments, TIMEOUT);
    }

    /** What the tests of a module are compiled with. The jars of other modules' tests are empty. */
    List<Path> classPathOf(String module) throws IOException {
        Path directory = root.resolve(module);
        Stream<String> entries =
                Stream.of(Files.readString(directory.resolve(CLASS_PATH_FILE)).split(File.pathSeparator, -1));
        return Stream.concat(Stream.of(directory.resolve("target/classes")), entries.map(Path::of))
                .toList();
    }

    /** The modules whose tests those of a module may use. */
    List<String> modulesWithFixturesFor(String module) throws IOException {
        return classPathOf(module).stream()
                .filter(entry -> entry.startsWith(root) && entry.toString().endsWith("-tests.jar"))
                .map(jar -> root.relativize(jar).toString().replace('\\', '/').replaceFirst("/target/.*", ""))
                .toList();
    }
}
