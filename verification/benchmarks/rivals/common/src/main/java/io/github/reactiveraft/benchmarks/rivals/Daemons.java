package io.github.reactiveraft.benchmarks.rivals;

import java.util.concurrent.ThreadFactory;

/** Creates daemon threads. */
public final class Daemons {

    private Daemons() {}

    /** Gives each thread this name. */
    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
