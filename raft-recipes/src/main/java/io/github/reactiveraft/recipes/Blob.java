package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** An encoded value of the application. Immutable. */
final class Blob {

    static final Blob EMPTY = new Blob(new byte[0]);

    private final byte[] bytes;

    /** Takes the array over. */
    Blob(byte[] bytes) {
        Limits.check("The size of a value in bytes", bytes.length, 0, Limits.VALUE_BYTES);
        this.bytes = bytes;
    }

    static <T> Blob of(Codec<T> codec, T value) {
        return new Blob(codec.encode(value));
    }

    ByteBuffer buffer() {
        return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
    }

    int length() {
        return bytes.length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Blob blob && Arrays.equals(bytes, blob.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return bytes.length + " bytes";
    }
}
