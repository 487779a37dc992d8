package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.internal.schema.Definition;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which handlers of a member have been overdue. Java cannot end a thread, so one that ignores its interruption
 * stays until the process ends. For any thread.
 */
final class HandlerWatch {

    private static final Logger LOG = LoggerFactory.getLogger(HandlerWatch.class);

    /** With so many threads that never returned, a handler does not run any more, so that the others still can. */
    private static final int MAX_STUCK = 2;

    private final Definition definition;

    /** Overdue since the last batch that has got to its end. */
    private final List<Run> unlogged = new CopyOnWriteArrayList<>();

    /** Overdue, and still running. */
    private final List<Run> stuck = new CopyOnWriteArrayList<>();

    /** Why a handler was not run to its end. The message is for its caller. */
    static final class OverdueException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Whether other runs of the handler are to blame, and not this one. */
        final boolean isDisabled;

        OverdueException(String message, boolean isDisabled) {
            super(message, null, false, false);
            this.isDisabled = isDisabled;
        }
    }

    private static final class Run {
        final String name;
        final byte[] input;

        final Thread thread = Thread.currentThread();
        volatile boolean hasEnded;

        /** On the node's loop only. */
        @Nullable
        Duration watched;

        Duration idle = Duration.ZERO;

        Run(String name, byte[] input) {
            this.name = name;
            this.input = input;
        }

        boolean isLike(Run other) {
            return name.equals(other.name) && Arrays.equals(input, other.input);
        }
    }

    /** A handler that has taken at least so long. */
    record SlowRun(String name, Duration duration, long logTime) {}

    HandlerWatch(Definition definition) {
        this.definition = definition;
    }

    /** Whether a handler has been overdue, and no batch has got to its end since. Only that clears such runs. */
    boolean hasUnlogged() {
        return !unlogged.isEmpty();
    }

    Optional<String> restartReason() {
        return stuck.stream().filter(run -> isDisabled(run.name)).findFirst().map(run -> disabled(run.name));
    }

    private boolean isDisabled(String name) {
        return stuck.stream()
                        .filter(run -> !run.hasEnded && run.name.equals(name))
                        .count()
                >= MAX_STUCK;
    }

    private static String disabled(String name) {
        return "The " + name + " is not run any more by this member, because " + MAX_STUCK
                + " earlier runs have never returned: fix its handler, and restart the member";
    }

    /** The handlers of one batch, which run one after the other. */
    final class OfBatch {

        private volatile @Nullable Run running;
        private volatile boolean hasRun;
        private volatile boolean isClosed;
        private volatile boolean isAbandoned;

        /**
         * Runs code of the user, unless the same was overdue before.
         *
         * @param input tells this run from others of the handler
         * @param endBatch called if it fails for an earlier run, so that this failure is not lost with the next one
         */
        <T> T run(String name, byte[] input, Runnable endBatch, Supplier<T> code) {
            hasRun = true;
            Run run = new Run(name, input);
            if (isClosed) {
                throw overdue(name);
            }
            if (!unlogged.isEmpty() || !stuck.isEmpty()) {
                requireHope(run, endBatch);
            }
            running = run;
            try {
                return code.get();
            } finally {
                running = null;
                run.hasEnded = true;
                // The next handler must not inherit an interruption.
                Thread.interrupted();
            }
        }

        private void requireHope(Run run, Runnable endBatch) {
            stuck.removeIf(other -> other.hasEnded);
            if (unlogged.stream().anyMatch(run::isLike)) {
                endBatch.run();
                throw overdue(run.name);
            }
            if (stuck.stream().anyMatch(run::isLike)) {
                throw new OverdueException(
                        "The " + run.name
                                + " was not run, because an overdue run with the same input has never returned",
                        false);
            }
            if (isDisabled(run.name)) {
                throw new OverdueException(disabled(run.name), true);
            }
        }

        private OverdueException overdue(String name) {
            String idle = definition.idleTimeout().equals(definition.handlerTimeout())
                    ? ""
                    : ", or has touched no row for " + definition.idleTimeout().toMillis() + " ms";
            return new OverdueException(
                    "The " + name + " has not ended within its handlerTimeout of "
                            + definition.handlerTimeout().toMillis() + " ms" + idle + ", and has changed nothing",
                    false);
        }

        /** It adds up steps, and reads no clock, so a pause of the whole process does not count. */
        boolean isOverdueAfter(Duration step, boolean hasTouchedRow) {
            Run run = running;
            if (run == null) {
                return false;
            }
            run.idle = run.watched == null || hasTouchedRow ? Duration.ZERO : run.idle.plus(step);
            run.watched = run.watched == null ? Duration.ZERO : run.watched.plus(step);
            if (run.watched.compareTo(definition.handlerTimeout()) < 0
                    && run.idle.compareTo(definition.idleTimeout()) < 0) {
                return false;
            }
            isAbandoned = true;
            unlogged.add(run);
            stuck.add(run);
            Throwable place = new IllegalStateException("This is where it is");
            place.setStackTrace(run.thread.getStackTrace());
            LOG.warn(
                    "service={} the {} is overdue, and its thread is abandoned", definition.logName(), run.name, place);
            return true;
        }

        void close() {
            if (hasRun && !isAbandoned && !unlogged.isEmpty()) {
                unlogged.clear();
            }
            isClosed = true;
        }

        /** The present run, if it has been seen twice; on the node's loop. */
        Optional<SlowRun> slowRun(long logTime) {
            Run run = running;
            Duration watched = run == null ? null : run.watched;
            return run == null || watched == null || watched.isZero()
                    ? Optional.empty()
                    : Optional.of(new SlowRun(run.name, watched, logTime));
        }

        boolean isClosed() {
            return isClosed;
        }
    }
}
