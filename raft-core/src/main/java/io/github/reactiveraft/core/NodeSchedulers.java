package io.github.reactiveraft.core;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.RaftTransport;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The schedulers of a node.
 *
 * @param loop one thread that must not block
 * @param io one thread for file work; never interrupted, so it is disposed only when its work is done
 * @param isLoopOwned whether the loop ends with the node
 * @param isIoOwned whether {@code io} ends with the node
 */
record NodeSchedulers(Scheduler loop, Scheduler io, boolean isLoopOwned, boolean isIoOwned) {

    /** Schedulers of the caller. */
    static NodeSchedulers lent(Scheduler loop, Scheduler io) {
        return new NodeSchedulers(loop, io, false, false);
    }

    /** A new thread for files, and one for the loop unless the transport has one. */
    static NodeSchedulers of(NodeId self, RaftTransport transport) {

        Scheduler shared = transport.lane(self);
        Scheduler loop = shared != null ? shared : Schedulers.newSingle("raft-loop-" + self, true);
        return new NodeSchedulers(loop, blocking("raft-io-" + self), shared == null, true);
    }

    /** A new thread that may block. */
    static Scheduler blocking(String name) {
        return Schedulers.newSingle(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Ends the node's own threads after their last task. */
    Mono<Void> end() {
        return end(io, isIoOwned).then(end(loop, isLoopOwned));
    }

    private static Mono<Void> end(Scheduler executor, boolean isOwned) {
        return isOwned ? executor.disposeGracefully() : Mono.empty();
    }
}
