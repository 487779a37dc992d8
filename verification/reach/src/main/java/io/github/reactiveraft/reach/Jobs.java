package io.github.reactiveraft.reach;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Shares a list of items among some threads. */
final class Jobs {

    private Jobs() {}

    /** Takes items from the queue until it is empty. */
    interface Job<T> {
        void run(int number, Queue<T> items) throws IOException, InterruptedException;
    }

    /** Runs the jobs to their end. After a failure, the others finish their present item, and the failure is thrown. */
    static <T> void run(int jobCount, List<T> items, Job<T> job) throws InterruptedException {
        Queue<T> queue = new ConcurrentLinkedQueue<>(items);
        List<Callable<Integer>> jobs = IntStream.rangeClosed(1, jobCount)
                .<Callable<Integer>>mapToObj(number -> () -> {
                    try {
                        job.run(number, queue);
                        return number;
                    } finally {
                        queue.clear();
                    }
                })
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(jobCount);
        try {
            for (Future<Integer> ended : threads.invokeAll(jobs)) {
                ended.get();
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException(String.valueOf(failed.getCause()), failed.getCause());
        } finally {
            threads.shutdown();
        }
    }
}
