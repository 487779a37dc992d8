package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.internal.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.Disposables;

/**
 * A group's loop, with a clock that can be paused. No timer becomes due meanwhile, and none stays in the host's queue
 * for longer than its delay. Paused and resumed on the loop; read on any thread.
 */
final class PausableClock extends TimedScheduler {
    private final SerialScheduler loop;
    private final List<Alarm> parked = new ArrayList<>();
    private volatile State state = new State(false, 0);

    /** @param nanos the time if it is paused; else how far it is behind the loop's */
    private record State(boolean isPaused, long nanos) {}

    PausableClock(SerialScheduler loop) {
        this.loop = loop;
    }

    boolean isPaused() {
        return state.isPaused();
    }

    void pause() {
        state = new State(true, nanos());
    }

    void resume() {
        if (isPaused()) {
            state = new State(false, loop.nanos() - nanos());
            parked.forEach(Alarm::set);
            parked.clear();
        }
    }

    @Override
    public long valueOf(Limit limit) {
        return loop.valueOf(limit);
    }

    @Override
    public long nanos() {
        State now = state;
        return now.isPaused() ? now.nanos() : loop.nanos() - now.nanos();
    }

    @Override
    public long logNanos() {
        return loop.logNanos();
    }

    @Override
    public long wallMillis() {
        return loop.wallMillis();
    }

    @Override
    public Disposable schedule(Runnable task) {
        return loop.schedule(task);
    }

    @Override
    public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
        if (delay <= 0) {
            return loop.schedule(task);
        }
        Alarm alarm = new Alarm(task, nanos() + unit.toNanos(delay));
        alarm.set();
        return alarm.timer;
    }

    private final class Alarm {
        private final Runnable task;
        private final long dueAt;
        private final Disposable.Swap timer = Disposables.swap();

        Alarm(Runnable task, long dueAt) {
            this.task = task;
            this.dueAt = dueAt;
        }

        void set() {
            State before = state;
            timer.replace(loop.schedule(() -> ring(before), dueAt - nanos(), TimeUnit.NANOSECONDS));
        }

        private void ring(State before) {
            if (timer.isDisposed()) {
                return;
            }
            // An overdue timer still runs, or the group would look blocked for as long as it is idle.
            if (isPaused() && dueAt - nanos() > 0) {
                parked.add(this);
            } else if (state.equals(before)) {
                task.run();
            } else {
                set();
            }
        }
    }
}
