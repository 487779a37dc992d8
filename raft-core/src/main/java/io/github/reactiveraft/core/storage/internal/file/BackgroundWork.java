package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Runs file work that nobody waits for. {@link #check} and {@link #await} report its failure. */
public final class BackgroundWork {

    private final Executor executor;
    private CompletableFuture<Void> latest = CompletableFuture.completedFuture(null);

    public BackgroundWork(Disk disk) {
        this(disk.background());
    }

    public BackgroundWork(Executor executor) {
        this.executor = executor;
    }

    @FunctionalInterface
    public interface Work {
        void run() throws IOException;
    }

    /** Runs the work after all earlier work, but not if any of that failed. */
    public void run(Work work) {
        latest = latest.thenRunAsync(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                executor);
    }

    public boolean isBusy() {
        return !latest.isDone();
    }

    /** Throws the failure of earlier work, if any is known. */
    public void check() throws IOException {
        if (latest.isCompletedExceptionally()) {
            await();
        }
    }

    /** Waits for all work, and throws its failure. */
    public void await() throws IOException {
        try {
            latest.join();
        } catch (CompletionException e) {
            Throwable failure = e.getCause();
            if (failure instanceof IOException io) {
                throw io;
            }
            if (failure instanceof Error error) {
                throw error;
            }
            throw failure instanceof RuntimeException unexpected ? unexpected : e;
        }
    }
}
