package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import reactor.core.publisher.Sinks;

/** A leader as a client knows it, with how its requests to that one have fared. For any thread. */
final class KnownLeader {

    final NodeId node;
    final Endpoint endpoint;

    /** Completes when another member leads. */
    final Sinks.Empty<Void> replaced = Sinks.empty();

    /** Set by a failure, and cleared when any member names this leader again. */
    final AtomicBoolean hasFailed = new AtomicBoolean();

    volatile boolean hasEverFailed;

    KnownLeader(NodeId node, Endpoint endpoint) {
        this.node = node;
        this.endpoint = endpoint;
    }

    boolean isUsable() {
        return !hasFailed.get();
    }

    /** Whether it has failed, and no connection to it works since. That others still name it changes nothing here. */
    boolean isUnreachable(Predicate<Endpoint> isConnected) {
        return hasEverFailed && !isConnected.test(endpoint);
    }
}
