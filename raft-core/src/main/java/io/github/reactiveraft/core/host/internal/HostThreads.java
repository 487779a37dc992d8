package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.internal.group.SimulatedProcess;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import reactor.core.scheduler.NonBlocking;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The pools of a host. Work in one may wait for work in another, so they are separate. Those for state machines that
 * block get their threads when they are first used.
 *
 * @param background for the storage's own work, which a write may have to wait for
 * @param records for the records of the last sync; as many as for {@code io}, so that they keep up with the syncs
 * @param starts for the application's functions that create state machines
 * @param end lets the threads end after their last task
 */
public record HostThreads(
        Scheduler loops,
        Scheduler io,
        Scheduler journal,
        Executor background,
        Executor records,
        Scheduler starts,
        Scheduler state,
        Scheduler queries,
        Scheduler files,
        Runnable end) {
    private static final int BACKGROUND_THREADS = 2;
    private static final int START_THREADS = 4;

    /** All blocking work shares {@code io}, except that a simulation may have the pools for state machines. */
    public static HostThreads lent(Scheduler loops, Scheduler io, NodeTime time, int blockingCount) {
        Supplier<Scheduler> pools = () -> time instanceof SimulatedProcess process
                ? Schedulers.fromExecutor(process.newPool(blockingCount, io::schedule))
                : io;
        return new HostThreads(loops, io, io, Runnable::run, Runnable::run, io, pools.get(), pools.get(), io, () -> {});
    }

    public static HostThreads own(NodeId self, int loopCount, int blockingCount) {
        ScheduledThreadPoolExecutor loops =
                new ScheduledThreadPoolExecutor(loopCount, threads("raft-groups-" + self, LoopThread::new));
        loops.setRemoveOnCancelPolicy(true);
        loops.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        ThreadPoolExecutor io = pool("raft-io-" + self, blockingCount);
        ThreadPoolExecutor journal = pool("raft-journal-" + self, 1);
        ThreadPoolExecutor background = pool("raft-disk-" + self, BACKGROUND_THREADS);
        ThreadPoolExecutor records = pool("raft-last-sync-" + self, blockingCount);
        ThreadPoolExecutor starts = pool("raft-start-" + self, START_THREADS);
        ThreadPoolExecutor state = pool("raft-state-" + self, blockingCount);
        ThreadPoolExecutor queries = pool("raft-query-" + self, blockingCount);
        ThreadPoolExecutor files = pool("raft-files-" + self, blockingCount);
        Stream.of(loops, io, journal, background, records, starts).forEach(ThreadPoolExecutor::prestartAllCoreThreads);
        return new HostThreads(
                Schedulers.fromExecutorService(loops),
                Schedulers.fromExecutor(io),
                Schedulers.fromExecutor(journal),
                background,
                records,
                Schedulers.fromExecutor(starts),
                Schedulers.fromExecutor(state),
                Schedulers.fromExecutor(queries),
                Schedulers.fromExecutor(files),
                () -> Stream.of(loops, io, journal, background, records, starts, state, queries, files)
                        .forEach(ThreadPoolExecutor::shutdown));
    }

    /** Runs blocking work a second from now, unless the threads have ended by then. */
    public void inASecond(Runnable work) {
        loops.schedule(() -> io.schedule(work), 1, TimeUnit.SECONDS);
    }

    /** The queue holds one task of each group at most. */
    private static ThreadPoolExecutor pool(String name, int count) {
        return new ThreadPoolExecutor(
                count, count, 0, TimeUnit.SECONDS, new LinkedTransferQueue<>(), threads(name, Thread::new));
    }

    private static ThreadFactory threads(String name, BiFunction<Runnable, String, Thread> constructor) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = constructor.apply(task, name + "-" + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    private static final class LoopThread extends Thread implements NonBlocking {
        LoopThread(Runnable task, String name) {
            super(task, name);
        }
    }
}
