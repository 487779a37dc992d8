package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import io.github.reactiveraft.reach.worker.TestWorker;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Swaps mutants in and out of JVMs that stay. A mutant changes only the body of a method, so the JVM keeps the compiled
 * code of everything else. For one thread.
 */
final class SwappingRunner implements TestRunner, AutoCloseable {

    private static final Cost SWAP_LIMIT = new Cost(Duration.ofMinutes(1), Duration.ofMinutes(5));

    private final Results results;
    private final WorkerPool pool;
    private final Map<ProjectModule, Installed> installed = new HashMap<>();
    private Cost spent = Cost.NONE;

    SwappingRunner(Project project, Results results, String name) throws IOException {
        this.results = results;
        Path agent = writeAgent(results.workFile(name + "-agent.jar"));
        this.pool = new WorkerPool(
                project, results, name, List.of("-javaagent:" + agent, "-Xms256m", "-Xmx2g", ChildJvm.SHORT_LIVED));
    }

    @Override
    public Outcome runWith(Mutant mutant, TestCase test, Cost limit) throws IOException, InterruptedException {
        return ask(prepare(test.suite().module(), mutant), limit, TestWorker.RUN, test.id());
    }

    @Override
    public Outcome runWithout(TestCase test, Cost limit) throws IOException, InterruptedException {
        return ask(prepare(test.suite().module(), null), limit, TestWorker.RUN, test.id());
    }

    @Override
    public void discard(ProjectModule module) {
        pool.discard(module);
    }

    /** What all runs so far have taken. */
    Cost spent() {
        return spent;
    }

    @Override
    public void close() {
        pool.close();
    }

    /** A JVM may crash over a class that it has replaced many times, so a new one gets a second try. */
    private WorkerPool.Worker prepare(ProjectModule module, @Nullable Mutant wanted)
            throws IOException, InterruptedException {
        try {
            return install(module, wanted);
        } catch (IOException | IllegalStateException first) {
            discard(module);
            return install(module, wanted);
        }
    }

    private WorkerPool.Worker install(ProjectModule module, @Nullable Mutant wanted)
            throws IOException, InterruptedException {
        WorkerPool.Worker worker = pool.workerOf(module);
        Installed last = installed.remove(module);
        Mutant present = last != null && last.worker.equals(worker) ? last.mutant : null;
        if (present != null && !present.equals(wanted)) {
            replace(worker, present.type(), present.type().module().classes());
        }
        if (wanted != null) {
            if (!wanted.equals(present)) {
                replace(worker, wanted.type(), results.overlayOf(wanted));
            }
            installed.put(module, new Installed(worker, wanted));
        }
        return worker;
    }

    private void replace(WorkerPool.Worker worker, MeasuredClass type, Path classes)
            throws IOException, InterruptedException {
        Path file = ProjectModule.classFile(classes, type.name());
        Outcome outcome = ask(worker, SWAP_LIMIT, TestWorker.REPLACE, type.name(), file.toString());
        if (!outcome.hasPassed()) {
            throw new IllegalStateException(file + " could not be loaded: " + outcome.detail());
        }
    }

    private Outcome ask(WorkerPool.Worker worker, Cost limit, String... request)
            throws IOException, InterruptedException {
        Outcome outcome = worker.ask(limit, request);
        spent = spent.plus(outcome.cost());
        return outcome;
    }

    /** The jar needs only its manifest, because the agent's class is on the class path. */
    private static Path writeAgent(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", TestWorker.class.getName());
        manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
        try (OutputStream file = Files.newOutputStream(jar)) {
            new JarOutputStream(file, manifest).close();
        }
        return jar;
    }

    private record Installed(WorkerPool.Worker worker, Mutant mutant) {}
}
