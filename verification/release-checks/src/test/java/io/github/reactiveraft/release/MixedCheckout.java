package io.github.reactiveraft.release;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A copy of the working tree that gets the tests of a release in place of its own. Maven builds it like the project, so
 * those tests find the programs, the manual and the options of the JVM where they expect them.
 */
record MixedCheckout(ModuleBuild build) {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    /** Copies the working tree without its tests, and builds some modules and those that they need. */
    static MixedCheckout of(Path root, List<String> modules) throws IOException {
        // Some tests read the history.
        git(root, "clone", "--quiet", "--shared", "--no-checkout", ".", root.toString());
        for (String file : git(root, "ls-files", "--cached", "--others", "--exclude-standard")) {
            // Git also lists a file whose deletion is not staged.
            if (!file.contains("/src/test/") && Files.exists(PROJECT.resolve(file))) {
                Files.createDirectories(root.resolve(file).getParent());
                Files.copy(PROJECT.resolve(file), root.resolve(file), COPY_ATTRIBUTES);
            }
        }
        return new MixedCheckout(ModuleBuild.packaged(root, modules));
    }

    /** Adds the sources and resources of some modules' tests, except for the files that cannot take part. */
    void addTests(Release release, Collection<String> ofModules, Collection<String> except) throws IOException {
        release.extract(ofModules.stream().map(module -> module + "/src/test").toList(), build.root());
        for (String file : except) {
            Files.delete(build.root().resolve(file));
        }
    }

    /** Runs the classes, without their sweeps, in one JVM at a time. */
    List<TestResult> run(List<TestClass> classes) throws IOException {
        build.run(
                "verify",
                "-Dsurefire.includesFile=" + includesFile(classes, "Test"),
                "-Dfailsafe.includesFile=" + includesFile(classes, "IT"),
                "-Dtest.forks=1",
                "-Dmaven.test.failure.ignore",
                "-Dmaven.test.redirectTestOutputToFile");
        List<TestResult> results = new ArrayList<>();
        for (String module : build.modules()) {
            try (Stream<Path> files = Files.walk(build.root().resolve(module).resolve("target"), 2)) {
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

    private Path includesFile(List<TestClass> classes, String suffix) throws IOException {
        // With an empty file, all tests would run.
        List<String> patterns = new ArrayList<>(List.of("none/None.java"));
        classes.stream()
                .filter(test -> test.name().endsWith(suffix))
                .forEach(test -> patterns.add(test.pathInModule()));
        return Files.write(build.root().resolveSibling("included-" + suffix + ".txt"), patterns);
    }

    private static boolean isReport(Path file) {
        return file.getFileName().toString().matches("TEST-.*\\.xml");
    }
}
