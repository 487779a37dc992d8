package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Bytes;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Calls the application's codecs and limits the size of their output. If a codec throws, only that command, query or
 * result fails.
 */
public final class PayloadCodec {

    /**
     * For values that members forward to each other: their size was checked, or will be, by the member that talks to
     * the client.
     */
    public static final PayloadCodec OF_MEMBERS = new PayloadCodec(RaftLimits.MOST_ENTRY_BYTES);

    private final int maxBytes;

    /** @param maxBytes the most bytes of one value */
    public PayloadCodec(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Encodes, or throws {@link RaftException.Rejected}. */
    public <T> Bytes encode(Supplier<Codec<T>> codec, T value) {
        Bytes bytes;
        try {
            bytes = Bytes.of(Objects.requireNonNull(codec.get().encode(value), "the codec returned null"));
        } catch (Throwable thrown) {
            throw new RaftException.Rejected("Cannot be encoded: " + thrown + by(codec), thrown);
        }
        checkSize(bytes);
        return bytes;
    }

    private static String by(Supplier<?> codec) {
        return codec instanceof NamedCodec<?> named ? ", in the " + named.name() : "";
    }

    /**
     * Like {@link #encode}, for a caller's command or query. Below the methods that end in "Request",
     * {@link Codec#utf8} refuses a text that it would have to change.
     */
    public <T> Bytes encodeRequest(Supplier<Codec<T>> codec, T request) {
        return encode(codec, request);
    }

    /** Encodes a caller's value for a request, and throws what the codec throws. */
    public static <T> byte[] encodeForRequest(Codec<T> codec, T value) {
        return codec.encode(value);
    }

    /** Like {@link #unshared}, for a command or query that is encoded later, when its caller may have modified it. */
    public static <T> T unsharedRequest(Supplier<Codec<T>> codec, T request) {
        return unshared(codec, request);
    }

    /** See {@link Codec#unsharedCopy}. If the codec cannot copy the value, it is still of use in this process. */
    public static <T> T unshared(Supplier<Codec<T>> codec, T value) {
        try {
            return Objects.requireNonNullElse(codec.get().unsharedCopy(value), value);
        } catch (Throwable unencodable) {
            return value;
        }
    }

    /** Throws {@link RaftException.Rejected} if there are too many bytes. */
    public void checkSize(Bytes bytes) {
        if (bytes.length() > maxBytes) {
            throw new RaftException.Rejected(
                    "Takes " + bytes.length() + " bytes, more than the " + maxBytes + " allowed", null);
        }
    }

    /** Decodes a command or a query, or throws {@link RaftException.Rejected}. */
    public <T> T decode(Supplier<Codec<T>> codec, Bytes bytes) {
        try {
            return codec.get().decode(bytes.buffer());
        } catch (Throwable thrown) {
            throw FailureReason.UNDECODABLE.attachTo(
                    new RaftException.Rejected("Cannot be decoded: " + thrown + by(codec), thrown));
        }
    }

    /** Decodes a result, answer or change, or throws {@link RaftException.Rejected}, also for null. */
    public <T> T decodeResult(Supplier<Codec<T>> codec, Bytes bytes) {
        T result = decode(codec, bytes);
        if (result == null) {
            throw FailureReason.UNDECODABLE.attachTo(
                    new RaftException.Rejected("Cannot be decoded: the codec returned null" + by(codec), null));
        }
        return result;
    }

    /**
     * Encodes the result of an executed command. An error is {@link RaftException.ResultLost}, never "definitely not
     * done".
     */
    public <T> Bytes encodeDone(Supplier<Codec<T>> codec, T result) {
        try {
            return encode(codec, result);
        } catch (RaftException unsendable) {
            throw new RaftException.ResultLost(
                    "Done, but the result cannot be sent: " + unsendable.getMessage(), unsendable);
        }
    }

    /** Decodes the result of an executed command, with the same error. */
    public <T> T decodeDone(Supplier<Codec<T>> codec, Bytes result) {
        try {
            return decodeResult(codec, result);
        } catch (RaftException unreadable) {
            throw new RaftException.ResultLost(
                    "Done, but the result is unreadable: " + unreadable.getMessage(), unreadable);
        }
    }
}
