package io.github.reactiveraft.benchmarks.zookeeper;

import io.github.reactiveraft.benchmarks.rivals.Daemons;
import io.github.reactiveraft.benchmarks.system.LockClient;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;

/** One session of Curator. Its mutex blocks and belongs to a thread, so each client has one. */
final class CuratorClient implements LockClient {

    private final Executor thread = Executors.newSingleThreadExecutor(Daemons.named("holder"));
    private final CuratorFramework curator;

    CuratorClient(List<String> addresses) {
        curator = CuratorFrameworkFactory.newClient(String.join(",", addresses), new ExponentialBackoffRetry(1000, 3));
        curator.start();
    }

    @Override
    public CompletableFuture<Held> acquire(String name) {
        return onThread(() -> {
            InterProcessMutex mutex = new InterProcessMutex(curator, "/locks/" + name);
            mutex.acquire();
            return () -> onThread(() -> {
                mutex.release();
                return mutex;
            });
        });
    }

    private <T> CompletableFuture<T> onThread(Callable<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        thread.execute(() -> {
            try {
                result.complete(call.call());
            } catch (Exception failure) {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }
}
