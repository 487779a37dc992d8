package io.github.reactiveraft.test.chaos.verdict;

/**
 * The named expectations: what the library is known not to do. A run that meets one is counted under its name, and does
 * not fail. Each has a narrow condition on the facts of the run, which the check that meets it tests.
 * {@code KnownLimitsTest} shows all but {@link #DAMAGED_BEFORE_ADMISSION}, {@link #WHOLE_FILE_UNREADABLE} and
 * {@link #ALONE_BY_ITS_DAMAGED_LOG}, and so fails when one has been lifted and must be removed here.
 */
public enum KnownLimit {

    /**
     * The condition: the leader had slow figures when the faults ended, its latest ones still call for a handover when
     * it hands over, and it does so once, in the first 3 s after the cluster has converged.
     */
    HANDOVER_AFTER_SLOWNESS("A leader judges its speed by figures that are up to two rounds old, so it may hand over"
            + " just after its slowness has ended."),

    /**
     * The condition: an initial member has not been admitted, a voter's data is damaged or lost, and the other voters
     * are no majority. Each member must be unready, and must name one of those causes. On hosts, their report must.
     */
    LATE_MEMBER_CANNOT_VOTE("An initial member that has missed the bootstrap votes only after a leader has admitted"
            + " it. If another member's data is damaged before that, there may be no majority until an operator"
            + " recovers the cluster."),

    /**
     * The condition: the voters whose data is neither damaged nor lost now are no majority. Each member must be
     * unready, and must name one of the others. On hosts, their report must.
     */
    MAJORITY_DAMAGED("A member whose log is damaged starts no election, and votes only for a log that has all which it"
            + " may have lost. If too few others are sound, there may be no leader until an operator recovers the"
            + " cluster."),

    /**
     * The condition: a member that was never admitted has a damaged log, and the leader's diagnosis names it as a node
     * of another cluster.
     */
    DAMAGED_BEFORE_ADMISSION("A log that is damaged before its member was first admitted cannot be told from that of a"
            + " cluster without an id, so the leader keeps that member out until an operator empties its directory."),

    /** The condition: a new version is not in force, and a member is lost for good or has a fault that stays. */
    SWITCH_NEEDS_ALL_MEMBERS("A new command version or feature level comes into force only when every member has said"
            + " that it supports it, so a member that cannot answer holds it up."),

    /** The condition: hosts do not converge, and a replica has a log file of which no sector can be read. */
    WHOLE_FILE_UNREADABLE(
            "A file of which nothing can be read is taken for a failed device, whose data may be back later."
                    + " So its replica does not start, and says so, even if the file has only one sector."),

    /** The condition: hosts do not converge, and a replica that was damaged refuses to start, and says that. */
    ALONE_BY_ITS_DAMAGED_LOG("If damage takes the entries that gave an only voter its peers, it cannot tell that any"
            + " other member has its lost entries. So it does not start until an operator re-adds it empty."),

    /** The condition: there are two members, one cannot open connections, and the one problem names the other. */
    EITHER_END_OF_TWO("With only two members, nothing tells at which end their connection is broken, so the report may"
            + " name the other one.");

    private final String reason;

    KnownLimit(String reason) {
        this.reason = reason;
    }

    /** Says what happens, and why. */
    public String reason() {
        return reason;
    }
}
