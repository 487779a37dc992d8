package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.value.MessageBytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.io.NumberOutput;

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

    private static final byte[] NOTHING = {};
    private static final byte[] TOPIC = Json.utf8(MessageBytes.CHANGE_START);
    private static final byte[] NUMBER = Json.utf8("\",\"number\":");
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
        return new JsonMessage(start(topic, number, KEY, key, VALUE), closed(value), sortable);
    }

    public static JsonMessage removal(
            String topic, long number, byte[] key, byte @Nullable [] sortable, boolean isExpired) {
        return new JsonMessage(start(topic, number, KEY, key, NOTHING), isExpired ? EXPIRED : REMOVED, sortable);
    }

    public static JsonMessage event(String topic, long number, byte[][] value) {
        return new JsonMessage(start(topic, number, NOTHING, NOTHING, VALUE), closed(value), null);
    }

    private static byte[][] closed(byte[][] value) {
        byte[][] rest = Arrays.copyOf(value, value.length + 1);
        rest[value.length] = END;
        return rest;
    }

    /** The JSON of a change up to its value. It fills one array of the right size, as it runs for each write. */
    private static byte[] start(String topic, long number, byte[] keyLabel, byte[] key, byte[] valueLabel) {
        byte[] name = Json.utf8(topic);
        int length = TOPIC.length + name.length + NUMBER.length + keyLabel.length + key.length + valueLabel.length;
        byte[] start = new byte[length + digitCount(number)];
        int end = append(TOPIC, start, 0);
        end = append(name, start, end);
        end = append(NUMBER, start, end);
        end = NumberOutput.outputLong(number, start, end);
        end = append(keyLabel, start, end);
        end = append(key, start, end);
        append(valueLabel, start, end);
        return start;
    }

    private static int digitCount(long positive) {
        return positive < 10 ? 1 : 1 + digitCount(positive / 10);
    }

    private static int append(byte[] part, byte[] whole, int position) {
        System.arraycopy(part, 0, whole, position, part.length);
        return position + part.length;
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
