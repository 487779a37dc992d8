package io.github.reactiveraft.api;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Function;

/** The codecs that {@link Codec} offers ready-made. */
final class BuiltInCodecs {

    static final Codec<Long> INT64 = new FunctionCodec<>(BuiltInCodecs::encodeInt64, BuiltInCodecs::decodeInt64);

    static final Codec<String> UTF8 = new FunctionCodec<>(BuiltInCodecs::encodeUtf8, BuiltInCodecs::decodeUtf8);

    static final Codec<byte[]> BYTES = new FunctionCodec<>(byte[]::clone, BuiltInCodecs::remaining);

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private BuiltInCodecs() {}

    static <T> Codec<T> of(Function<T, byte[]> encode, Function<ByteBuffer, T> decode) {
        Objects.requireNonNull(encode, "encode");
        return new FunctionCodec<>(
                value -> {
                    byte[] bytes = encode.apply(value);
                    return bytes == null || ImmutableValues.has(value) ? bytes : bytes.clone();
                },
                decode);
    }

    private static byte[] encodeUtf8(String text) {
        int half = unpairedSurrogate(text);
        if (half >= 0 && isWithinRequest()) {
            throw new IllegalArgumentException("The text has an unpaired surrogate at index " + half
                    + ", which UTF-8 cannot encode: cut texts between code points, as with offsetByCodePoints");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Its index, or -1. */
    private static int unpairedSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))
                    && !Character.isSupplementaryCodePoint(text.codePointAt(i))
                    && !(i > 0 && Character.isSurrogatePair(text.charAt(i - 1), text.charAt(i)))) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Whether a caller's command or query is being encoded, perhaps by a codec of the application that uses this one.
     * That caller can be told. An exception in {@code apply} or in a snapshot would stop every member, or fill its
     * disk.
     */
    private static boolean isWithinRequest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().endsWith("Request")
                        && frame.getClassName().equals("io.github.reactiveraft.api.session.PayloadCodec")));
    }

    private static byte[] encodeInt64(long value) {
        byte[] bytes = new byte[Long.BYTES];
        LONG.set(bytes, 0, value);
        return bytes;
    }

    private static Long decodeInt64(ByteBuffer bytes) {
        if (bytes.remaining() != Long.BYTES) {
            throw new IllegalArgumentException("A long takes 8 bytes, but there are " + bytes.remaining());
        }
        return bytes.getLong();
    }

    private static String decodeUtf8(ByteBuffer bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException malformed) {
            throw new IllegalArgumentException("Not UTF-8: " + malformed.getMessage(), malformed);
        }
    }

    private static byte[] remaining(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        return copy;
    }

    record Combined<C, Q, R>(Codec<C> commandCodec, Codec<Q> queryCodec, Codec<R> resultCodec)
            implements Codecs<C, Q, R> {

        Combined {
            Objects.requireNonNull(commandCodec, "commands");
            Objects.requireNonNull(queryCodec, "queries");
            Objects.requireNonNull(resultCodec, "results");
        }
    }

    record FunctionCodec<T>(Function<T, byte[]> encoder, Function<ByteBuffer, T> decoder) implements Codec<T> {

        FunctionCodec {
            Objects.requireNonNull(decoder, "decode");
        }

        @Override
        public byte[] encode(T value) {
            return encoder.apply(value);
        }

        @Override
        public T decode(ByteBuffer bytes) {
            return decoder.apply(bytes);
        }
    }
}
