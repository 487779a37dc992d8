package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.session.PayloadCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An encoded value of the application. Immutable. A large one is a chain of parts, because G1 rounds each array of half
 * a region or more up to whole regions, which could double the heap that the quota needs.
 */
final class EncodedValue {
    static final EncodedValue EMPTY = new EncodedValue(new byte[0]);

    private static final int PART_BYTES = 64 << 10;

    private final byte[] part;
    private final @Nullable EncodedValue rest;
    private final int length;

    /** Copies the bytes. */
    EncodedValue(byte[] bytes) {
        this(ByteBuffer.wrap(bytes));
    }

    /** Copies the remaining bytes. */
    EncodedValue(ByteBuffer bytes) {
        length = bytes.remaining();
        Limits.check("The size of a value in bytes", length, 0, Limits.VALUE_BYTES);
        part = new byte[Math.min(length, PART_BYTES)];
        bytes.get(part);
        rest = bytes.hasRemaining() ? new EncodedValue(bytes) : null;
    }

    static <T> EncodedValue of(Codec<T> codec, T value) {
        return new EncodedValue(PayloadCodec.encodeForRequest(codec, value));
    }

    ByteBuffer buffer() {
        return (rest == null
                        ? ByteBuffer.wrap(part)
                        : writeTo(ByteBuffer.allocate(length)).flip())
                .asReadOnlyBuffer();
    }

    ByteBuffer writeTo(ByteBuffer out) {
        out.put(part);
        return rest == null ? out : rest.writeTo(out);
    }

    int length() {
        return length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EncodedValue blob && Arrays.equals(part, blob.part) && Objects.equals(rest, blob.rest);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(part) + Objects.hashCode(rest);
    }

    @Override
    public String toString() {
        return length + " bytes";
    }
}
