package io.github.reactiveraft.benchmarks.system;

import java.util.concurrent.CompletableFuture;

/** Takes one lock at a time. Calls do not block; they complete on any thread. */
public interface LockClient {

    /** Completes when this client holds the lock. */
    CompletableFuture<Held> acquire(String name);

    /** A lock that a client holds. */
    interface Held {

        /** Completes when the cluster has taken the lock back. */
        CompletableFuture<?> release();
    }
}
