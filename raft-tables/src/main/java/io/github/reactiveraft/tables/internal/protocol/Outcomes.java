package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.api.RaftException;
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

    /** Ends the message of a {@link RaftException.NewerVersion}, which crosses the network as a plain rejection. */
    public static final String NOT_YET_TEXT = " yet: send it again when all members are upgraded and run";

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
        return text("rejected", why);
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
        if (Json.tagOf(bytes).equals("result")) {
            return type == null ? null : type.decodeResult(bytes);
        }
        throw Json.<RuntimeException>readStart(bytes, in -> switch (Json.openTagged(in)) {
            case "refused" -> refusal(Json.openTagged(in), bytes);
            case "rejected" ->
                in.getString().endsWith(NOT_YET_TEXT)
                        ? new RaftException.NewerVersion(in.getString())
                        : new RaftException.Rejected(in.getString(), null);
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
