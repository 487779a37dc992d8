package io.github.reactiveraft.api;

/**
 * The state of a node for readiness and liveness probes; see {@link RaftNode#health}.
 *
 * @param readiness whether the node is ready to serve as a member of the cluster
 * @param isLive false if only a restart helps: the node has ended, its thread has been blocked for 30 seconds, or its
 *     state machine gives a {@link LeaderExecution#restartReason}. Never depends on other members
 * @param reason a human-readable explanation in one sentence; its wording may change
 */
public record Health(Readiness readiness, boolean isLive, String reason) {

    /** What a status alone tells. */
    static Health of(RaftStatus status) {
        if (status.hasEnded()) {
            return new Health(Readiness.STOPPED, false, Diagnosis.of(status).sentence());
        }
        return new Health(
                Readiness.DEGRADED,
                true,
                status.node() + " cannot tell whether it is ready: implement RaftNode.health()");
    }

    /**
     * Whether the node is ready: a load balancer may send clients to it, and a rolling update may proceed to the next
     * member.
     */
    public boolean isReady() {
        return readiness == Readiness.READY;
    }

    /** Whether a node is ready to serve as a member of the cluster, and if not, why. */
    public enum Readiness {
        /** The node has had no leader since it started, or waits to be added to the cluster. */
        STARTING,
        /** The node has a leader, but its state is behind, or it is still waiting to become a voter. */
        CATCHING_UP,
        /**
         * The node has a leader and a recent state. Unless it is meant to be a learner, it counts towards the quorum.
         */
        READY,
        /**
         * The node is running, but it has lost its leader or cannot connect to it, its disk or its thread does not
         * work, its state machine has stalled, or the other members do not count it towards the quorum.
         */
        DEGRADED,
        /** The node was closed, or had to stop. */
        STOPPED
    }
}
