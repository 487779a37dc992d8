package io.github.reactiveraft.core;

import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.group.GroupHost;
import io.github.reactiveraft.core.runtime.internal.identity.ClusterOptions;
import io.github.reactiveraft.core.runtime.internal.leadership.LeaderPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The options of a {@link RaftServer}, which changes only a copy that it has not published yet. */
final class NodeSetup {

    @Nullable
    RaftTransport transport;

    @Nullable
    LogStorage storage;

    @Nullable
    NodeSchedulers schedulers;

    @Nullable
    Supplier<MachineSchedulers> ofMachine;

    @Nullable
    RandomGenerator random;

    @Nullable
    Boolean warmsUp;

    @Nullable
    CheckpointCodec codec;

    @Nullable
    Path temporary;

    NodeTime time = new SystemNodeTime();
    Duration maxQueueTime = Duration.ZERO;
    StepObserver observer = StepObserver.NONE;
    GroupHost host = GroupHost.ALONE;
    ClusterOptions options = ClusterOptions.DEFAULTS;
    LeaderPolicy leaders = LeaderPolicy.DEFAULTS;

    /**
     * Moves a start to a thread that may block, because it loads libraries and seeds random numbers. With schedulers of
     * the caller it stays on the subscriber's thread if that may block, or if the time is simulated.
     */
    <T> Mono<T> onStartThread(NodeId self, Mono<T> start) {
        return Mono.defer(
                () -> schedulers == null || (time instanceof SystemNodeTime && Schedulers.isInNonBlockingThread())
                        ? start.subscribeOn(OwnThread.forEachTask("raft-start-" + self))
                        : start);
    }

    NodeSetup copy() {
        NodeSetup copy = new NodeSetup();
        copy.transport = transport;
        copy.storage = storage;
        copy.schedulers = schedulers;
        copy.ofMachine = ofMachine;
        copy.random = random;
        copy.warmsUp = warmsUp;
        copy.codec = codec;
        copy.temporary = temporary;
        copy.time = time;
        copy.maxQueueTime = maxQueueTime;
        copy.host = host;
        copy.observer = observer;
        copy.options = options;
        copy.leaders = leaders;
        return copy;
    }
}
