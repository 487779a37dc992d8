package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.system.process.CounterJar;
import io.github.reactiveraft.system.process.QuickStart;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts {@link EvidenceApp} in processes of their own. */
final class Programs {

    private Programs() {}

    /** Starts one; what it says is added to files in the directory. */
    static ChildProcess start(Path directory, List<String> arguments) {
        return start(directory, CounterJar.PATH, arguments);
    }

    /** Starts one with the framework from a jar of the counter, perhaps of another release. */
    static ChildProcess start(Path directory, String jar, List<String> arguments) {
        // The one file with nearly all that is needed comes first, then these classes, last what only tests have.
        String classPath =
                String.join(File.pathSeparator, jar, testClasses().toString(), System.getProperty("java.class.path"));
        // The short runs of a build do without the optimizing compiler, and so do their processes.
        List<String> command =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.removeIf(option -> !option.startsWith("-XX:TieredStopAtLevel"));
        if (!command.isEmpty() && jar.equals(CounterJar.PATH)) {
            command.addAll(QuickStart.OPTIONS);
        }
        command.addAll(List.of("-cp", classPath, EvidenceApp.class.getName()));
        command.addAll(arguments);
        return ChildProcess.start(directory, ChildProcess.java("256m", command));
    }

    private static Path testClasses() {
        try {
            return Path.of(EvidenceApp.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
