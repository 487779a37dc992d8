package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Creates clients of groups that share their connections. It is thread-safe. */
public interface GroupConnector {
    /** A new client of this group. */
    <C, Q, R> RaftClient<C, Q, R> connect(String group, Codecs<C, Q, R> codecs);

    /** The scheduler that times the delays between requests. */
    Scheduler timers();

    /** Closes all clients, and then the connections. */
    Mono<Void> close();
}
