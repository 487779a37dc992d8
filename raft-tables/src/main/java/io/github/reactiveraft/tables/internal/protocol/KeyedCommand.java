package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.RawJson;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A command and its idempotency key, if it has one: <code>{"raft-once":{"key":"k","command":{"Pay":{...}}}}</code>.
 *
 * @param command the JSON of the command itself
 * @param alias a second key under which the outcome is found and kept
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record KeyedCommand(
        @Nullable String key, byte[] command, @Nullable String alias) {

    public static final int MAX_KEY_LENGTH = 255;

    private static final String NAME = "raft-once";
    private static final JsonType TEXT = TypeMapper.of(String.class);

    /** Throws {@link InvalidValueException} for a key that is empty or too long. */
    public KeyedCommand {
        checkLength(key);
        checkLength(alias);
    }

    public KeyedCommand(@Nullable String key, byte[] command) {
        this(key, command, null);
    }

    private static void checkLength(@Nullable String key) {
        if (key != null && (key.isEmpty() || key.length() > MAX_KEY_LENGTH)) {
            throw new InvalidValueException(
                    "An idempotency key takes 1 to " + MAX_KEY_LENGTH + " characters, but has " + key.length());
        }
    }

    /** Reads a command with or without a key. Throws {@link InvalidValueException}. */
    public static KeyedCommand read(byte[] message) {
        if (!hasKey(message)) {
            return new KeyedCommand(null, message);
        }
        Json.read(message, in -> {
            Json.openTagged(in);
            in.skipChildren();
            Json.closeTagged(in);
            return true;
        });
        Map<String, byte[]> fields = RawJson.fields(RawJson.fields(message).getOrDefault(NAME, new byte[0]));
        byte[] key = fields.get("key");
        byte[] command = fields.get("command");
        byte[] alias = fields.get("alias");
        if (key == null || command == null || fields.size() > (alias == null ? 2 : 3)) {
            throw new InvalidValueException(
                    NAME + " takes the fields 'key', 'command' and perhaps 'alias', and no others");
        }
        return new KeyedCommand((String) TEXT.decode(key), command, alias == null ? null : (String) TEXT.decode(alias));
    }

    public static boolean hasKey(byte[] message) {
        return Json.tagOf(message).equals(NAME);
    }

    public JsonMessage message() {
        return new JsonMessage(
                key == null
                        ? command
                        : Json.concat(
                                Json.utf8("{\"" + NAME + "\":{\"key\":"),
                                TEXT.encode(key, Scope.LENIENT),
                                alias == null
                                        ? new byte[0]
                                        : Json.concat(Json.utf8(",\"alias\":"), TEXT.encode(alias, Scope.LENIENT)),
                                Json.utf8(",\"command\":"),
                                command,
                                Json.utf8("}}")));
    }
}
