package io.github.reactiveraft.core.host.internal.plan;

import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.session.ProblemCode;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a host tells the others about its replicas.
 *
 * @param catalogVersion the catalog that it has acted on; 0 until it has caught up with that since its start
 * @param isSettled whether it has started its replicas a while ago, and is not stopping
 * @param canWrite false while its disk is full or has stalled
 * @param replicas by the number of the group; all that have a directory, or are getting one
 * @param problem the first of the host itself, if it has any
 */
public record HostReport(
        long catalogVersion,
        boolean isSettled,
        boolean canWrite,
        SortedMap<Long, Replica> replicas,
        Optional<Fault> problem) {
    public static final HostReport NONE =
            new HostReport(0, false, false, Collections.emptySortedMap(), Optional.empty());

    public boolean isHealthy() {
        return isSettled
                && canWrite
                && problem.isEmpty()
                && replicas.values().stream()
                        .allMatch(replica ->
                                replica.isReady() && replica.problem().isEmpty());
    }

    /**
     * A problem without its subject, which follows from its place in the report.
     *
     * @param text what is wrong and what to do; never empty
     */
    public record Fault(ProblemCode code, String text) {

        public static Optional<Fault> of(ProblemCode code, String text) {
            return text.isEmpty() ? Optional.empty() : Optional.of(new Fault(code, text));
        }

        /** Of a disk that cannot be written to. The text goes on from the given start. */
        public static Fault ofDisk(String start, StorageHealth disk) {
            return disk == StorageHealth.FULL
                    ? new Fault(ProblemCode.DISK_FULL, start + "its disk is FULL: free some space")
                    : new Fault(
                            ProblemCode.DISK_STALLED,
                            start + "its disk is " + disk + ": check the device, and what else uses it");
        }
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
     * @param problem why it has failed, cannot write or cannot move its group
     */
    public record Replica(long leaderTerm, State state, Optional<Fault> problem) {
        public static final Replica NOT_RUNNING = new Replica(0, State.STOPPED, Optional.empty());

        public boolean isReady() {
            return state == State.READY;
        }
    }
}
