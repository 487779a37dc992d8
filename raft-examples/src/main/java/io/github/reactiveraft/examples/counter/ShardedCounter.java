package io.github.reactiveraft.examples.counter;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * A counter whose value is the sum of its shards. Each shard is a group, so their adds go through different leaders.
 */
public final class ShardedCounter {

    public static final String NAME = "counter";

    private final List<RaftClient<Long, CounterQuery, CounterResult>> shards;

    /** The clients of the shards are closed with that of the hosts. */
    public ShardedCounter(HostClient hosts, GroupSpec spec) {
        shards = spec.groupNames().stream()
                .map(name -> hosts.group(name, new CounterStateMachine()))
                .toList();
    }

    public int shardCount() {
        return shards.size();
    }

    /** Adds to one shard, and emits that shard's value. */
    public Mono<CounterResult> add(int shard, long delta) {
        return shards.get(shard).submit(delta);
    }
}
