package io.github.reactiveraft.api.internal.compat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureDetail;

/**
 * Members of release 0.6 and earlier let only a ticket without a lag into their reserve. If a command kept its ticket
 * while such a member is overloaded, the client's renewals would be refused too, and it would lose its leases. These
 * members answer with an overload only before they queue a command, so the command can safely give its ticket back.
 */
public enum LegacyOverload {
    OF_EARLIER_RELEASE;

    /** What later members send as the reason of an overload. */
    public static final String KEEP_TICKET = "KEEP_TICKET";

    /** An overload that a member has sent with this reason, which is empty if there was none. */
    public static RaftException.Overloaded decode(String message, String reason) {
        RaftException.Overloaded overload = new RaftException.Overloaded(message);
        return reason.isEmpty() ? FailureDetail.attach(overload, OF_EARLIER_RELEASE) : overload;
    }

    public static boolean is(RaftException failure) {
        return failure instanceof RaftException.Overloaded
                && FailureDetail.find(failure, LegacyOverload.class).isPresent();
    }
}
