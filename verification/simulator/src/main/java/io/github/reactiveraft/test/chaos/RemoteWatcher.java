package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.sim.Simulation;
import io.github.reactiveraft.test.sim.check.SafetyChecks;
import java.time.Duration;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.util.retry.Retry;

/** Watches through a remote client from before a fault, and so on whichever member that fault may hit. */
final class RemoteWatcher {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Simulation simulation;
    private final Disposable watch;
    private long nextIndex;

    RemoteWatcher(Simulation simulation, RaftClient<?, ?, ?> client, long afterIndex) {
        this.simulation = simulation;
        this.nextIndex = afterIndex + 1;
        this.watch = Flux.defer(() -> client.watch(nextIndex))
                .doOnError(RaftException.Compacted.class, gap -> nextIndex = gap.availableFrom())
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(200))
                        .filter(RaftException.class::isInstance)
                        .scheduler(simulation.scheduler()))
                .subscribe(change -> nextIndex = change.index() + 1, simulation::fail);
    }

    /** Requires that it gets past all commands so far, each of which has a change, and ends the watch. */
    void requireCaughtUp(SafetyChecks log) {
        long count = log.executedUpTo(log.committed().lastIndex());
        boolean isCaughtUp = simulation.runUntil(() -> log.executedUpTo(nextIndex - 1) >= count, LIMIT);
        watch.dispose();
        Finding.requireProgress(
                isCaughtUp,
                () -> "While faults stay, a client's watcher waits at index " + nextIndex + " of "
                        + log.committed().lastIndex());
    }
}
