package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import org.jspecify.annotations.Nullable;

/**
 * The types of a command or a query.
 *
 * @param result null for {@link Void}
 * @param title such as "command Pay", which would be slow to make for each run
 */
public record Signature(RecordType request, @Nullable JsonType result, String title) {

    private static final ClassValue<Signature> SIGNATURES = new ClassValue<>() {
        @Override
        protected Signature computeValue(Class<?> type) {
            boolean isCommand = Command.class.isAssignableFrom(type);
            if (isCommand && Query.class.isAssignableFrom(type)) {
                throw new IllegalArgumentException(type.getName() + " cannot be both a Command and a Query");
            }
            RecordType request = TypeMapper.record(type);
            return new Signature(
                    request,
                    TypeMapper.argument(type, isCommand ? Command.class : Query.class),
                    (isCommand ? "command " : "query ") + request.name());
        }
    };

    /** Throws {@link IllegalArgumentException} if a type is not supported. */
    public static Signature of(Class<?> type) {
        return SIGNATURES.get(type);
    }

    /** <code>{"Hold": {...}}</code>. Throws {@link InvalidValueException}. */
    public static JsonMessage message(Object request) {
        return new JsonMessage(of(request.getClass()).request.encodeTagged(request));
    }

    public String name() {
        return request.name();
    }

    /** Reads a message whose name is that of this request. Throws {@link InvalidValueException}. */
    public Object read(byte[] message, Scope scope) {
        return request.decodeTagged(message, scope);
    }

    public byte[] encodeResult(@Nullable Object value, Scope scope) {
        return value == null || result == null ? Json.utf8("null") : result.encode(value, scope);
    }
}
