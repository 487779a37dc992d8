package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.internal.leadership.LeaderPolicy;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * What a group shares with the other groups of its host. The defaults are those of a group that is alone. For any
 * thread.
 */
public interface GroupHost {
    GroupHost ALONE = new GroupHost() {};

    default OptionalLong groupNumber() {
        return OptionalLong.empty();
    }

    default boolean isShared() {
        return groupNumber().isPresent();
    }

    /** Why a member must not be removed from this group; empty if it may be. */
    default Optional<String> refusalToRemove(NodeId member) {
        return Optional.empty();
    }

    /** See {@link GroupContext#pausable}. */
    default GroupContext pausable(GroupContext group) {
        return group;
    }

    /** See {@link GroupContext#withContactClock}. */
    default NodeTime contactClock(NodeTime time) {
        return time;
    }

    /** By what factor its timers may be slower than that clock at present; from any thread. */
    default int timerSlowdown() {
        return 1;
    }

    /** For how long a follower has missed the heartbeats that the host sends for this leader while it is idle. */
    default Duration silence(NodeId follower) {
        return Duration.ZERO;
    }

    /** Called once. A host keeps this up to date for all its groups, and a group that is alone does so itself. */
    default OneWayPeers oneWayPeers() {
        return new OneWayPeers();
    }

    /** The meter of this node's disk and process; called once. A host has one meter for all its groups. */
    default SpeedMeter speed(NodeTime time) {
        return new SpeedMeter(time);
    }

    /** Decides who may lead; called once. On a host, the catalog's group compares the members for all groups. */
    default Succession succession(NodeTime time, LeaderPolicy policy) {
        return new Succession(time, policy);
    }

    /** Called once. A host has opened the account already. */
    default HeapAccount heapAccount(ProcessHeap heap) {
        return new HeapAccount(heap);
    }

    /** The present limit for each of: waiting commands, the cached end of the log, and entries in flight to a peer. */
    default int bufferBytes() {
        return Integer.MAX_VALUE;
    }

    /** Notes that this group does background work, and returns how many groups share the bandwidth for that. */
    default int backgroundShares() {
        return 1;
    }

    /** Whether another group applies commands, which background work could delay. */
    default boolean hasOtherBusyGroup() {
        return false;
    }

    /** Subscribes to the fetch of a snapshot on the group's loop, when the host has room for one more. */
    default <T> Mono<T> admitFetch(Mono<T> fetch) {
        return fetch;
    }

    /** The admitted fetch has stored so much of its snapshot; on the group's loop. */
    default void onFetched(long doneBytes, long totalBytes) {}

    /** What the host adds to the figures in this replica's report. */
    default Map<String, Long> figures() {
        return Collections.emptyMap();
    }

    /** The chunks of a snapshot of this size that is being restored. A host may hold them back for lack of memory. */
    default Flux<ByteBuffer> admitState(Flux<ByteBuffer> chunks, long byteCount) {
        return chunks;
    }

    /** The replica is being recovered by force. It may be the last one, so a host must not refuse its state. */
    default void onForcedRecovery() {}

    /**
     * A forced recovery has replayed the log. It captures the state once the result has completed on the given loop.
     * Until then, a host may add what it knows of entries that the log has lost.
     */
    default Mono<Void> completeRecoveredState(Scheduler loop) {
        return Mono.empty();
    }

    /**
     * The last step of an erasure, on the group's loop, in which the hosts erase what they have outside of the members'
     * directories. Emits the result with the leftovers that this step has found.
     */
    default Mono<Erasure> completeErasure(Erasure ofGroup) {
        return Mono.just(ofGroup);
    }

    /** The highest feature level that all hosts allow, also those without a replica of this group. */
    default int allowedLevel() {
        return Integer.MAX_VALUE;
    }
}
