package io.github.reactiveraft.core.host.internal.plan;

import java.util.Collections;
import java.util.SortedMap;

/**
 * What a host tells the others about its replicas.
 *
 * @param catalogVersion the catalog that it has acted on; 0 until it has caught up with that since its start
 * @param isSettled whether it has started its replicas a while ago, and is not stopping
 * @param canWrite false while its disk is full or has stalled
 * @param replicas by the number of the group; all that have a directory, or are getting one
 * @param problem of the host itself, or empty
 */
public record HostReport(
        long catalogVersion, boolean isSettled, boolean canWrite, SortedMap<Long, Replica> replicas, String problem) {
    public static final HostReport NONE = new HostReport(0, false, false, Collections.emptySortedMap(), "");

    public boolean isHealthy() {
        return isSettled
                && canWrite
                && problem.isEmpty()
                && replicas.values().stream()
                        .allMatch(replica ->
                                replica.isReady() && replica.problem().isEmpty());
    }

    /** How far a replica is. */
    public enum State {
        STOPPED,
        EMPTY,
        RUNNING,
        READY
    }

    /**
     * One replica.
     *
     * @param leaderTerm its term if it leads, else 0
     * @param problem why it has failed, cannot write or cannot move its group, or empty
     */
    public record Replica(long leaderTerm, State state, String problem) {
        public static final Replica NOT_RUNNING = new Replica(0, State.STOPPED, "");

        public boolean isReady() {
            return state == State.READY;
        }
    }
}
