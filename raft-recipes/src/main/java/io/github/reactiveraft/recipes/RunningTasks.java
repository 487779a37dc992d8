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
