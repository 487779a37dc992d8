package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import java.nio.ByteBuffer;

/**
 * A codec for any type that a service can store, such as a record or a sealed interface of records. It is for state
 * machines that you write yourself; a {@link RecordMachine} needs none.
 *
 * <p>Equal values give equal bytes. A field with its {@link Default} is left out, so old bytes stay readable, and a
 * value keeps its bytes when such a field is added. Decoding refuses a field that the type does not have, so a command
 * that uses a new field needs a {@link io.github.reactiveraft.api.StateMachine#commandVersion command version}. Decoded
 * collections are unmodifiable.
 *
 * @param <T> the type of the values
 */
public final class JsonCodec<T> implements Codec<T> {

    private final JsonType type;

    private JsonCodec(JsonType type) {
        this.type = type;
    }

    /**
     * Returns the codec of a type.
     *
     * @throws IllegalArgumentException if the type, or a part of it, is not supported
     */
    public static <T> Codec<T> of(Class<T> type) {
        return new JsonCodec<>(TypeMapper.of(type));
    }

    @Override
    public byte[] encode(T value) {
        return type.encode(value, Scope.LENIENT);
    }

    @Override
    @SuppressWarnings("unchecked") // Class.cast would refuse the boxes of primitives.
    public T decode(ByteBuffer bytes) {
        return (T) type.decode(Codec.bytes().decode(bytes), Scope.STRICT);
    }
}
