package io.github.reactiveraft.api;

import java.util.Optional;

/**
 * The status of one member, as reported to the node that asked for it; see {@link RaftAdmin#memberStatuses}.
 *
 * @param node the member's name
 * @param address the address at which the asking node reaches the member, for display
 * @param status its answer, or empty if none came in time
 * @param problem a human-readable reason why the member did not answer, does not serve, or is not counted towards the
 *     quorum; empty if all is well
 */
public record MemberStatus(NodeId node, String address, Optional<RaftStatus> status, Optional<String> problem) {

    /** Creates a member status that takes its problem, if any, from {@link RaftStatus#problem}. */
    public MemberStatus(NodeId node, String address, Optional<RaftStatus> status) {
        this(node, address, status, status.flatMap(RaftStatus::problem).map(Throwable::getMessage));
    }

    /** Whether the member answered. */
    public boolean isReachable() {
        return status.isPresent();
    }
}
