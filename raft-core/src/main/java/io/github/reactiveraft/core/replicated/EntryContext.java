package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.EntryBatch;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The context in which one command is applied.
 *
 * @param <R> results and change events
 */
final class EntryContext<R> implements ApplyContext<R> {

    /**
     * Spreads the seeds of entries. Must differ from the generator's own increment, the golden ratio: otherwise the
     * random numbers of neighbouring entries would repeat.
     */
    private static final long SPREAD = 0xD1342543DE82EF95L;

    private final EntryBatch batch;
    private final long index;
    private final int commandVersion;
    private final @Nullable ClusterIdentity cluster;
    private List<R> emitted = List.of();
    private @Nullable RandomGenerator random;

    EntryContext(EntryBatch batch, long index, int commandVersion, @Nullable ClusterIdentity cluster) {
        this.cluster = cluster;
        this.batch = batch;
        this.index = index;
        this.commandVersion = commandVersion;
    }

    @Override
    public int commandVersion() {
        return commandVersion;
    }

    @Override
    public Optional<ClusterId> clusterId() {
        return cluster == null ? Optional.empty() : Optional.of(cluster.id());
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public long term() {
        return batch.term(index);
    }

    @Override
    public Instant timestamp() {
        return Instant.ofEpochMilli(batch.timestamp(index));
    }

    @Override
    public RandomGenerator random() {
        RandomGenerator created = random;
        if (created == null) {
            created = new SplittableRandom(index * SPREAD + term());
            random = created;
        }
        return created;
    }

    @Override
    public void emit(R change) {
        if (emitted.isEmpty()) {
            emitted = new ArrayList<>(1);
        }
        emitted.add(change);
    }

    @SuppressWarnings("MixedMutabilityReturnType") // The usual, empty result allocates nothing.
    List<Change<R>> changes() {
        if (emitted.isEmpty()) {
            return List.of();
        }
        List<Change<R>> changes = new ArrayList<>(emitted.size());
        for (R change : emitted) {
            changes.add(new Change<>(
                    index,
                    change,
                    new WatchPosition(index, changes.size() + 1, emitted.size(), term(), batch.timestamp(index))));
        }
        return changes;
    }
}
