package io.github.reactiveraft.core.runtime;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.RaftTransport;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The settings and components from which a node is built.
 *
 * @param loop runs the protocol, its timers and streams, and the application of commands, one task at a time
 * @param io runs file operations, which may block, one at a time
 * @param time the only clock
 * @param random the only source of randomness; used on the loop only
 * @param observer sees every step
 */
public record NodeParts(
        RaftSettings settings,
        RaftTransport transport,
        LogStorage storage,
        Scheduler loop,
        Scheduler io,
        NodeTime time,
        RandomGenerator random,
        StepObserver observer) {

    public NodeId self() {
        return settings.node();
    }

    public RaftTiming timing() {
        return settings.timing();
    }

    public RaftLimits limits() {
        return settings.limits();
    }

    /** Runs file work on the io thread and answers there; never interrupts it. */
    public <T> Mono<T> onIo(Supplier<T> work) {
        return new IoLane(io).call(work);
    }

    /** Runs a file operation without a result on the I/O thread, like {@link #onIo}. */
    public Mono<Void> runOnIo(Runnable work) {
        return new IoLane(io).run(work);
    }
}
