package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.RaftServer;
import reactor.core.publisher.Mono;

/** Starting a node with a transport and a storage of your own. */
final class OwnParts {

    private OwnParts() {}

    static Mono<RaftNode<Long, String, Long>> start(
            RaftSettings settings, RaftTransport transport, LogStorage storage) {
        // snippet: own
        return RaftServer.of(new Tally(), settings)
                .transport(transport)
                .storage(storage)
                .start();
        // end
    }
}
