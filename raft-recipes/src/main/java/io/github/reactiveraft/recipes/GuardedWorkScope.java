package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.internal.compat.RunningTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

/**
 * The guarded work that a thread is running, also after a hop to one of Reactor's schedulers (ADR 0042). It finds the
 * work that a fatal error has ended, and work that would block on its own lock. It never grants anything: a task that
 * work has started need not be part of that work.
 */
final class GuardedWorkScope {
    private static final ThreadLocal<@Nullable GuardedWorkScope> CURRENT = new ThreadLocal<>();

    private static final Set<String> BLOCKING_METHODS =
            Set.of("block", "blockOptional", "blockFirst", "blockLast", "toFuture");

    static {
        Schedulers.onScheduleHook(GuardedWorkScope.class.getName(), GuardedWorkScope::onSchedule);
    }

    private final @Nullable GuardedWorkScope parent;

    /** Null if this is a call that the parent waits for by blocking. */
    private final @Nullable Lease lease;

    /** Null when the work has ended. */
    private volatile @Nullable Consumer<Throwable> failure;

    GuardedWorkScope(@Nullable GuardedWorkScope parent, @Nullable Lease lease) {
        this.parent = parent;
        this.lease = lease;
    }

    /** The work that waits for the subscriber with this context; null if none is known to. */
    static @Nullable GuardedWorkScope ofCaller(ContextView context) {
        GuardedWorkScope known = context.getOrDefault(GuardedWorkScope.class, null);
        GuardedWorkScope current = CURRENT.get();
        if (known != null || current == null) {
            return known;
        }
        if (current.lease == null) {
            return current;
        }
        return isInBlockingCall() ? new GuardedWorkScope(current, null) : null;
    }

    /** Runs a task as a part of some work, or of none. */
    static void run(@Nullable GuardedWorkScope scope, Runnable task) {
        GuardedWorkScope before = CURRENT.get();
        CURRENT.set(scope);
        try {
            task.run();
        } finally {
            CURRENT.set(before);
        }
    }

    /** Until {@link #end}, this gets what the scheduled tasks of the work throw. */
    void begin(Consumer<Throwable> onFailure) {
        failure = onFailure;
    }

    void end() {
        failure = null;
    }

    /** The leases of all work that blocks until this has ended. */
    List<Lease> blockedLeases() {
        List<Lease> blocked = new ArrayList<>();
        boolean isBlocked = false;
        for (GuardedWorkScope scope = this; scope != null; scope = scope.parent) {
            Lease held = scope.lease;
            isBlocked |= held == null;
            if (isBlocked && held != null && held.isHeld()) {
                blocked.add(held);
            }
        }
        return blocked;
    }

    /** Those of this work, and of the work that it is a part of. */
    private List<RunningTasks> tasks() {
        return Stream.iterate(this, Objects::nonNull, scope -> scope.parent)
                .flatMap(scope -> Stream.ofNullable(scope.lease))
                .map(Lease::tasks)
                .toList();
    }

    private @Nullable Consumer<Throwable> failure() {
        return lease == null && parent != null ? parent.failure() : failure;
    }

    private static Runnable onSchedule(Runnable task) {
        GuardedWorkScope current = ifUnderWay(CURRENT.get());
        GuardedWorkScope named = ifUnderWay(RunningTasks.contextOf(task).getOrDefault(GuardedWorkScope.class, null));
        GuardedWorkScope waiting = named == null ? current : named;
        if (waiting == null) {
            return task;
        }
        Runnable carried = current == null ? task : carriedInto(task, current);
        return () -> RunningTasks.run(task, carried, waiting.tasks());
    }

    private static @Nullable GuardedWorkScope ifUnderWay(@Nullable GuardedWorkScope scope) {
        return scope == null || scope.failure() == null ? null : scope;
    }

    private static Runnable carriedInto(Runnable task, GuardedWorkScope scope) {
        return () -> {
            try {
                run(scope, task);
            } catch (Error | RuntimeException thrown) {
                Consumer<Throwable> work = scope.failure();
                if (work != null && (thrown instanceof Error || Exceptions.isFatal(thrown))) {
                    work.accept(thrown);
                }
                // The scheduler still ends the task, and reports it.
                throw thrown;
            }
        };
    }

    /** Looks only at the frames of the current work. */
    private static boolean isInBlockingCall() {
        return StackWalker.getInstance()
                .walk(frames -> frames.dropWhile(GuardedWorkScope::isOwn)
                        .takeWhile(frame -> !isOwn(frame))
                        .anyMatch(GuardedWorkScope::blocks));
    }

    private static boolean isOwn(StackWalker.StackFrame frame) {
        return frame.getClassName().equals(GuardedWorkScope.class.getName());
    }

    private static boolean blocks(StackWalker.StackFrame frame) {
        String type = frame.getClassName();
        return type.equals("reactor.core.publisher.BlockingIterable")
                || (type.startsWith("reactor.core.publisher.") && BLOCKING_METHODS.contains(frame.getMethodName()));
    }
}
