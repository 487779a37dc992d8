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
     * Decodes a large value that arrives in several parts, such as the writes of a {@link LeaderExecution} that span
     * several log entries. The default joins the parts and calls {@link #decode}. Override it to avoid that copy.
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
     * The length of what {@link #encode} returns. A node calls this for each change that it keeps for watchers, so
     * override it if the length is known without encoding.
     */
    default int encodedLength(T value) {
        return encode(value).length;
    }

    /**
     * Returns a copy that the application may modify without affecting the original. A node passes results, answers and
     * changes through this method before it hands them out. The default returns strings, numbers, enums and records of
     * those as they are, and copies anything else by encoding and decoding it. Override it to avoid copying other
     * immutable values.
     */
    default T unsharedCopy(T value) {
        return ImmutableValues.has(value)
                ? value
                : decode(ByteBuffer.wrap(encode(value)).asReadOnlyBuffer());
    }

    /**
     * Creates a codec from two functions. {@code encode} may return an internal array of the value, because the codec
     * copies it.
     */
    static <T> Codec<T> of(Function<T, byte[]> encode, Function<ByteBuffer, T> decode) {
        return BuiltInCodecs.of(encode, decode);
    }

    /** Returns a codec that encodes a {@code long} as eight bytes, big-endian. */
    static Codec<Long> int64() {
        return BuiltInCodecs.INT64;
    }

    /**
     * Returns a codec that encodes strings as UTF-8. Decoding throws if the bytes are malformed. Encoding throws if a
     * command or a query contains an unpaired surrogate. In the state machine's own output, such as a snapshot, an
     * unpaired surrogate is replaced by a question mark.
     */
    static Codec<String> utf8() {
        return BuiltInCodecs.UTF8;
    }

    /** Returns a codec that copies byte arrays unchanged. */
    static Codec<byte[]> bytes() {
        return BuiltInCodecs.BYTES;
    }
}
