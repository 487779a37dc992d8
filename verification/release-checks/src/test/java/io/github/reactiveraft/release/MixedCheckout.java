package io.github.reactiveraft.release;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A copy of the working tree that gets the tests of a release in place of its own. Maven builds it like the project, so
 * those tests find the programs, the manual and the options of the JVM where they expect them.
 */
final class MixedCheckout {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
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

    private final Path root;
    private final List<String> modules;
    private final Maven maven;

    private MixedCheckout(Path root, List<String> modules) throws IOException {
        this.root = root;
        this.modules = modules;
        this.maven = Maven.current("released-tests");
    }

    /** Copies the working tree without its tests, and builds some modules and those that they need. */
    static MixedCheckout build(Path root, List<String> modules) throws IOException {
        // Some tests read the history.
        git(root, "clone", "--quiet", "--shared", "--no-checkout", ".", root.toString());
        for (String file : git(root, "ls-files", "--cached", "--others", "--exclude-standard")) {
            // Git also lists a file whose deletion is not staged.
            if (!file.contains("/src/test/") && Files.exists(PROJECT.resolve(file))) {
                Files.createDirectories(root.resolve(file).getParent());
                Files.copy(PROJECT.resolve(file), root.resolve(file), COPY_ATTRIBUTES);
            }
        }
        MixedCheckout checkout = new MixedCheckout(root, modules);
        checkout.maven("package", "dependency:build-classpath", "-Dmdep.outputFile=" + CLASS_PATH_FILE);
        return checkout;
    }

    /** What the tests of a module are compiled with: libraries, our jars, and the jars of other modules' tests. */
    List<Path> classPathOf(String module) throws IOException {
        Path directory = root.resolve(module);
        Stream<String> entries =
                Stream.of(Files.readString(directory.resolve(CLASS_PATH_FILE)).split(File.pathSeparator, -1));
        return Stream.concat(Stream.of(directory.resolve("target/classes")), entries.map(Path::of))
                .toList();
    }

    boolean isOurs(Path entry) {
        return entry.startsWith(root);
    }

    /** The module that has built one of our entries of a class path. */
    String moduleOf(Path entry) {
        return root.relativize(entry).toString().replace('\\', '/').replaceFirst("/target/.*", "");
    }

    /** Adds the sources and resources of some modules' tests, except for the files that cannot take part. */
    void addTests(Release release, Collection<String> ofModules, Collection<String> except) throws IOException {
        release.extract(ofModules.stream().map(module -> module + "/src/test").toList(), root);
        for (String file : except) {
            Files.delete(root.resolve(file));
        }
    }

    /** Runs the classes, without their sweeps, in one JVM at a time. */
    List<TestResult> run(List<TestClass> classes) throws IOException {
        maven(
                "verify",
                "-Dsurefire.includesFile=" + includesFile(classes, "Test"),
                "-Dfailsafe.includesFile=" + includesFile(classes, "IT"),
                "-Dtest.forks=1",
                "-Dmaven.test.failure.ignore",
                "-Dmaven.test.redirectTestOutputToFile");
        List<TestResult> results = new ArrayList<>();
        for (String module : modules) {
            try (Stream<Path> files = Files.walk(root.resolve(module).resolve("target"), 2)) {
                for (Path report : files.filter(MixedCheckout::isReport).toList()) {
                    results.addAll(TestResult.in(report));
                }
            }
        }
        return results;
    }

    private static List<String> git(Path root, String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-C", PROJECT.toString(), "-c", "core.quotePath=false"));
        command.addAll(List.of(arguments));
        try (ChildProcess git = ChildProcess.start(root.resolveSibling("git-" + arguments[0]), command)) {
            assertThat(git.exitCode()).as("%s", git.errLines()).isZero();
            return git.outLines();
        }
    }

    private void maven(String... goalsAndOptions) {
        List<String> arguments = new ArrayList<>(List.of("-T1", "-pl", String.join(",", modules), "-am"));
        arguments.addAll(WITHOUT_LINTERS);
        arguments.addAll(List.of(goalsAndOptions));
        maven.run(root, List.of(), arguments, TIMEOUT);
    }

    private Path includesFile(List<TestClass> classes, String suffix) throws IOException {
        // With an empty file, all tests would run.
        List<String> patterns = new ArrayList<>(List.of("none/None.java"));
        classes.stream()
                .filter(test -> test.name().endsWith(suffix))
                .forEach(test -> patterns.add(test.pathInModule()));
        return Files.write(root.resolveSibling("included-" + suffix + ".txt"), patterns);
    }

    private static boolean isReport(Path file) {
        return file.getFileName().toString().matches("TEST-.*\\.xml");
    }
}
