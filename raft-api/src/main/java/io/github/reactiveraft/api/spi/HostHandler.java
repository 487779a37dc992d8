package io.github.reactiveraft.api.spi;

import org.jspecify.annotations.Nullable;

/**
 * Tells a {@link HostTransport} where the requests for each group go. The inherited methods serve the group that the
 * transport was started for. Called on any thread, never blocks.
 */
public interface HostHandler extends RequestHandler {
    /** A running replica, as other members reach it. */
    interface Route {
        /** The cluster, group and sender that identify this replica in its requests and answers. */
        LocalNode local();

        /** The handler that answers the requests for this replica. */
        RequestHandler handler();
    }

    /**
     * Returns the local replica that is to receive another member's request. If it is null, the transport refuses the
     * request with the reason {@code GROUP}.
     *
     * @param group the {@link LocalNode#group} of the sender
     */
    @Nullable
    Route route(String group);

    /**
     * The gateway for one request of a client.
     *
     * @throws io.github.reactiveraft.api.RaftException.Unavailable if no such group serves
     */
    ClientGateway clients(String group);
}
