package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.internal.compat.ReleasedTexts;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import org.jspecify.annotations.Nullable;

/** The answer to a command or a query: an object with one field, whose name says how it has ended. */
public final class Outcomes {

    private static final byte[] RESULT = Json.utf8("{\"result\":");
    private static final byte[] END = Json.utf8("}");

    /** Clients of all releases recognise {@link #BUSY} by these exact words. A change of the leader causes it too. */
    public static final String BUSY_TEXT = "The service is starting or migrating its data: try again in a moment";

    /** Nothing was done; the client tries again. */
    public static final JsonMessage BUSY = text("unavailable", BUSY_TEXT);

    private Outcomes() {}

    public static JsonMessage result(byte[] json) {
        return new JsonMessage(Json.concat(RESULT, json, END));
    }

    public static JsonMessage refused(String type, byte[] json) {
        return new JsonMessage(Json.tagged("refused", Json.tagged(type, json)));
    }

    public static JsonMessage refused(Refusal refusal) {
        return refused(refusal.type(), Json.utf8(refusal.json()));
    }

    public static boolean isRefusal(ServiceMessage outcome, String type) {
        return outcome.json().startsWith(refusalStart(type));
    }

    private static String refusalStart(String type) {
        return "{\"refused\":{\"" + type + "\":";
    }

    /** The request does not fit the service. */
    public static JsonMessage rejected(String why) {
        return rejected(why, FailureReason.UNSPECIFIED);
    }

    /** A rejection with the message and the reason of an exception. */
    public static JsonMessage rejected(RuntimeException failure) {
        return rejected(String.valueOf(failure.getMessage()), FailureReason.of(failure));
    }

    /**
     * A rejection. Other languages' clients expect one field, so a reason is added only if the text implies another
     * reason.
     */
    public static JsonMessage rejected(String why, FailureReason reason) {
        String more = ReleasedTexts.reasonOf("", why) == reason ? "" : ",\"reason\":\"" + reason + "\"";
        return new JsonMessage(
                Json.tagged("rejected", Json.concat(Json.write(out -> out.writeString(why)), Json.utf8(more))));
    }

    /** The rejection of a request that may be sent again after an upgrade. */
    public static RaftException.Rejected notYet(FailureReason reason, @Nullable String why) {
        return reason.attachTo(new RaftException.NewerVersion(why + ReleasedTexts.NOT_YET));
    }

    /** The rejection of a request that needs this feature level. */
    public static RaftException.Rejected belowLevel(int level) {
        return notYet(FailureReason.FEATURE_LEVEL_TOO_LOW, "The cluster is not at feature level " + level);
    }

    /** A {@link RaftException.NewerVersion} crosses the network as a plain rejection, and gets its class back here. */
    public static RaftException.Rejected rejection(FailureReason reason, String why) {
        return reason.attachTo(
                isNotYet(reason) ? new RaftException.NewerVersion(why) : new RaftException.Rejected(why, null));
    }

    /** Whether an upgrade removes this reason. */
    public static boolean isNotYet(FailureReason reason) {
        return reason == FailureReason.FEATURE_LEVEL_TOO_LOW || reason == FailureReason.NOT_IN_SCHEMA_YET;
    }

    /** The handler has thrown. */
    public static JsonMessage failed(String why) {
        return text("failed", why);
    }

    private static JsonMessage text(String kind, String text) {
        return new JsonMessage(Json.tagged(kind, Json.write(out -> out.writeString(text))));
    }

    /**
     * Returns the result, or throws the exception that the outcome stands for.
     *
     * @param type null to ignore the result
     * @return null if the result is null
     */
    public static @Nullable Object open(ServiceMessage outcome, @Nullable JsonType type) {
        byte[] bytes = JsonMessage.bytesOf(outcome);
        if (Json.hasTag(bytes, "result")) {
            return type == null ? null : type.decodeResult(bytes);
        }
        throw Json.<RuntimeException>readStart(bytes, in -> switch (Json.openTagged(in)) {
            case "refused" -> refusal(Json.openTagged(in), bytes);
            case "rejected" -> {
                String why = in.getString();
                String name = "reason".equals(in.nextName()) ? in.nextStringValue() : null;
                yield rejection(ReleasedTexts.reasonOf(name == null ? "" : name, why), why);
            }
            case "failed" -> new HandlerException(in.getString(), null);
            case "unavailable" -> new RaftException.Unavailable(in.getString());
            default -> new InvalidValueException("this is not the answer of a service");
        });
    }

    private static Refusal refusal(String type, byte[] outcome) {
        String text = Json.text(outcome);
        return Refusal.of(type, text.substring(refusalStart(type).length(), text.length() - 2));
    }
}
