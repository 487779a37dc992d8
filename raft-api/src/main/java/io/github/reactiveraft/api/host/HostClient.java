package io.github.reactiveraft.api.host;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import reactor.core.publisher.Mono;

/** Reaches all groups of a cluster of hosts, over one connection to each host. Later releases may add methods. */
public interface HostClient {
    /**
     * Creates a client of one group, which follows the group when it moves. It has a session of its own, so keep it
     * instead of creating one for each call. Calls to a group that does not exist are retried, and then fail with
     * {@link RaftException.Unavailable}.
     *
     * @param name one of {@link GroupSpec#groupNames}
     * @throws RaftException.Closed if this was closed
     */
    <C, Q, R> RaftClient<C, Q, R> group(String name, Codecs<C, Q, R> codecs);

    /**
     * Returns the administration API for hosts and groups. Operations within one group, such as backups, are in the
     * {@link RaftClient#admin} of that group's client.
     */
    HostAdmin admin();

    /** Closes this client, and all clients that {@link #group} has created. */
    Mono<Void> close();
}
