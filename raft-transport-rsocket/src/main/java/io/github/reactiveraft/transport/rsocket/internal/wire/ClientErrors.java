package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.internal.compat.LegacyOverload;
import io.github.reactiveraft.api.internal.compat.ReleasedTexts;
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

    /** The data of a setup frame that asks for a {@link FailureReason} behind the code, as in {@code CODE:REASON}. */
    public static final String WITH_REASONS = "raft-reasons";

    /** Follows {@code REJECTED}, so that clients which do not know it still see that nothing was done. */
    private static final String DENIED = "DENIED ";

    private ClientErrors() {}

    public static ApplicationErrorException encode(RaftException failure, boolean withReason) {
        return new ApplicationErrorException(text(failure, withReason));
    }

    /** The text of an error. Only a client that has asked for a reason may get one: others could not parse it. */
    public static String text(RaftException failure, boolean withReason) {
        if (withReason && failure instanceof RaftException.Overloaded) {
            // The reason is not derived from the message here, because that is slow and overloads come in floods.
            FailureReason reason = FailureReason.of(failure);
            return text(
                    "OVERLOADED:" + (reason == FailureReason.LONG_WAIT ? reason.name() : LegacyOverload.KEEP_TICKET),
                    failure);
        }
        String reason = withReason ? ReleasedTexts.nameToSend(failure) : "";
        return reason.isEmpty() ? text(failure) : text(failure).replaceFirst(" ", ":" + reason + " ");
    }

    public static String text(RaftException failure) {
        return text(code(failure), failure);
    }

    private static String text(String code, RaftException failure) {
        String message = String.valueOf(failure.getMessage());
        return code + " " + message.substring(0, Math.min(message.length(), MAX_LENGTH));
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

    /** Whether a failure is a rejection that any member would give. */
    public static boolean isAboutRequest(Throwable failure) {
        return failure.getClass() == RaftException.Rejected.class
                && !FailureReason.UNKNOWN_ROUTE.isReasonOf(failure)
                && !FailureReason.OTHER_CLUSTER_NAME.isReasonOf(failure);
    }

    public static boolean isUnknownRoute(Throwable failure, String prefix) {
        return failure instanceof RaftException.Rejected
                && ReleasedTexts.routesOf(failure).stream()
                        .anyMatch(known -> known.prefix().equals(prefix));
    }

    /** Explains the refusal of a node whose cluster or group has another name; returns any other failure as it is. */
    public static RaftException withOtherName(RaftException failure, String node, String prefix) {
        ReleasedTexts.Routes known = ReleasedTexts.routesOf(failure).orElse(null);
        if (!(failure instanceof RaftException.Rejected)
                || known == null
                || known.prefix().equals(prefix)) {
            return failure;
        }
        RaftException explained = new RaftException.Rejected(
                node + " belongs to the cluster named " + known.cluster() + ", group " + known.group()
                        + ": correct the client's cluster name, group or seeds. It said: " + failure.getMessage(),
                failure);
        boolean isSameCluster = prefix.startsWith("raft/v1/" + known.cluster() + "/");
        return isSameCluster ? explained : FailureReason.OTHER_CLUSTER_NAME.attachTo(explained);
    }

    private static RaftException rejected(String node, String text, FailureReason why, @Nullable Throwable error) {
        for (Reason reason : Reason.values()) {
            String start = DENIED + reason + " ";
            if (text.startsWith(start)) {
                return new Denied(reason, node + ": " + text.substring(start.length()));
            }
        }
        // Applications show a rejection to their users. Only an unknown route is about the member, not the request.
        return new RaftException.Rejected(why == FailureReason.UNKNOWN_ROUTE ? node + ": " + text : text, error);
    }

    public static RaftException decode(String node, String text, @Nullable Throwable error) {
        int space = text.indexOf(' ');
        String[] code = text.substring(0, Math.max(space, 0)).split(":", 2);
        String words = text.substring(space + 1);
        String name = code.length > 1 ? code[1] : "";
        FailureReason reason =
                code[0].equals("OVERLOADED") ? FailureReason.named(name) : ReleasedTexts.reasonOf(name, words);
        String message = node + ": " + words;
        return reason.attachTo(
                switch (code[0].toUpperCase(Locale.ROOT)) {
                    case "NOT_LEADER", "UNAVAILABLE", "CLOSED" -> new RaftException.Unavailable(message);
                    case "OVERLOADED" -> LegacyOverload.decode(message, name);
                    case "COMPACTED" -> new RaftException.Compacted(message, availableFrom(words));
                    case "FOREIGN_POSITION" -> new RaftException.ForeignPosition(message);
                    case "REJECTED" -> rejected(node, words, reason, error);
                    case "RESULT_LOST" -> new RaftException.ResultLost(message, error);
                    case "SESSION_EXPIRED" -> new RaftException.SessionExpired(message);
                    default -> new RaftException.OutcomeUnknown(message, error);
                });
    }

    /** Without an answer, a read was not done: it can be repeated. */
    public static Throwable ofRead(Throwable failure) {
        return failure instanceof RaftException.OutcomeUnknown
                ? new RaftException.Unavailable(String.valueOf(failure.getMessage()))
                : failure;
    }
}
