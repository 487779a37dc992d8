package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.tables.Update;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.SynchronousSink;

/**
 * One pass over the followers of all shards, which ends when one of them must reload. A reset clears the subscriber's
 * whole copy, and nobody remembers which rows came from which shard, so the next pass reloads them all.
 */
final class ShardFollower<K, V> {

    private final int shardCount;

    /** The shards whose rows may be in the subscriber's copy. */
    private final BitSet started = new BitSet();

    /** The shards that are loading, or in the middle of a transaction. */
    private final BitSet unfinished = new BitSet();

    private int syncedCount;
    private ShardPositions positions;

    private ShardFollower(int shardCount, @Nullable ShardPositions start) {
        this.shardCount = shardCount;
        positions = start == null ? new ShardPositions(Collections.nCopies(shardCount, "")) : start;
        if (start != null) {
            started.set(0, shardCount);
            syncedCount = shardCount;
        }
    }

    static <K, V> Flux<Update<K, V>> follow(List<TableFollower<K, V>> shards, @Nullable String position) {
        Flux<Update<K, V>> anew = pass(shards, null).repeat();
        return Optional.ofNullable(position)
                .flatMap(text -> ShardPositions.parse(text, shards.size()))
                .map(start -> pass(shards, start).concatWith(anew))
                .orElse(anew);
    }

    private static <K, V> Flux<Update<K, V>> pass(List<TableFollower<K, V>> shards, @Nullable ShardPositions start) {
        Flux<FromShard<Update<K, V>>> updates = FromShard.merge(
                shards.size(),
                shard -> shards.get(shard)
                        .follow(start == null ? null : start.byShard().get(shard)));
        return Flux.defer(() -> updates.handle(new ShardFollower<K, V>(shards.size(), start)::onUpdate));
    }

    private void onUpdate(FromShard<Update<K, V>> next, SynchronousSink<Update<K, V>> sink) {
        TableUpdate<K, V> update = (TableUpdate<K, V>) next.value();
        if (update.kind() == Update.Kind.RESET) {
            if (started.get(next.shard())) {
                sink.complete();
            } else if (started.isEmpty()) {
                sink.next(update);
            }
            started.set(next.shard());
            return;
        }
        update.position().ifPresent(position -> positions = positions.with(next.shard(), position));
        if (update.kind() == Update.Kind.SYNCED) {
            syncedCount++;
        }
        unfinished.set(next.shard(), !update.endsTransaction());
        if (syncedCount == shardCount) {
            sink.next(update.at(positions, unfinished.isEmpty()));
        } else if (update.kind() != Update.Kind.SYNCED) {
            sink.next(update.at(null, false));
        }
    }
}
