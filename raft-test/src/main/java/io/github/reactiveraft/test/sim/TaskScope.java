package io.github.reactiveraft.test.sim;

import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;

/**
 * What tasks belong to: a process, a scheduler of it, a worker of a scheduler. When it is over, none of its tasks runs
 * any more.
 */
final class TaskScope implements Disposable {

    private final @Nullable TaskScope parent;
    private final String name;
    private boolean isOver;

    /** A part of another one, or everything. */
    TaskScope(@Nullable TaskScope parent) {
        this(parent, parent == null ? "the test" : parent.name);
    }

    TaskScope(@Nullable TaskScope parent, String name) {
        this.parent = parent;
        this.name = name;
    }

    /** The process that all this belongs to, for people. */
    String name() {
        return name;
    }

    @Override
    public void dispose() {
        isOver = true;
    }

    @Override
    public boolean isDisposed() {
        return isOver || (parent != null && parent.isDisposed());
    }
}
