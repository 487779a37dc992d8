package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jacoco.agent.rt.RT;

/** A JVM that runs code of the project, within limits of processor time and elapsed time. */
final class ChildJvm implements AutoCloseable {

    /** Most runs are over before the optimizing compiler would pay. */
    static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1";

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private final Process process;
    private Cost lastReading;

    ChildJvm(ProcessBuilder builder) throws IOException {
        lastReading = new Cost(Duration.ZERO, Duration.ofNanos(System.nanoTime()));
        process = builder.start();
    }

    /** Prepares a JVM in the directory of a module. The arguments are its options, a main class and what that takes. */
    static ProcessBuilder builder(Project project, ProjectModule module, List<Path> classPath, List<String> arguments) {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        line.add("-XX:+UseSerialGC");
        line.add("-Dlogback.configurationFile=" + project.root().resolve("config/logback-test.xml"));
        line.add("-cp");
        line.add(classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        line.addAll(arguments);
        return new ProcessBuilder(line).directory(module.directory().toFile());
    }

    /** The option that lets JaCoCo record the scope, with one further option of its agent. */
    static String coverageAgent(Scope scope, String option) {
        return "-javaagent:" + locationOf(RT.class) + "=includes=" + scope.includes() + "," + option;
    }

    /** The jar or directory from which a class was loaded. */
    static Path locationOf(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException malformed) {
            throw new IllegalStateException("The location of " + type + " is no path", malformed);
        }
    }

    Process process() {
        return process;
    }

    /** What the JVM has taken since the last call, or since the last wait. */
    Cost lap() {
        Cost before = lastReading;
        // A process that has ended shows no processor time.
        lastReading = lastReading.max(Cost.reading(process.toHandle()));
        return lastReading.minus(before);
    }

    /** Waits for the end of a run. If that takes more than the limit, the JVM is killed. */
    <T> Outcome await(Future<T> end, Cost limit, Function<T, Outcome> judge) throws InterruptedException {
        Cost cost = Cost.NONE;
        while (true) {
            try {
                Outcome outcome = judge.apply(end.get(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
                return new Outcome(outcome.kind(), outcome.detail(), cost.plus(lap()));
            } catch (ExecutionException failed) {
                throw new IllegalStateException("The output of a JVM cannot be read", failed);
            } catch (TimeoutException stillRunning) {
                cost = cost.plus(lap());
            }
            if (cost.processor().compareTo(limit.processor()) > 0) {
                close();
                String detail = "not done after " + limit.processor().toSeconds() + " s of processor time";
                return new Outcome(Outcome.Kind.OUT_OF_PROCESSOR_TIME, detail, cost);
            }
            if (cost.elapsed().compareTo(limit.elapsed()) > 0) {
                close();
                String detail = "not done after " + limit.elapsed().toSeconds() + " s";
                return new Outcome(Outcome.Kind.OUT_OF_ELAPSED_TIME, detail, cost);
            }
        }
    }

    /** Kills the JVM, and the processes that its tests have started. */
    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
