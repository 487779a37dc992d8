package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.StorageException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.Disposable;

/**
 * Whatever keeps failing in the background of a node. The diagnosis names it, and a meter counts it. For any thread.
 */
public final class FailingTasks {

    private static final Logger LOG = LoggerFactory.getLogger(FailingTasks.class);

    /** Retries come within ten seconds, so a retried task that has not failed for this long is no longer reported. */
    private static final Duration FORGOTTEN_AFTER = Duration.ofSeconds(12);

    private final String node;
    private final NodeTime time;
    private final List<Supplier<Optional<Failing>>> tasks = new CopyOnWriteArrayList<>();

    /**
     * A task that fails. The description follows the name of the node in a sentence.
     *
     * @param isOfHost whether it is a task of the node's host, and not of its group
     */
    public record Failing(ProblemCode code, String description, boolean isOfHost) {}

    public FailingTasks(String node, NodeTime time) {
        this.node = node;
        this.time = time;
    }

    /** A task that counts as failing from a failure until its next success. */
    public Task task() {
        return add(new Task(Long.MAX_VALUE));
    }

    /** A task that tries again within seconds, but may be given up without a success. */
    public Task retriedTask() {
        return add(new Task(FORGOTTEN_AFTER.toNanos()));
    }

    private Task add(Task task) {
        tasks.add(task::failing);
        return task;
    }

    /** Includes a task that keeps and logs its own state, until the result is disposed. */
    public Disposable monitor(Supplier<Optional<String>> problem, boolean isOfHost) {
        return monitor(ProblemCode.TASK_FAILING, problem, isOfHost);
    }

    public Disposable monitor(ProblemCode code, Supplier<Optional<String>> problem, boolean isOfHost) {
        Supplier<Optional<Failing>> guarded = () -> {
            try {
                return Objects.requireNonNull(problem.get(), "it returned null")
                        .map(text -> new Failing(code, text, isOfHost));
            } catch (RuntimeException thrown) {
                return Optional.of(new Failing(code, "cannot tell the state of a task: " + thrown, isOfHost));
            }
        };
        tasks.add(guarded);
        return () -> tasks.remove(guarded);
    }

    public List<Failing> problems() {
        return tasks.stream().flatMap(task -> task.get().stream()).toList();
    }

    private record Failure(Failing failing, long nanos) {}

    /** Warns when it begins to fail, and says when that is over. */
    public final class Task {

        private final long lastingNanos;
        private volatile @Nullable Failure latest;

        private Task(long lastingNanos) {
            this.lastingNanos = lastingNanos;
        }

        /** Says what the node cannot do and what to do about it, as in "cannot write: free some space". */
        public void failed(String problem, @Nullable Throwable cause) {
            LOG.atLevel(problem().isEmpty() ? Level.WARN : Level.DEBUG)
                    .setCause(cause)
                    .log("node={} {}", node, problem);
            boolean lacksSpace =
                    cause instanceof StorageException storage && storage.reason() == StorageException.Reason.FULL;
            latest = new Failure(
                    new Failing(lacksSpace ? ProblemCode.NO_SPACE : ProblemCode.TASK_FAILING, problem, false),
                    time.nanos());
        }

        /** A retry is under way, and has not got as far as the failure, which therefore does not expire yet. */
        public void renew() {
            failing().ifPresent(present -> latest = new Failure(present, time.nanos()));
        }

        public void succeeded() {
            if (latest != null) {
                problem().ifPresent(former -> LOG.info("node={} no longer has this problem: it {}", node, former));
                latest = null;
            }
        }

        public Optional<String> problem() {
            return failing().map(Failing::description);
        }

        private Optional<Failing> failing() {
            Failure failure = latest;
            return failure == null || time.nanos() - failure.nanos() > lastingNanos
                    ? Optional.empty()
                    : Optional.of(failure.failing());
        }
    }
}
