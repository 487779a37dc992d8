package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;

/**
 * Turns values into bytes and back. The bytes are kept in the log and in snapshots, so a codec must still read what its
 * earlier versions wrote. Called on any thread; must not block and must not keep the buffer.
 *
 * @param <T> the type of the values
 */
public interface Codec<T> {

    /**
     * Encodes a value into a new array, which then belongs to the caller.
     *
     * @throws RuntimeException if the value cannot be encoded; the command or query is then refused and nothing is
     *     logged
     */
    byte[] encode(T value);

    /**
     * Decodes the bytes between the buffer's position and its limit. The buffer is read-only and valid only during the
     * call.
     *
     * @throws RuntimeException if the bytes are not the encoding of a value
     */
    T decode(ByteBuffer bytes);

    /**
     * Decodes a value that may be large, such as the writes of a {@link LeaderExecution} in several entries of the log.
     * By default, it joins them and calls {@link #decode}. Override it to save that copy.
     *
     * @param parts the bytes in their order; the list and its arrays belong to the codec from now on
     */
    default T decodeParts(List<byte[]> parts) {
        ByteBuffer whole =
                ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(whole::put);
        return decode(whole.flip().asReadOnlyBuffer());
    }

    /**
     * The length of what {@link #encode} returns. A node asks this of each change that it keeps for watchers, so
     * override it if the length is known without encoding.
     */
    default int encodedLength(T value) {
        return encode(value).length;
    }

    /**
     * A value that the application may modify without affecting this one. A node hands out its results, answers and
     * changes through this method. By default, it returns texts, numbers, enums and records of those as they are, and
     * encodes and decodes anything else. Override it to return other immutable values as they are.
     */
    default T unsharedCopy(T value) {
        return ImmutableValues.has(value)
                ? value
                : decode(ByteBuffer.wrap(encode(value)).asReadOnlyBuffer());
    }

    /** A codec made of two functions. {@code encode} may return an array that belongs to the value: it is copied. */
    static <T> Codec<T> of(Function<T, byte[]> encode, Function<ByteBuffer, T> decode) {
        return BuiltInCodecs.of(encode, decode);
    }

    /** A {@code long} in eight bytes, big-endian. */
    static Codec<Long> int64() {
        return BuiltInCodecs.INT64;
    }

    /**
     * A string in UTF-8. Malformed bytes are refused, not replaced. So is an unpaired surrogate in a command or a
     * query. In what the state machine makes itself, such as a snapshot, it becomes a question mark.
     */
    static Codec<String> utf8() {
        return BuiltInCodecs.UTF8;
    }

    /** Bytes as they are. */
    static Codec<byte[]> bytes() {
        return BuiltInCodecs.BYTES;
    }
}
