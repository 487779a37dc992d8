package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;

/**
 * Marks the failure of an operator's call whose change may be in the log already, so that it does not claim to be
 * {@link RaftException#isDefinitelyNotDone definitely not done}. It keeps its type, by which callers repeat the call.
 */
public final class UnfinishedChange {

    private static final String MAY_GO_ON = "The change may still take effect, or may have done so";

    private UnfinishedChange() {}

    /** Returns a copy, because several callers may share a failure. A refusal stays as it is. */
    public static Throwable mark(Throwable failure) {
        RaftException copy;
        String message = failure.getMessage() + ". " + MAY_GO_ON;
        if (FailureReason.of(failure) != FailureReason.UNSPECIFIED) {
            return failure;
        } else if (failure instanceof RaftException.Unavailable || failure instanceof RaftException.NotLeader) {
            copy = new RaftException.Unavailable(message);
        } else if (failure instanceof RaftException.Overloaded) {
            copy = new RaftException.Overloaded(message);
        } else if (failure instanceof RaftException.Closed) {
            copy = new RaftException.Closed(message);
        } else if (failure instanceof RaftException.Fatal) {
            copy = new RaftException.Fatal(message, failure.getCause());
        } else {
            return failure;
        }
        copy.addSuppressed(new RaftException.OutcomeUnknown(MAY_GO_ON, null));
        return copy;
    }
}
