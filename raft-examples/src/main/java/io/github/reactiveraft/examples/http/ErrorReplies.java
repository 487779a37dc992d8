package io.github.reactiveraft.examples.http;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Closed;
import io.github.reactiveraft.api.RaftException.Compacted;
import io.github.reactiveraft.api.RaftException.Fatal;
import io.github.reactiveraft.api.RaftException.NotLeader;
import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import io.github.reactiveraft.api.RaftException.Overloaded;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.RaftException.ResultLost;
import io.github.reactiveraft.api.RaftException.SessionExpired;
import io.github.reactiveraft.api.RaftException.Unavailable;
import io.github.reactiveraft.examples.members.NodeSwitches;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns failures into HTTP answers that tell the client what to do next. 503 with {@code Retry-After}: nothing was
 * done, so try again. 504: the add may be executed, now or later, so check before adding again.
 */
public final class ErrorReplies {

    /** Long enough for an election, in seconds. */
    private static final String SOON = "1";

    /** Long enough for a restart of the node, in seconds. */
    private static final String LATER = "10";

    private static final Logger LOG = LoggerFactory.getLogger(ErrorReplies.class);

    private record Outcome(String outcome) {}

    /** A change of the members that may go on; it also has the fields of other errors. */
    private record Unfinished(String outcome, String error, String message) {}

    private ErrorReplies() {}

    public static CompleteHttpReply answer(Throwable failure) {
        if (failure instanceof RefusedRequest refused) {
            return refused.answer();
        }
        if (failure instanceof NodeSwitches.Refused refused) {
            return refused.isKnown()
                    ? CompleteHttpReply.problem(409, "conflict", text(refused))
                    : CompleteHttpReply.problem(404, "unknown node", text(refused));
        }
        if (failure instanceof RaftException known) {
            return answer(known);
        }
        LOG.error("A request failed unexpectedly; please report this", failure);
        return CompleteHttpReply.problem(500, "internal", "See the server's log");
    }

    private static CompleteHttpReply answer(RaftException failure) {
        if (failure instanceof OutcomeUnknown) {
            return CompleteHttpReply.json(504, new Outcome("unknown"));
        }
        if (failure instanceof ResultLost) {
            return CompleteHttpReply.json(504, new Outcome("done"));
        }
        if (!failure.isDefinitelyNotDone()) {
            return CompleteHttpReply.json(504, new Unfinished("unknown", "unfinished", text(failure)));
        }
        if (failure instanceof Rejected) {
            return CompleteHttpReply.problem(400, "rejected", text(failure));
        }
        if (failure instanceof NotLeader) {
            return notDone("not leader", failure, SOON);
        }
        if (failure instanceof Unavailable) {
            return notDone("unavailable", failure, SOON);
        }
        if (failure instanceof Overloaded) {
            return notDone("overloaded", failure, SOON);
        }
        if (failure instanceof Compacted) {
            return notDone("compacted", failure, SOON);
        }
        if (failure instanceof SessionExpired) {
            return notDone("session expired", failure, SOON);
        }
        if (failure instanceof Closed) {
            return notDone("closed", failure, LATER);
        }
        if (failure instanceof Fatal) {
            return notDone("fatal", failure, LATER);
        }
        throw new AssertionError("A RaftException without a status", failure);
    }

    private static CompleteHttpReply notDone(String reason, RaftException failure, String retryAfter) {
        return CompleteHttpReply.problem(503, reason, text(failure)).with("retry-after", retryAfter);
    }

    private static String text(RuntimeException failure) {
        String message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : message;
    }
}
