package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Which blocking calls get a thread, and which are interrupted. */
@Timeout(60)
class EffectThreadLimitTest {

    private final EffectThreads threads = new EffectThreads();
    private final HeldThreads held = new HeldThreads();
    private final List<String> ran = new ArrayList<>();

    private EffectThreads.Call start(String name) {
        return threads.start(() -> ran.add(name), held);
    }

    @Test
    void higherLimitStartsOnlyAsManyWaitingCallsAsItAllows() {
        threads.limit(1);
        List.of("a", "b", "c").forEach(this::start);
        assertThat(held.begun).hasSize(1);

        threads.limit(2);

        assertThat(held.begun).hasSize(2);
        held.runAll();
        assertThat(ran).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void callsAreWithdrawnOnlyIfNoneOfThemHasAThread() {
        threads.limit(1);
        EffectThreads.Call withThread = start("a");
        EffectThreads.Call kept = start("b");
        EffectThreads.Call withdrawn = start("c");

        assertThat(threads.withdraw(List.of(withThread, kept))).isFalse();
        assertThat(threads.withdraw(List.of(withdrawn))).isTrue();

        held.runAll();
        assertThat(ran).containsExactly("a", "b");
    }

    @Test
    void callThatThrowsLeavesItsPlaceToTheNext() {
        threads.limit(1);
        threads.start(
                () -> {
                    throw new IllegalStateException("is broken");
                },
                held);
        start("next");

        assertThatThrownBy(held::runAll).hasMessage("is broken");
        held.runAll();

        assertThat(ran).containsExactly("next");
    }

    @Test
    void callThatIsDisposedOfBeforeItsThreadRunsDoesNotStart() {
        threads.limit(1);
        start("disposed").dispose();
        start("next");

        held.runAll();

        assertThat(ran).containsExactly("next");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callIsInterruptedUnlessItDisposesOfItself(boolean isByItself) {
        CompletableFuture<Runnable> step = new CompletableFuture<>();
        CompletableFuture<Boolean> hasBegun = new CompletableFuture<>();
        CompletableFuture<Boolean> isInterrupted = new CompletableFuture<>();
        EffectThreads.Call call = threads.start(
                () -> {
                    hasBegun.complete(true);
                    step.join().run();
                    isInterrupted.complete(Thread.currentThread().isInterrupted());
                },
                VirtualTimeScheduler.create());
        hasBegun.join();

        if (isByItself) {
            step.complete(call::dispose);
        } else {
            call.dispose();
            step.complete(() -> {});
        }

        assertThat(isInterrupted.join()).isEqualTo(!isByItself);
    }

    /** Its threads run only when the test says so. */
    private static final class HeldThreads implements SkippingScheduler {

        final Deque<Runnable> begun = new ArrayDeque<>();

        void runAll() {
            while (!begun.isEmpty()) {
                begun.remove().run();
            }
        }

        @Override
        public Disposable schedule(Runnable task) {
            begun.add(task);
            return Disposables.never();
        }

        @Override
        public Scheduler effectThreads() {
            return this;
        }

        @Override
        public Worker createWorker() {
            throw new AssertionError("A call needs no worker");
        }

        @Override
        public Scheduler withoutSkippedTime() {
            throw new AssertionError("A call needs no time");
        }

        @Override
        public RunningEffects runningEffects() {
            throw new AssertionError("No effect runs");
        }
    }
}
