package io.github.reactiveraft.api;

import java.util.List;

/**
 * What is wrong with a node or its cluster, in one sentence; see {@link RaftNode#diagnosis}.
 *
 * @param cause the kind of problem, as a constant that code can test
 * @param members the members to look at, in the order of their names; empty if nothing is wrong with any of them
 * @param sentence a human-readable description of the affected members, the cause and what to do next; its wording may
 *     change
 */
public record Diagnosis(Cause cause, List<NodeId> members, String sentence) {

    /** Copies the list. */
    public Diagnosis {
        members = List.copyOf(members);
    }

    /** What a status alone tells. */
    static Diagnosis of(RaftStatus status) {
        NodeId node = status.node();
        if (status.problem().isPresent()) {
            String message = String.valueOf(status.problem().get().getMessage());
            return new Diagnosis(status.hasEnded() ? Cause.STOPPED : Cause.UNEXPLAINED, List.of(node), message);
        }
        return switch (status.storage()) {
            case FULL -> new Diagnosis(Cause.DISK_FULL, List.of(node), node + " has a full disk: free some space");
            case STALLED ->
                new Diagnosis(
                        Cause.DISK_STALLED,
                        List.of(node),
                        node + " has a disk that finishes no writes: check the device");
            default ->
                status.leader()
                        .map(leader -> healthy(node, leader))
                        .orElseGet(() -> new Diagnosis(
                                Cause.ELECTION, List.of(), node + " has no leader: wait for an election"));
        };
    }

    /** What a node says that knows of no problem. */
    private static Diagnosis healthy(NodeId node, NodeId leader) {
        String situation = leader.equals(node) ? " leads" : " follows " + leader;
        return new Diagnosis(Cause.HEALTHY, List.of(), node + situation + ", and nothing is wrong");
    }

    /** Whether nothing is wrong, as far as the node can see. */
    public boolean isHealthy() {
        return cause == Cause.HEALTHY;
    }

    /**
     * The kinds of problems that a node can diagnose. If several causes apply, the node reports the one to fix first,
     * which is not always the one that is declared first. Later releases may add causes. "The node" is the one that
     * makes the diagnosis, and "the member" is one of {@link Diagnosis#members}.
     */
    public enum Cause {
        /** Nothing is wrong. */
        HEALTHY,
        /** The node was closed, or had to stop. */
        STOPPED,
        /** The node waits until somebody adds it to the cluster. */
        NOT_ADDED,
        /** The node was removed from the cluster. */
        REMOVED,
        /** The node does nothing: something blocks its thread, or its process is paused. */
        PROCESS_STALLED,
        /** The disk is full, or file descriptors have run out. */
        DISK_FULL,
        /** Writes to the disk do not complete. */
        DISK_STALLED,
        /** The node has never heard from the member, which probably has not been started yet. */
        NOT_STARTED,
        /** The member does not answer any more, or is just stopping. */
        UNREACHABLE,
        /** The host name of the member cannot be resolved. */
        UNKNOWN_HOST,
        /** Another member answers at the member's address. */
        WRONG_ADDRESS,
        /** Something answers at the member's address, but not in this protocol. */
        NOT_A_MEMBER,
        /** The member's certificate is not accepted, or it does not accept this node's. */
        TLS,
        /** A member of another cluster answers at the member's address. */
        OTHER_CLUSTER,
        /** A member of another group answers at the member's address. */
        OTHER_GROUP,
        /** The member's release speaks another version of the protocol. */
        OTHER_VERSION,
        /** Messages pass in one direction only. */
        ONE_WAY,
        /** Members were first started with different lists of members. */
        DIFFERENT_MEMBERS,
        /** Heartbeats are too far apart for the node's election timeout. */
        TIMING,
        /** The member refuses requests, because it has too many; or its state machine does not keep up. */
        OVERLOADED,
        /** The member has newer entries than the node, so it denies its vote, but it does not start an election. */
        VOTE_DENIED,
        /** Damage has destroyed log entries, and no other member has sent them again yet. */
        LOG_DAMAGED,
        /** The member lost its data, or was started in another directory. */
        DATA_LOST,
        /** The member runs with an older copy of its data. */
        DATA_OUTDATED,
        /** The member refuses the node's requests. {@link Diagnosis#sentence} quotes its reason. */
        REFUSED,
        /**
         * The process was paused recently, for example by garbage collection, and could not answer the other members.
         */
        STALLED_LATELY,
        /** The members are electing a leader, which takes a moment. */
        ELECTION,
        /**
         * No other cause fits. The sentence names a task that keeps failing in the background, such as taking
         * snapshots; or there is no leader though a majority answers, and the node cannot see why.
         */
        UNEXPLAINED,
        /** The clock of a member is wrong by more than a minute. */
        CLOCK,
        /** A change of the members is under way. It ends by itself, unless a new voter cannot keep up. */
        CHANGING_MEMBERS
    }
}
