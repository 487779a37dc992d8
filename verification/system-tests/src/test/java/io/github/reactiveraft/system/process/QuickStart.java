package io.github.reactiveraft.system.process;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.CleanupHook;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Options of {@code java} for processes that live for seconds. They would spend most of those on loading classes, and
 * on compiling what they hardly run.
 */
public final class QuickStart {

    private static final String NO_OPTIMIZING = "-XX:TieredStopAtLevel=1";
    private static final String ONE_COLLECTOR = "-XX:+UseSerialGC";

    /** For a class path that begins with {@link CounterJar#PATH}. The first use runs the demo, to list its classes. */
    public static final List<String> OPTIONS =
            List.of(NO_OPTIMIZING, ONE_COLLECTOR, "-XX:SharedArchiveFile=" + archive());

    private QuickStart() {}

    private static Path archive() {
        Path directory;
        try {
            directory = Files.createTempDirectory("counter-classes-");
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
        CleanupHook.add(directory);
        Path archive = directory.resolve("counter.jsa");
        List<String> demo = List.of(
                NO_OPTIMIZING,
                ONE_COLLECTOR,
                "-XX:ArchiveClassesAtExit=" + archive,
                "-jar",
                CounterJar.PATH,
                "demo",
                "--port=0",
                "--data=" + directory.resolve("data"));
        try (ChildProcess process = ChildProcess.start(directory, ChildProcess.java("256m", demo))) {
            process.awaitLine("Counting at");
            process.terminate();
            process.exitCode();
            if (!Files.exists(archive)) {
                throw new IllegalStateException("The demo wrote no archive of its classes: " + process.errLines());
            }
        }
        return archive;
    }
}
