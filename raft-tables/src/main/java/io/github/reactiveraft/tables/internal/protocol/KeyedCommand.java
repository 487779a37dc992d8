package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.RawJson;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import java.util.Arrays;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A command and its idempotency key, if it has one: <code>{"raft-once":{"key":"k","command":{"Pay":{...}}}}</code>.
 *
 * @param command the JSON of the command itself
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record KeyedCommand(@Nullable String key, byte[] command, KeyOptions options) {

    public static final int MAX_KEY_LENGTH = 255;

    private static final String NAME = "raft-once";
    private static final JsonType TEXT = TypeMapper.of(String.class);
    private static final JsonType OPTIONS = TypeMapper.of(KeyOptions.class);

    /** Throws {@link InvalidValueException} for a key that is empty or too long. */
    public KeyedCommand {
        checkLength(key);
        options.alias().ifPresent(KeyedCommand::checkLength);
        options.sharedKey().ifPresent(KeyedCommand::checkLength);
        if (options.sharedKey().filter(shared -> shared.equals(key)).isPresent()) {
            throw new InvalidValueException("The shared key must differ from the key");
        }
    }

    public KeyedCommand(@Nullable String key, byte[] command) {
        this(key, command, KeyOptions.NONE);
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
        SortedMap<String, byte[]> fields =
                RawJson.fields(RawJson.fields(message).getOrDefault(NAME, new byte[0]));
        byte[] key = fields.remove("key");
        byte[] command = fields.remove("command");
        if (key == null || command == null) {
            throw new InvalidValueException(NAME + " needs the fields 'key' and 'command'");
        }
        return new KeyedCommand(
                (String) TEXT.decode(key),
                command,
                fields.isEmpty() ? KeyOptions.NONE : (KeyOptions) OPTIONS.decode(RawJson.object(fields), Scope.STRICT));
    }

    public static boolean hasKey(byte[] message) {
        return Json.hasTag(message, NAME);
    }

    /** Whether a message that begins with these bytes may have an idempotency key. True if they end within its name. */
    public static boolean mayHaveKey(byte[] start) {
        try {
            return hasKey(start);
        } catch (InvalidValueException cutOff) {
            return true;
        }
    }

    public JsonMessage message() {
        return new JsonMessage(
                key == null
                        ? command
                        : Json.concat(
                                Json.utf8("{\"" + NAME + "\":{\"key\":"),
                                TEXT.encode(key, Scope.LENIENT),
                                optionFields(),
                                Json.utf8(",\"command\":"),
                                command,
                                Json.utf8("}}")));
    }

    /** The JSON fields of the options that are set, each after a comma. */
    private byte[] optionFields() {
        if (options.equals(KeyOptions.NONE)) {
            return new byte[0];
        }
        byte[] object = OPTIONS.encode(options, Scope.LENIENT);
        return Json.concat(Json.utf8(","), Arrays.copyOfRange(object, 1, object.length - 1));
    }
}
