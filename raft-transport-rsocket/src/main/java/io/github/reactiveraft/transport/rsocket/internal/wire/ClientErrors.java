package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.rsocket.exceptions.ApplicationErrorException;
import io.rsocket.exceptions.RejectedSetupException;
import java.nio.channels.ClosedChannelException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Encodes errors for clients in other processes as the text of an application error, which begins with a code. */
public final class ClientErrors {

    /** Follows {@code UNAVAILABLE} in a refusal. */
    public static final String OTHER_CLUSTER = "OTHER_CLUSTER ";

    /** In characters; the rest would tell nobody more. */
    private static final int MAX_LENGTH = 2_000;

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    private static final String ROUTE_LIST = "; there are raft/v1/";
    private static final Pattern KNOWN_ROUTES = Pattern.compile("Unknown route; there are raft/v1/([^/]+)/([^/]+)/\\[");

    /** Follows {@code REJECTED}, so that clients which do not know it still see that nothing was done. */
    private static final String DENIED = "DENIED ";

    private ClientErrors() {}

    public static ApplicationErrorException encode(RaftException failure) {
        return new ApplicationErrorException(text(failure));
    }

    public static String text(RaftException failure) {
        String message = String.valueOf(failure.getMessage());
        return code(failure) + " " + message.substring(0, Math.min(message.length(), MAX_LENGTH));
    }

    private static String code(RaftException failure) {
        if (failure instanceof RaftException.NotLeader) {
            return "NOT_LEADER";
        }
        if (failure instanceof RaftException.Unavailable) {
            return "UNAVAILABLE";
        }
        if (failure instanceof RaftException.Overloaded) {
            return "OVERLOADED";
        }
        if (failure instanceof RaftException.Compacted compacted) {
            return "COMPACTED " + compacted.availableFrom();
        }
        if (failure instanceof RaftException.ForeignPosition) {
            return "FOREIGN_POSITION";
        }
        if (failure instanceof Denied denied) {
            return "REJECTED " + DENIED + denied.reason();
        }
        if (failure instanceof RaftException.Rejected) {
            return "REJECTED";
        }
        if (failure instanceof RaftException.SessionExpired) {
            return "SESSION_EXPIRED";
        }
        if (failure instanceof RaftException.ResultLost) {
            return "RESULT_LOST";
        }
        return failure.isDefinitelyNotDone() ? "CLOSED" : "UNKNOWN";
    }

    /** The number at the start, or 1 if there is none, for no watch can begin before that. */
    private static long availableFrom(String text) {
        Matcher number = NUMBER.matcher(text);
        return number.lookingAt() ? Long.parseLong(number.group()) : 1;
    }

    /** Decodes an application error, or a refused setup. After any other failure, the outcome is unknown. */
    public static RaftException decode(String node, Throwable error) {
        if (error instanceof RaftException known) {
            return known;
        }
        return error instanceof ApplicationErrorException || error instanceof RejectedSetupException
                ? decode(node, String.valueOf(error.getMessage()), error)
                : new RaftException.OutcomeUnknown(node + " gave no answer: " + describe(error), error);
    }

    private static String describe(Throwable error) {
        return error instanceof ClosedChannelException
                ? "the connection was closed. If it never answers, check that this is its Raft port"
                : error.toString();
    }

    /**
     * A member refuses a route that it does not know, and lists those that it does. One of another cluster does so too,
     * but its routes have another start.
     */
    public static RaftException withAdvice(
            RaftException.Rejected refused, String prefix, ClientRequest.Operation operation) {
        return isUnknownRoute(refused, prefix)
                ? new RaftException.Rejected(
                        "The member must be upgraded: its release does not know the request '" + operation.route()
                                + "'. It said: " + refused.getMessage(),
                        refused)
                : refused;
    }

    /** Whether a failure is a rejection that any member would give. The wire has no code for an unknown route. */
    public static boolean isAboutRequest(Throwable failure) {
        return failure.getClass() == RaftException.Rejected.class
                && !String.valueOf(failure.getMessage()).contains(ROUTE_LIST);
    }

    public static boolean isUnknownRoute(Throwable failure, String prefix) {
        return failure instanceof RaftException.Rejected
                && String.valueOf(failure.getMessage()).contains(prefix + "[");
    }

    /** Explains the refusal of a node whose cluster or group has another name; returns any other failure as it is. */
    public static RaftException withOtherName(RaftException failure, String node, String prefix) {
        if (!(failure instanceof RaftException.Rejected) || isUnknownRoute(failure, prefix)) {
            return failure;
        }
        Matcher known = KNOWN_ROUTES.matcher(String.valueOf(failure.getMessage()));
        return known.find()
                ? new RaftException.Rejected(
                        node + " belongs to the cluster named " + known.group(1) + ", group " + known.group(2)
                                + ": correct the client's cluster name, group or seeds. It said: "
                                + failure.getMessage(),
                        failure)
                : failure;
    }

    private static RaftException rejected(String node, String text, @Nullable Throwable error) {
        for (Reason reason : Reason.values()) {
            String start = DENIED + reason + " ";
            if (text.startsWith(start)) {
                return new Denied(reason, node + ": " + text.substring(start.length()));
            }
        }
        // Applications show a rejection to their users. Only an unknown route is about the member, not the request.
        return new RaftException.Rejected(text.contains(ROUTE_LIST) ? node + ": " + text : text, error);
    }

    public static RaftException decode(String node, String text, @Nullable Throwable error) {
        int space = text.indexOf(' ');
        String message = node + ": " + text.substring(space + 1);
        return switch (space < 0 ? "" : text.substring(0, space).toUpperCase(Locale.ROOT)) {
            case "NOT_LEADER", "UNAVAILABLE", "CLOSED" -> new RaftException.Unavailable(message);
            case "OVERLOADED" -> new RaftException.Overloaded(message);
            case "COMPACTED" -> new RaftException.Compacted(message, availableFrom(text.substring(space + 1)));
            case "FOREIGN_POSITION" -> new RaftException.ForeignPosition(message);
            case "REJECTED" -> rejected(node, text.substring(space + 1), error);
            case "RESULT_LOST" -> new RaftException.ResultLost(message, error);
            case "SESSION_EXPIRED" -> new RaftException.SessionExpired(message);
            default -> new RaftException.OutcomeUnknown(message, error);
        };
    }

    /** Without an answer, a read was not done: it can be repeated. */
    public static Throwable ofRead(Throwable failure) {
        return failure instanceof RaftException.OutcomeUnknown
                ? new RaftException.Unavailable(String.valueOf(failure.getMessage()))
                : failure;
    }
}
