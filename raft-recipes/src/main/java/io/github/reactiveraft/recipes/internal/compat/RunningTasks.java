package io.github.reactiveraft.recipes.internal.compat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The tasks of guarded work that are running on Reactor's schedulers. Programs of release 0.4 block there, and rely on
 * their lease outlasting a call that was cancelled. Other hooks and threads can hide a task, which no further special
 * case would end: {@code Recipes.blocking} is the sound way. For any thread.
 */
public final class RunningTasks {

    /** A task that hides whether it is cancelled may also be one that never ends. */
    private static final Duration LONGEST_UNSURE_WAIT = Duration.ofSeconds(30);

    private final List<Task> running = new ArrayList<>(0);

    /** Identified by its thread. */
    private record Task(Thread thread, Scannable state, Sinks.Empty<Void> end) {

        boolean is(Scannable.Attr<Boolean> attribute) {
            return Boolean.TRUE.equals(state.scan(attribute));
        }

        /** Another scheduler hook may have wrapped it, and a delay ignores a cancellation once it emits. */
        boolean mayHideCancellation() {
            return !state.isScanAvailable() || is(Scannable.Attr.TERMINATED);
        }
    }

    /**
     * The thread of another library, such as an HTTP client, can go on with work that it knows nothing of. The context
     * of an operator's subscriber still names that work.
     */
    public static ContextView contextOf(Runnable task) {
        return task instanceof Scannable operator
                        && operator.scanUnsafe(Scannable.Attr.ACTUAL) instanceof CoreSubscriber<?> subscriber
                ? Objects.requireNonNullElse(subscriber.currentContext(), Context.empty())
                : Context.empty();
    }

    /** Runs the body of a task, which counts as running for each of these leases meanwhile. */
    public static void run(Runnable task, Runnable body, List<RunningTasks> ofLeases) {
        ofLeases.forEach(tasks -> tasks.enter(task));
        try {
            body.run();
        } finally {
            ofLeases.forEach(RunningTasks::leave);
        }
    }

    private synchronized void enter(Runnable task) {
        running.add(new Task(Thread.currentThread(), Scannable.from(task), Sinks.empty()));
    }

    private void leave() {
        List<Task> own;
        synchronized (this) {
            own = running.stream()
                    .filter(task -> task.thread() == Thread.currentThread())
                    .toList();
            running.removeAll(own);
        }
        for (Task task : own) {
            if (task.end().currentSubscriberCount() > 0) {
                // The interruption was meant for the work, not for the release.
                Thread.interrupted();
            }
            task.end().emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        }
    }

    /**
     * One element for each task that has to end before the release. That leaves out the one that asks, and those that
     * the work has only started and nobody has cancelled.
     *
     * @param isAborted whether the work has failed or was cancelled
     */
    public synchronized List<Mono<Void>> unfinished(boolean isAborted, Scheduler timers) {
        List<Mono<Void>> ends = new ArrayList<>(0);
        for (Task task : running) {
            if (task.thread() == Thread.currentThread()) {
                continue;
            }
            if (task.is(Scannable.Attr.CANCELLED)) {
                ends.add(task.end().asMono());
            } else if (isAborted && task.mayHideCancellation()) {
                ends.add(task.end().asMono().take(LONGEST_UNSURE_WAIT, timers));
            }
        }
        return ends;
    }
}
