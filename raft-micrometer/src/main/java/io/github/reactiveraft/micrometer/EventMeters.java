package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.RaftException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The timers and counters of a node, or of the replicas of a kind. All exist from the start, so that a rate shows the
 * first event, too.
 */
final class EventMeters implements NodeMetrics.Listener {

    private static final Map<Class<?>, String> REASONS = Map.of(
            RaftException.NotLeader.class,
            "not_leader",
            RaftException.Unavailable.class,
            "unavailable",
            RaftException.Overloaded.class,
            "overloaded");

    private final Timer append;
    private final Timer sync;
    private final Timer apply;
    private final Timer read;
    private final Counter elections;
    private final Counter snapshotBytes;
    private final Counter snapshots;
    private final Map<Class<?>, Counter> refusals = new HashMap<>();
    private final Counter otherRefusals;

    EventMeters(MeterSet meters, String prefix) {
        append = meters.timer(prefix + ".append", "From a batch entering the log of the leader to its commit");
        sync = meters.timer(prefix + ".sync", "Writing and syncing a group of entries");
        apply = meters.timer(prefix + ".apply", "Applying a batch of entries");
        read = meters.timer(prefix + ".read", "Answering a read; sampled");
        elections = meters.counter(prefix + ".elections", "Terms that this node began as a candidate");
        snapshotBytes = meters.counter(prefix + ".snapshots.sent.bytes", "Bytes of snapshots sent to other members");
        snapshots = meters.counter(prefix + ".snapshots.received", "Whole snapshots received from a leader");
        REASONS.forEach((type, reason) -> refusals.put(type, refusals(meters, prefix, reason)));
        otherRefusals = refusals(meters, prefix, "other");
    }

    private static Counter refusals(MeterSet meters, String prefix, String reason) {
        return meters.counter(prefix + ".refusals", "Attempts that this node turned away", "reason", reason);
    }

    @Override
    public void appended(long nanos) {
        append.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void synced(long nanos) {
        sync.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void applied(long nanos) {
        apply.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void read(long nanos) {
        read.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void electionStarted() {
        elections.increment();
    }

    @Override
    public void snapshotSent(long bytes) {
        snapshotBytes.increment((double) bytes);
    }

    @Override
    public void snapshotReceived() {
        snapshots.increment();
    }

    @Override
    public void refused(RaftException reason) {
        refusals.getOrDefault(reason.getClass(), otherRefusals).increment();
    }
}
