package io.github.reactiveraft.reach;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.reach.worker.Cost;
import io.github.reactiveraft.reach.worker.TestWorker;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.platform.launcher.Launcher;

/** Keeps one {@link TestWorker} for each module, of which one works at a time. For one thread. */
final class WorkerPool implements AutoCloseable {

    /** A JVM that takes more processor time between two requests has threads that a test has left running. */
    private static final Duration IDLE_ALLOWANCE = Duration.ofSeconds(2);

    private final Project project;
    private final Results results;
    private final String name;
    private final List<String> options;
    private final Map<ProjectModule, Worker> workers = new HashMap<>();

    /** The name tells the files of this pool from those of others that run at the same time. */
    WorkerPool(Project project, Results results, String name, List<String> options) {
        this.project = project;
        this.results = results;
        this.name = name;
        this.options = options;
    }

    /** Returns the module's worker, which is a new one if the last has ended. */
    Worker workerOf(ProjectModule module) throws IOException {
        for (ProjectModule running : List.copyOf(workers.keySet())) {
            if (!Objects.requireNonNull(workers.get(running)).isUsable()) {
                discard(running);
            }
        }
        Worker worker = workers.get(module);
        if (worker == null) {
            worker = start(module);
            workers.put(module, worker);
        }
        return worker;
    }

    void discard(ProjectModule module) {
        Worker worker = workers.remove(module);
        if (worker != null) {
            worker.jvm.close();
        }
    }

    Path workFile(String suffix) throws IOException {
        return results.workFile(name + suffix);
    }

    @Override
    public void close() {
        List.copyOf(workers.keySet()).forEach(this::discard);
    }

    private Worker start(ProjectModule module) throws IOException {
        List<Path> classPath = new ArrayList<>(module.classPath());
        classPath.add(ChildJvm.locationOf(TestWorker.class));
        classPath.add(ChildJvm.locationOf(Launcher.class));
        List<String> arguments = new ArrayList<>(options);
        // As under Surefire.
        arguments.add("-ea");
        arguments.add(TestWorker.class.getName());
        Path log = Files.writeString(workFile("-" + module.name() + ".log"), "");
        ProcessBuilder builder = ChildJvm.builder(project, module, classPath, arguments)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        return new Worker(new ChildJvm(builder), log);
    }

    /** The connection to one JVM. */
    static final class Worker {

        private final ChildJvm jvm;
        private final Path log;
        private final BufferedReader output;
        private Duration idleTime = Duration.ZERO;

        private Worker(ChildJvm jvm, Path log) {
            this.jvm = jvm;
            this.log = log;
            this.output = jvm.process().inputReader(UTF_8);
        }

        Outcome ask(Cost limit, String... request) throws IOException, InterruptedException {
            idleTime = Duration.ZERO;
            OutputStream input = jvm.process().getOutputStream();
            input.write((String.join("\t", request) + "\n").getBytes(UTF_8));
            input.flush();
            return jvm.await(
                    CompletableFuture.supplyAsync(this::readAnswer, task -> new Thread(task, "answer").start()),
                    limit,
                    this::judge);
        }

        private boolean isUsable() {
            idleTime = idleTime.plus(jvm.lap().processor());
            return jvm.process().isAlive() && idleTime.compareTo(IDLE_ALLOWANCE) < 0;
        }

        private Optional<String> readAnswer() {
            try {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    int start = line.indexOf(TestWorker.ANSWER);
                    if (start >= 0) {
                        return Optional.of(line.substring(start + TestWorker.ANSWER.length()));
                    }
                    Files.writeString(log, line + "\n", StandardOpenOption.APPEND);
                }
                return Optional.empty();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }

        private Outcome judge(Optional<String> answer) {
            if (answer.isEmpty()) {
                jvm.close();
                return new Outcome(Outcome.Kind.CRASHED, "the JVM has ended; see " + log, Cost.NONE);
            }
            return new Outcome(
                    answer.get().isEmpty() ? Outcome.Kind.PASSED : Outcome.Kind.FAILED, answer.get(), Cost.NONE);
        }
    }
}
