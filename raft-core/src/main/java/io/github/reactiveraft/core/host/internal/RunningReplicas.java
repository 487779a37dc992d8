package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.host.internal.replica.IdleTracker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that run, in the order of their numbers. Each heartbeat visits all of them with cold processor caches,
 * so it gets to their trackers through arrays alone. On the host's loop only.
 */
final class RunningReplicas {

    private final List<HostedReplica> replicas = new ArrayList<>();
    private final List<IdleTracker> trackers = new ArrayList<>();
    private long[] numbers = new long[1];

    void add(HostedReplica replica) {
        int count = replicas.size();
        int place = -placeOf(replica.group().number()) - 1;
        numbers = count < numbers.length ? numbers : Arrays.copyOf(numbers, 2 * count);
        System.arraycopy(numbers, place, numbers, place + 1, count - place);
        numbers[place] = replica.group().number();
        replicas.add(place, replica);
        trackers.add(place, replica.idle());
    }

    void remove(HostedReplica replica) {
        int place = placeOf(replica.group().number());
        replicas.remove(place);
        trackers.remove(place);
        System.arraycopy(numbers, place + 1, numbers, place, replicas.size() - place);
    }

    private int placeOf(long group) {
        return Arrays.binarySearch(numbers, 0, replicas.size(), group);
    }

    List<HostedReplica> all() {
        return Collections.unmodifiableList(replicas);
    }

    List<IdleTracker> trackers() {
        return Collections.unmodifiableList(trackers);
    }

    @Nullable
    HostedReplica get(long group) {
        int place = placeOf(group);
        return place < 0 ? null : replicas.get(place);
    }

    @Nullable
    IdleTracker tracker(long group) {
        int place = placeOf(group);
        return place < 0 ? null : trackers.get(place);
    }
}
