package io.github.reactiveraft.api;

/**
 * Something that has happened to one member while the members are changed; see {@link RaftAdmin#changeMembers}.
 *
 * @param member the member
 * @param kind what has happened
 * @param percent how much of the log it has, 0 to 100
 */
public record MemberStep(NodeId member, Kind kind, int percent) {

    /** What has happened. More kinds may come in later releases. */
    public enum Kind {
        /** It was added as a learner. */
        ADDED,
        /** It has got more of the log. */
        CATCHING_UP,
        /** It votes from now on. */
        PROMOTED,
        /** It votes no more. */
        DEMOTED,
        /** It is no longer a member. */
        REMOVED
    }

    /** For people. */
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
