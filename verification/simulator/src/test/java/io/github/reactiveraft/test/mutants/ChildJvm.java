package io.github.reactiveraft.test.mutants;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lets a finder loose on a mutant, in a virtual machine of its own. */
final class ChildJvm {

    /** The modules whose tests a child can run, besides those of the simulator. */
    static final List<String> TESTED_MODULES = List.of(
            "raft-api",
            "raft-core",
            "raft-tables",
            "raft-test",
            "raft-transport-rsocket",
            "raft-config",
            "raft-recipes");

    /** It is over before a better compiler would have paid. */
    private static final List<String> SHORT_LIVED = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    /**
     * A finder that crashes, or a mutant that does not link, says nothing about the rule that the mutant breaks. Some
     * tests throw such an error on purpose.
     */
    private static final Pattern CRASH = Pattern.compile("(^Exception in thread \"main\""
            + "|java\\.lang\\.(NoSuchMethod|NoSuchField|NoClassDefFound|AbstractMethod|IllegalAccess|Verify)Error)"
            + "(?!.*: As planned)");

    private ChildJvm() {}

    /** What the finder says of it; empty if it found nothing. */
    static Optional<String> run(Finder finder, List<String> command, Overlay overlay) {
        Path output = overlay.output(finder.name());
        try {
            Process child = new ProcessBuilder(commandLine(command, overlay))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                if (!child.waitFor(finder.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new IllegalStateException(
                            command + " on " + overlay.name() + " is not done after " + finder.timeout());
                }
            } finally {
                child.destroyForcibly();
            }
            return verdict(child.exitValue(), output);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for " + command, interrupted);
        }
    }

    private static List<String> commandLine(List<String> command, Overlay overlay) {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        line.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        line.addAll(SHORT_LIVED);
        line.add("-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile", ""));
        line.add("-cp");
        line.add(String.join(
                File.pathSeparator,
                overlay.classes().toString(),
                System.getProperty("java.class.path"),

                // For the tests of raft-test. As a dependency, it would fall under the rules for the libraries.
                "../processes/target/classes",
                TESTED_MODULES.stream().map(ChildJvm::testsOf).collect(Collectors.joining(File.pathSeparator))));
        line.addAll(command);
        return line;
    }

    private static String testsOf(String module) {
        Path classes = Path.of("../..", module, "target", "test-classes")
                .toAbsolutePath()
                .normalize();
        if (!Files.isDirectory(classes)) {
            throw new IllegalStateException(
                    classes + " is not there: build " + module + " with its tests first, as -am does");
        }
        return classes.toString();
    }

    private static Optional<String> verdict(int exitValue, Path output) throws IOException {
        if (exitValue == 0) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(output).stream()
                .filter(line -> !line.isBlank())
                .toList();
        String last = lines.isEmpty() ? "" : lines.get(lines.size() - 1).strip();
        if (exitValue == 1 && !last.isEmpty() && lines.stream().noneMatch(CRASH.asPredicate())) {
            return Optional.of(last);
        }
        throw new IllegalStateException("The finder itself ended with " + exitValue + ", see " + output + ": " + last);
    }
}
