package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import java.util.stream.Stream;

/**
 * Marks the failure of an operator's call whose change may be in the log already, so that it does not claim to be
 * {@link RaftException#isDefinitelyNotDone definitely not done}. It keeps its type and its reason, by which callers
 * repeat the call.
 */
public final class UnfinishedChange {

    private static final String MAY_GO_ON = "The change may still take effect, or may have done so";

    private UnfinishedChange() {}

    /** Returns a copy, because several callers may share a failure. A refusal stays as it is. */
    public static Throwable mark(Throwable failure) {
        if (failure instanceof RaftException known && !known.isDefinitelyNotDone()) {
            return failure;
        } else if (failure instanceof RaftException.Unavailable || failure instanceof RaftException.NotLeader) {
            return marked(new RaftException.Unavailable(message(failure)), failure);
        } else if (failure instanceof RaftException.Overloaded) {
            return marked(new RaftException.Overloaded(message(failure)), failure);
        } else if (failure instanceof RaftException.Closed) {
            return marked(new RaftException.Closed(message(failure)), failure);
        } else if (failure instanceof RaftException.Fatal) {
            return marked(new RaftException.Fatal(message(failure), failure.getCause()), failure);
        }
        return failure;
    }

    /** The refusal of a repeated request says nothing of what the first one has done. */
    static Throwable markRefusal(Throwable failure) {
        return failure.getClass() == RaftException.Rejected.class
                ? marked(new RaftException.Rejected(message(failure), failure.getCause()), failure)
                : failure;
    }

    /** A change that another has replaced does not go on, although it may have had its effect. */
    private static String message(Throwable failure) {
        return failure.getMessage() + (FailureReason.CONCURRENT_CHANGE.isReasonOf(failure) ? "" : ". " + MAY_GO_ON);
    }

    private static RaftException marked(RaftException copy, Throwable failure) {
        Stream.of(failure.getSuppressed()).forEach(copy::addSuppressed);
        copy.addSuppressed(new RaftException.OutcomeUnknown(MAY_GO_ON, null));
        return copy;
    }
}
