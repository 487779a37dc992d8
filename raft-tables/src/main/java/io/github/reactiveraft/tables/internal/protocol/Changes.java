package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.value.MessageBytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;

/**
 * The changes that watchers get. Each table and each type of event is a topic, whose changes are numbered from 1, so
 * that a client notices a gap.
 *
 * <pre>{@code
 * {"topic":"table/seats","number":7,"key":...,"value":...}
 * {"topic":"table/seats","number":8,"key":...,"expired":false}
 * {"topic":"event/Sold","number":1,"value":...}
 * }</pre>
 */
public final class Changes {

    private static final byte[] KEY = Json.utf8(",\"key\":");
    private static final byte[] VALUE = Json.utf8(",\"value\":");
    private static final byte[] END = {'}'};
    private static final byte[][] EXPIRED = {Json.utf8(",\"expired\":true}")};
    private static final byte[][] REMOVED = {Json.utf8(",\"expired\":false}")};

    private Changes() {}

    public static String tableTopic(String table) {
        return "table/" + table;
    }

    public static String eventTopic(String type) {
        return "event/" + type;
    }

    public static JsonMessage put(String topic, long number, byte[] key, byte @Nullable [] sortable, byte[][] value) {
        return new JsonMessage(Json.concat(start(topic, number), KEY, key, VALUE), closed(value), sortable);
    }

    public static JsonMessage removal(
            String topic, long number, byte[] key, byte @Nullable [] sortable, boolean isExpired) {
        return new JsonMessage(Json.concat(start(topic, number), KEY, key), isExpired ? EXPIRED : REMOVED, sortable);
    }

    public static JsonMessage event(String topic, long number, byte[][] value) {
        return new JsonMessage(Json.concat(start(topic, number), VALUE), closed(value), null);
    }

    private static byte[][] closed(byte[][] value) {
        byte[][] rest = Arrays.copyOf(value, value.length + 1);
        rest[value.length] = END;
        return rest;
    }

    private static byte[] start(String topic, long number) {
        return Json.utf8(MessageBytes.CHANGE_START + topic + "\",\"number\":" + number);
    }

    public static long numberOf(byte[] change) {
        return Json.readStart(change, in -> field(in, "number").getLongValue());
    }

    /** Moves to the value of a later field of the change. */
    public static JsonParser field(JsonParser in, String name) {
        for (String next = in.nextName(); !name.equals(next); next = in.nextName()) {
            if (next == null) {
                throw new InvalidValueException("the change has no field '" + name + "'");
            }
            in.nextToken();
            in.skipChildren();
        }
        in.nextToken();
        return in;
    }
}
