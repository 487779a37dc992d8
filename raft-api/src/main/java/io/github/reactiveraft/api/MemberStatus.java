package io.github.reactiveraft.api;

import java.util.Optional;

/**
 * The status of one member, as the node that asked for it got it; see {@link RaftAdmin#memberStatuses}.
 *
 * @param node the member's name
 * @param address the address under which the asking node reaches it, for people to read
 * @param status its answer, or empty if none came in time
 * @param problem why it did not answer, does not serve, or is not counted by the others, for people to read; empty if
 *     all is well
 */
public record MemberStatus(NodeId node, String address, Optional<RaftStatus> status, Optional<String> problem) {

    /** A member whose only known problem is the one in its own status. */
    public MemberStatus(NodeId node, String address, Optional<RaftStatus> status) {
        this(node, address, status, status.flatMap(RaftStatus::problem).map(Throwable::getMessage));
    }

    /** Whether the member answered. */
    public boolean isReachable() {
        return status.isPresent();
    }
}
