package io.github.reactiveraft.api;

/**
 * A progress report about one member during a membership change; see {@link RaftAdmin#changeMembers}.
 *
 * @param member the member
 * @param kind what has happened
 * @param percent how much of the log it has, 0 to 100
 */
public record MemberStep(NodeId member, Kind kind, int percent) {

    /** What has happened. More kinds may come in later releases. */
    public enum Kind {
        /** The member was added as a learner. */
        ADDED,
        /** The member has received more of the log; see {@link MemberStep#percent}. */
        CATCHING_UP,
        /** The member has become a voter. */
        PROMOTED,
        /** The member is no longer a voter. */
        DEMOTED,
        /** The member was removed from the cluster. */
        REMOVED
    }

    /** Returns a human-readable description, such as "n4 was added as a learner". */
    @Override
    public String toString() {
        return member
                + switch (kind) {
                    case ADDED -> " was added as a learner";
                    case CATCHING_UP -> " has " + percent + " % of the log";
                    case PROMOTED -> " votes now";
                    case DEMOTED -> " votes no more";
                    case REMOVED -> " was removed";
                };
    }
}
