package io.github.reactiveraft.examples.http;

import io.github.reactiveraft.api.RaftException;
import java.util.concurrent.atomic.AtomicInteger;

/** Limits the number of watchers. */
final class WatcherLimit {

    private final int limit;
    private final AtomicInteger count = new AtomicInteger();

    WatcherLimit(int limit) {
        this.limit = limit;
    }

    /** Counts a watcher until {@link #leave}; throws if there are too many. */
    WatcherLimit enter() {
        if (count.incrementAndGet() > limit) {
            count.decrementAndGet();
            throw new RaftException.Overloaded(
                    "There are " + limit + " watchers already: use another node, or try again later");
        }
        return this;
    }

    void leave() {
        count.decrementAndGet();
    }
}
