package io.github.reactiveraft.test.remote;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.AbstractEventExecutor;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/** A Netty event loop on a simulated scheduler. All tasks that are ready run in one task of that scheduler. */
final class SimEventLoop extends AbstractEventExecutor implements EventLoop {

    /** Each task here stands for a frame, a timer or a change of a socket, which the connections limit. */
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    private Scheduler scheduler;
    private boolean isAwake;

    SimEventLoop(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Goes on with another scheduler. The timers that were set so far stay with the former one. */
    void moveTo(Scheduler other) {
        scheduler = other;
        if (isAwake) {
            scheduler.schedule(this::runTasks);
        }
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (!isAwake) {
            isAwake = true;
            scheduler.schedule(this::runTasks);
        }
    }

    private void runTasks() {
        isAwake = true;
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        isAwake = false;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        Timer timer = new Timer();
        timer.after(unit.toNanos(delay), () -> {
            task.run();
            timer.trySuccess(true);
        });
        return timer;
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long initialDelay, long delay, TimeUnit unit) {
        Timer timer = new Timer();
        timer.repeat(unit.toNanos(initialDelay), unit.toNanos(delay), task);
        return timer;
    }

    @Override
    public boolean inEventLoop(Thread thread) {
        return true;
    }

    @Override
    public EventLoopGroup parent() {
        return this;
    }

    @Override
    public EventLoop next() {
        return this;
    }

    @Override
    public ChannelFuture register(Channel channel) {
        return register(new DefaultChannelPromise(channel, this));
    }

    @Override
    public ChannelFuture register(ChannelPromise promise) {
        promise.channel().unsafe().register(this, promise);
        return promise;
    }

    @Override
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public ChannelFuture register(Channel channel, ChannelPromise promise) {
        return register(promise);
    }

    @Override
    public boolean isShuttingDown() {
        return false;
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return false;
    }

    @Override
    public Future<?> terminationFuture() {
        return newPromise();
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException("It ends with its simulation");
    }

    @Override
    @Deprecated
    public void shutdown() {
        throw new UnsupportedOperationException("It ends with its simulation");
    }

    private final class Timer extends DefaultPromise<Boolean> implements ScheduledFuture<Boolean> {
        private Disposable planned = Disposables.disposed();

        Timer() {
            super(SimEventLoop.this);
        }

        void after(long nanos, Runnable action) {
            Runnable unlessCancelled = () -> {
                if (!isCancelled()) {
                    action.run();
                }
            };
            if (nanos <= 0) {
                execute(unlessCancelled);
                return;
            }
            Runnable due = () -> {
                tasks.add(unlessCancelled);
                runTasks();
            };
            planned = scheduler.schedule(due, nanos, TimeUnit.NANOSECONDS);
        }

        void repeat(long firstNanos, long nanos, Runnable action) {
            after(firstNanos, () -> {
                action.run();
                repeat(nanos, nanos, action);
            });
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            planned.dispose();
            return super.cancel(mayInterrupt);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            throw new UnsupportedOperationException("The scheduler keeps the time");
        }

        @Override
        public int compareTo(Delayed other) {
            throw new UnsupportedOperationException("The scheduler keeps the order");
        }
    }
}
