package io.github.reactiveraft.recipes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import reactor.core.Scannable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * The tasks of guarded work that are running on Reactor's schedulers. A blocking call goes on after its task was
 * cancelled, as by a timeout, so the lease has to outlast it. For any thread.
 */
final class RunningTasks {

    /** Another scheduler hook can hide whether a task is cancelled. Such a task may also be one that never ends. */
    private static final Duration LONGEST_UNSURE_WAIT = Duration.ofSeconds(30);

    private final List<Task> running = new ArrayList<>(0);

    /** Identified by its thread. */
    private record Task(Thread thread, Scannable state, Sinks.Empty<Void> end) {}

    synchronized void enter(Runnable task) {
        running.add(new Task(Thread.currentThread(), Scannable.from(task), Sinks.empty()));
    }

    void leave() {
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
    synchronized List<Mono<Void>> unfinished(boolean isAborted, Scheduler timers) {
        List<Mono<Void>> ends = new ArrayList<>(0);
        for (Task task : running) {
            boolean isKnown = task.state().isScanAvailable();
            if (task.thread() != Thread.currentThread()
                    && (isKnown ? Boolean.TRUE.equals(task.state().scan(Scannable.Attr.CANCELLED)) : isAborted)) {
                ends.add(isKnown ? task.end().asMono() : task.end().asMono().take(LONGEST_UNSURE_WAIT, timers));
            }
        }
        return ends;
    }
}
