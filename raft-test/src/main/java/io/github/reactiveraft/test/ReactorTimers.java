package io.github.reactiveraft.test;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Queue;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Tells when the next task of {@code withVirtualTime} is due, which its scheduler keeps to itself. */
final class ReactorTimers {

    private final VirtualTimeScheduler scheduler;
    private final Queue<?> tasks;
    private final Field dueAt;

    ReactorTimers(VirtualTimeScheduler scheduler) throws ReflectiveOperationException {
        Class<?> type = VirtualTimeScheduler.class;
        this.scheduler = scheduler;
        this.tasks = (Queue<?>) field(type, "queue").get(scheduler);
        this.dueAt = field(Class.forName(type.getName() + "$TimedRunnable", false, type.getClassLoader()), "time");
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        if (!field.trySetAccessible()) {
            throw new NoSuchFieldException(name);
        }
        return field;
    }

    /** The time until the next task, but at most this limit. */
    Duration untilNext(Duration limit) {
        Object next = tasks.peek();
        if (next == null) {
            return limit;
        }
        try {
            Duration until = Duration.ofNanos(dueAt.getLong(next)).minusNanos(scheduler.now(NANOSECONDS));
            return until.compareTo(limit) < 0 ? until : limit;
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
