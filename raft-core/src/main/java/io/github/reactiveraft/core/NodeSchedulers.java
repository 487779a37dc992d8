package io.github.reactiveraft.core;

import io.github.reactiveraft.api.NodeId;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The schedulers of a node.
 *
 * @param loop one thread that must not block
 * @param io one thread for file work; never interrupted
 * @param end ends the node's own threads after their last task
 */
record NodeSchedulers(Scheduler loop, Scheduler io, Mono<Void> end) {

    /** Schedulers of the caller. */
    static NodeSchedulers lent(Scheduler loop, Scheduler io) {
        return new NodeSchedulers(loop, io, Mono.empty());
    }

    /** A new thread for files, and one for the loop unless the transport has one. */
    static NodeSchedulers of(NodeId self, @Nullable Scheduler ofTransport) {
        OwnThread io = OwnThread.blocking("raft-io-" + self);
        if (ofTransport != null) {
            return new NodeSchedulers(ofTransport, io.scheduler(), io.end());
        }
        OwnThread loop = OwnThread.nonBlocking("raft-loop-" + self);
        return new NodeSchedulers(loop.scheduler(), io.scheduler(), io.end().then(loop.end()));
    }
}
