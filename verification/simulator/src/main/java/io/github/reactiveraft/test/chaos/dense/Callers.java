package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/** What the callers of all workloads have in common: their timers, their randomness, and their impatience. */
final class Callers {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Simulation simulation;
    private final RandomGenerator random;
    private boolean hasLoad;

    Callers(Simulation simulation) {
        this.simulation = simulation;
        this.random = simulation.random("callers");
    }

    Simulation simulation() {
        return simulation;
    }

    Scheduler timers() {
        return simulation.scheduler();
    }

    RandomGenerator random() {
        return random;
    }

    void load(boolean isOn) {
        hasLoad = isOn;
    }

    boolean hasLoad() {
        return hasLoad;
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    /**
     * Under load, some callers give up early and subscribe again, a few times. The result is empty if they give up for
     * good. The probes before and after the load wait for their answers.
     */
    <T> Mono<T> impatiently(Mono<T> call) {
        if (!hasLoad || !oneIn(8)) {
            return call;
        }
        return call.timeout(Duration.ofMillis(DensePlan.any(random, 1, 20, 200, 2_000)), timers())
                .retryWhen(Retry.max(random.nextInt(4))
                        .filter(failure -> failure instanceof TimeoutException || isDefinite(failure))
                        .onRetryExhaustedThrow((spec, signal) -> signal.failure()))
                .onErrorComplete(TimeoutException.class);
    }

    static boolean isDefinite(Throwable failure) {
        return failure instanceof RaftException known && known.isDefinitelyNotDone();
    }

    /** Whether a correct call may fail like this in a cluster under load and faults. */
    static boolean mayHappen(Throwable failure) {
        return failure instanceof RaftException
                && !(failure instanceof RaftException.Rejected || failure instanceof RaftException.Fatal);
    }

    /** Begins a watch or a worker anew after a pause, whenever it has ended or failed as it may. */
    Mono<Void> forEver(Supplier<Publisher<?>> stream) {
        return Flux.defer(stream::get)
                .onErrorComplete(Callers::mayHappen)
                .then(pause())
                .repeat()
                .then();
    }

    Mono<Long> pause() {
        return Mono.delay(PAUSE, timers());
    }

    /** A length: mostly small, and now and then nearly as large as the smallest limit of entries. */
    int paddingLength() {
        return oneIn(40) ? random.nextInt(3_000) : 0;
    }
}
