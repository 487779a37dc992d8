package io.github.reactiveraft.transport.rsocket;

/**
 * Decides what an authenticated client may do. Members are not subject to it, nor are calls on a node in its own
 * process.
 */
@FunctionalInterface
public interface Authorizer {

    /** None includes another. Every authenticated client may learn who leads and where the members are. */
    enum Access {
        /** Queries, watches, and questions about the members and their health. */
        READ,
        /** Commands and their sessions. */
        WRITE,
        /** Planning and changing the members, transfers of the leadership, snapshots, and backups of all data. */
        ADMIN
    }

    /**
     * Called for each request, each item of a batch and each change of a watch. It must be thread-safe and must not
     * block. If it throws, the request is denied.
     */
    boolean allows(Caller caller, Access access);
}
