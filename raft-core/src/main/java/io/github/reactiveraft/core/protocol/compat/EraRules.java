package io.github.reactiveraft.core.protocol.compat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the members of two eras apart, see {@link Era}. Their logs differ in entries that either side may hold for
 * committed, so terms and majorities of one mean nothing in the other. A refusal names no term: the members of an
 * earlier era must never get to a term of this one. Only a node without entries changes its era.
 *
 * <p>Otherwise: A and B commit 1/5 and fail. C is recovered by force without that entry, and commits another one at
 * index 5. A returns and follows C, with a state that includes 1/5.
 */
final class EraRules {

    private EraRules() {}

    /**
     * Why a request from another era is refused, or null if it is not.
     *
     * @param hasEntries whether the sender has any entries
     */
    static @Nullable Refused refusal(LocalState state, NodeId from, long term, boolean hasEntries) {
        Era own = Era.of(state.term());
        Era other = Era.of(term);
        boolean isNewcomer = term > state.term()
                ? state.lastKnownEntry().equals(EntryId.NONE)
                : !hasEntries && state.membership().hasMember(from);
        if (own.equals(other) || isNewcomer) {
            return null;
        }
        if (other.number() < own.number() && hasEntries) {
            return new Refused(
                    Reason.SUPERSEDED,
                    "the cluster lost its majority and went on without " + from + ", whose data is no longer valid");
        }
        return new Refused(
                Reason.SENDER,
                from + " and " + state.self() + " have the data of two clusters, because one of them went on without"
                        + " the other after the loss of a majority: start the one that is to join in an empty directory");
    }
}
