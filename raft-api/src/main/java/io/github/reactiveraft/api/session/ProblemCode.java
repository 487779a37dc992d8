package io.github.reactiveraft.api.session;

import static io.github.reactiveraft.api.session.Problem.Severity.ERROR;
import static io.github.reactiveraft.api.session.Problem.Severity.OUTAGE;
import static io.github.reactiveraft.api.session.Problem.Severity.WARNING;

import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.session.Problem.Severity;
import java.util.stream.Stream;

/**
 * The kinds of problems, in their order of precedence: among equally severe ones, the first is the one to fix first.
 * The names are on the wire and in the JSON of the command line, so they never change. Each has a row in
 * docs/operate/troubleshooting.md.
 */
public enum ProblemCode {
    NO_ANSWER(Cause.UNREACHABLE, OUTAGE, Depth.ALONE, Unit.CLUSTER),
    STOPPED(Cause.STOPPED, ERROR, Depth.FAULT, Unit.GROUP),
    START_FAILED(Cause.STOPPED, ERROR, Depth.FAULT, Unit.MEMBER),
    IMPORT_REFUSED(Cause.STOPPED, ERROR, Depth.FAULT, Unit.GROUP),
    ADOPTING(Cause.UNEXPLAINED, ERROR, Depth.FAULT, Unit.CLUSTER),
    NOT_ADDED(Cause.NOT_ADDED, ERROR, Depth.FAULT, Unit.MEMBER),
    REMOVED(Cause.REMOVED, ERROR, Depth.FAULT, Unit.MEMBER),
    PROCESS_STALLED(Cause.PROCESS_STALLED, ERROR, Depth.FAULT, Unit.MEMBER),
    DISK_FULL(Cause.DISK_FULL, ERROR, Depth.FAULT, Unit.MACHINE),
    DISK_STALLED(Cause.DISK_STALLED, ERROR, Depth.FAULT, Unit.MACHINE),
    TIMING(Cause.TIMING, ERROR, Depth.SYMPTOM, Unit.MEMBER),
    NOT_STARTED(Cause.NOT_STARTED, ERROR, Depth.SYMPTOM, Unit.MEMBER),
    UNREACHABLE(Cause.UNREACHABLE, ERROR, Depth.SILENCE, Unit.MEMBER),
    UNKNOWN_HOST(Cause.UNKNOWN_HOST, ERROR, Depth.FAULT, Unit.MACHINE),
    WRONG_ADDRESS(Cause.WRONG_ADDRESS, ERROR, Depth.FAULT, Unit.MACHINE),
    NOT_A_MEMBER(Cause.NOT_A_MEMBER, ERROR, Depth.FAULT, Unit.MACHINE),
    TLS(Cause.TLS, ERROR, Depth.FAULT, Unit.MACHINE),
    OTHER_CLUSTER(Cause.OTHER_CLUSTER, ERROR, Depth.FAULT, Unit.MEMBER),
    OTHER_GROUP(Cause.OTHER_GROUP, ERROR, Depth.FAULT, Unit.MACHINE),
    OTHER_VERSION(Cause.OTHER_VERSION, ERROR, Depth.FAULT, Unit.MACHINE),
    ONE_WAY(Cause.ONE_WAY, ERROR, Depth.CONNECTION, Unit.MACHINE),
    DIFFERENT_MEMBERS(Cause.DIFFERENT_MEMBERS, ERROR, Depth.FAULT, Unit.GROUP),
    OVERLOADED(Cause.OVERLOADED, ERROR, Depth.SYMPTOM, Unit.MEMBER),
    VOTE_DENIED(Cause.VOTE_DENIED, ERROR, Depth.SYMPTOM, Unit.MEMBER),
    LOG_DAMAGED(Cause.LOG_DAMAGED, ERROR, Depth.FAULT, Unit.MEMBER),
    DATA_LOST(Cause.DATA_LOST, ERROR, Depth.FAULT, Unit.MEMBER),
    DATA_OUTDATED(Cause.DATA_OUTDATED, ERROR, Depth.FAULT, Unit.MEMBER),
    REFUSED(Cause.REFUSED, ERROR, Depth.SYMPTOM, Unit.MEMBER),
    STALLED_LATELY(Cause.STALLED_LATELY, WARNING, Depth.SYMPTOM, Unit.MEMBER),
    MAJORITY_LOST(Cause.DATA_LOST, OUTAGE, Depth.RESULT, Unit.CLUSTER),
    NO_LEADER(Cause.UNEXPLAINED, ERROR, Depth.RESULT, Unit.CLUSTER),
    ELECTION(Cause.ELECTION, ERROR, Depth.RESULT, Unit.CLUSTER),
    BEHIND(Cause.OVERLOADED, ERROR, Depth.RESULT, Unit.MEMBER),
    NO_SPACE(Cause.UNEXPLAINED, ERROR, Depth.RESULT, Unit.MEMBER),
    HANDLER_DISABLED(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.GROUP),
    HEAP_FULL(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.MACHINE),
    TASK_FAILING(Cause.UNEXPLAINED, ERROR, Depth.ALONE, Unit.TASK),
    UNKNOWN_DIRECTORIES(Cause.UNEXPLAINED, ERROR, Depth.ALONE, Unit.MEMBER),
    ONLY_INITIAL_HOST(Cause.UNEXPLAINED, ERROR, Depth.ALONE, Unit.MEMBER),
    JOURNAL_KEPT(Cause.UNEXPLAINED, ERROR, Depth.ALONE, Unit.MEMBER),
    MOVE_REFUSED(Cause.UNEXPLAINED, ERROR, Depth.RESULT, Unit.CLUSTER),
    CREATING(Cause.UNEXPLAINED, ERROR, Depth.RESULT, Unit.CLUSTER),
    DELETING(Cause.UNEXPLAINED, ERROR, Depth.RESULT, Unit.CLUSTER),
    TOO_FEW_REPLICAS(Cause.UNEXPLAINED, ERROR, Depth.ALONE, Unit.CLUSTER),
    ZONE_MAJORITY(Cause.UNEXPLAINED, ERROR, Depth.ALONE, Unit.CLUSTER),
    OTHER(Cause.UNEXPLAINED, ERROR, Depth.RESULT, Unit.TASK),
    ZONE_MISSING(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.CLUSTER),
    QUOTA_FULL(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.GROUP),
    QUOTA_LOW(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.GROUP),
    HEAP_LOW(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.MACHINE),
    CERTIFICATE_EXPIRING(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.MACHINE),
    STATE_LARGE(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.GROUP),
    PAUSED(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.GROUP),
    FAILED_WORK(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.GROUP),
    SLOW_HANDLER(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.TASK),
    SLOW_MEMBER(Cause.UNEXPLAINED, WARNING, Depth.ALONE, Unit.MACHINE),
    LONG_WAIT(Cause.UNEXPLAINED, WARNING, Depth.RESULT, Unit.GROUP),
    ON_PROBATION(Cause.HEALTHY, WARNING, Depth.RESULT, Unit.MACHINE),
    DISK_LOW(Cause.UNEXPLAINED, WARNING, Depth.RESULT, Unit.MEMBER),
    NO_REPORT(Cause.UNEXPLAINED, WARNING, Depth.RESULT, Unit.MEMBER),
    CLOCK(Cause.CLOCK, WARNING, Depth.ALONE, Unit.MEMBER),
    CHANGING_MEMBERS(Cause.CHANGING_MEMBERS, WARNING, Depth.RESULT, Unit.CLUSTER),
    /** Every start has this for a moment, so a diagnosis leaves it out. */
    CATCHING_UP(Cause.HEALTHY, WARNING, Depth.RESULT, Unit.MEMBER);

    /** A problem can be the cause of those that are further down. */
    enum Depth {
        FAULT,
        CONNECTION,
        SILENCE,
        SYMPTOM,
        RESULT,
        /** It is neither the cause nor a consequence of another problem. */
        ALONE
    }

    /** What counts as one problem. The others with its code are listed under it. */
    enum Unit {
        /** All about one member. The fault is that of its machine, so it is a cause in all groups. */
        MACHINE,
        MEMBER,
        /** All about one group, or about the shards of one name. */
        GROUP,
        CLUSTER,
        /** All with the same text. */
        TASK
    }

    final Severity severity;
    final Depth depth;
    final Unit unit;
    private final Cause cause;

    ProblemCode(Cause cause, Severity severity, Depth depth, Unit unit) {
        this.cause = cause;
        this.severity = severity;
        this.depth = depth;
        this.unit = unit;
    }

    /** The code with this name; {@link #OTHER} for one of a later release. */
    public static ProblemCode named(String name) {
        return Stream.of(values())
                .filter(code -> code.name().equals(name))
                .findAny()
                .orElse(OTHER);
    }

    /** What a {@link io.github.reactiveraft.api.Diagnosis} calls it. */
    public Cause cause() {
        return cause;
    }

    /** Whether it can keep a member from taking part in elections and commits. */
    public boolean isObstacle() {
        return depth.compareTo(Depth.RESULT) < 0;
    }

    /** Whether it is an obstacle that needs no further explanation. */
    public boolean isFault() {
        return depth == Depth.FAULT;
    }

    /** Whether it says no more than that a member does not answer. */
    public boolean isSilence() {
        return this == UNREACHABLE || this == NOT_STARTED;
    }

    public boolean isLackOfLeader() {
        return this == NO_LEADER || this == ELECTION;
    }
}
