package io.github.reactiveraft.system.counter;

import io.github.reactiveraft.examples.support.Installed;
import io.github.reactiveraft.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The scripts in {@code src/test/js}, with what they need installed beside a copy of them. */
final class NodeScripts {

    private static final Path SOURCES = Path.of("src", "test", "js");
    private static final Path COPY = Path.of("target", "js");
    private static final String LOCK = "package-lock.json";

    private final Path node;

    private NodeScripts(Path node) {
        this.node = node;
    }

    /**
     * Installs once for a build; where there is no Node.js, or no registry to install from, the test ends here.
     *
     * @param directory where what the installation says is kept
     */
    static NodeScripts installed(Path directory) throws IOException {
        NodeScripts scripts = new NodeScripts(Installed.program("node", "nodejs"));
        Path npm = Installed.program("npm");
        boolean isInstalled = isInstalled();
        Files.createDirectories(COPY);
        try (Stream<Path> files = Files.list(SOURCES)) {
            for (Path file : files.toList()) {
                Files.copy(file, COPY.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        if (!isInstalled) {
            install(directory.resolve("npm"), npm);
        }
        return scripts;
    }

    /** The second file is npm's, and written last. */
    private static boolean isInstalled() throws IOException {
        return Files.exists(COPY.resolve(LOCK))
                && Files.exists(COPY.resolve("node_modules/.package-lock.json"))
                && Files.mismatch(SOURCES.resolve(LOCK), COPY.resolve(LOCK)) < 0;
    }

    private static void install(Path directory, Path npm) {
        List<String> command = List.of(
                npm.toString(),
                "ci",
                "--prefix=" + COPY,
                "--ignore-scripts",
                "--no-audit",
                "--no-fund",
                "--prefer-offline");
        try (ChildProcess installing = ChildProcess.start(directory, command)) {
            if (installing.exitCode() != 0) {
                Installed.missing("npm ci failed: " + installing.errLines());
            }
        }
    }

    /** Starts a script with its arguments. */
    ChildProcess start(Path directory, String script, List<String> arguments) {
        List<String> command =
                new ArrayList<>(List.of(node.toString(), COPY.resolve(script).toString()));
        command.addAll(arguments);
        return ChildProcess.start(directory, command);
    }
}
