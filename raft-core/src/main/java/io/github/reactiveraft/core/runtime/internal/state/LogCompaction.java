package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.model.TermRun;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.DrainLoop;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Takes the snapshots that the policy would not: for the entries that a {@link LeaderExecution#compactionIndex} names,
 * and after one has failed. On the loop only.
 */
public final class LogCompaction {

    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final SnapshotRequests snapshots;
    private final Replica<?, ?> replica;
    private final DrainLoop drain = new DrainLoop();

    public LogCompaction(SnapshotRequests snapshots, Replica<?, ?> replica) {
        this.snapshots = snapshots;
        this.replica = replica;
    }

    /**
     * A storage deletes whole files, so compacted entries can be back after a restart. This leaves out all that the
     * snapshot covers, because the state that knows which are unwanted is restored only later.
     */
    public static Recovered behindSnapshot(Recovered found) {
        SnapshotMeta snapshot = found.snapshot();
        if (snapshot == null || found.lastIndex() < snapshot.index()) {
            return found;
        }
        long first = snapshot.index() + 1;
        SortedMap<Long, TermRun> runs = new TreeMap<>();
        for (TermRun run : found.termRuns()) {
            long start = Math.max(first, run.firstIndex());
            runs.put(start, new TermRun(start, run.term()));
        }
        return new Recovered(
                found.incarnation(),
                found.hardState(),
                snapshot,
                snapshot.lastIncluded(),
                List.copyOf(runs.headMap(found.lastIndex() + 1).values()),
                found.lastIndex(),
                found.lastTimestamp(),
                found.membership(),
                found.lastKnown(),
                found.stranded(),
                found.memberships());
    }

    /** Whether the log still has such entries; from any thread. */
    public boolean isDue() {
        return replica.compactionIndex() > snapshots.loop().view().log().base().index();
    }

    /** Entries were applied. */
    public void applied() {
        if (isDue()) {
            drain.wake();
        }
    }

    /** Emits each snapshot that it has asked for; never fails. */
    public Flux<SnapshotMeta> run() {
        Flux<SnapshotMeta> retries = snapshots
                .taker()
                .retryPauses()
                .switchMap(pause -> Mono.delay(pause, snapshots.group().loop())
                        .filter(waited -> snapshots.taker().isFailing())
                        .flatMap(waited -> snapshot()));
        return drain.rounds(() -> isDue() ? snapshot() : Mono.<SnapshotMeta>empty())
                .mergeWith(retries);
    }

    private Mono<SnapshotMeta> snapshot() {
        GroupContext group = snapshots.group();
        return snapshots
                .ofPresentState()
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, PAUSE).scheduler(group.loop()));
    }
}
