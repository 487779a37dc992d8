package io.github.reactiveraft.api;

/**
 * What probes ask a node; see {@link RaftNode#health}.
 *
 * @param readiness whether the node does its part in the cluster
 * @param isLive false if only a restart helps: the node has ended, or its thread has been blocked for 30 seconds. Never
 *     depends on other members
 * @param reason one sentence, for people; its wording may change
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

    /** Whether clients may be sent here, and a rolling update may go on to the next member. */
    public boolean isReady() {
        return readiness == Readiness.READY;
    }

    /** Whether a node does its part in the cluster. */
    public enum Readiness {
        /** It has had no leader since it started, or waits to be added to the cluster. */
        STARTING,
        /** It has a leader, but its state is behind, or it is to vote and does not yet. */
        CATCHING_UP,
        /** It has a leader and a recent state, and its vote counts unless it is meant to be a learner. */
        READY,
        /** It runs, but has lost its leader, its disk or its thread does not work, or the others do not count it. */
        DEGRADED,
        /** It was closed, or had to stop. */
        STOPPED
    }
}
