package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

class QueuedBlockingCallTest {

    private final List<Runnable> tasks = new ArrayList<>();
    private final List<String> called = new ArrayList<>();
    private final BlockingCalls calls = new BlockingCalls(() -> {}, BusyPool::new, Schedulers.immediate());

    /** Its thread has taken the task already, so it cannot be withdrawn. */
    private final class BusyPool implements Scheduler, Scheduler.Worker {

        @Override
        public Disposable schedule(Runnable task) {
            tasks.add(task);
            return Disposables.single();
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Disposable schedulePeriodically(Runnable task, long delay, long period, TimeUnit unit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Worker createWorker() {
            return this;
        }

        @Override
        public void dispose() {}
    }

    @Test
    void callThatIsCancelledJustBeforeItsThreadBeginsDoesNotRun() {
        call("cancelled").subscribe().dispose();
        call("wanted").subscribe();

        tasks.forEach(Runnable::run);

        assertThat(called).containsExactly("wanted");
    }

    private Mono<Boolean> call(String name) {
        return BlockingCalls.<Boolean>call(() -> called.add(name), "no lease").contextWrite(calls::enclose);
    }
}
