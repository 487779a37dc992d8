package io.github.reactiveraft.api;

import java.util.HexFormat;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A random 128-bit id that distinguishes a cluster from all others, even from those with the same name. A cluster gets
 * its id when it is bootstrapped, and a new one when it is restored from a backup or recovered by force. Immutable.
 */
public final class ClusterId {

    private static final int DIGITS = 32;

    private final long high;
    private final long low;

    private ClusterId(long high, long low) {
        this.high = high;
        this.low = low;
    }

    /** The id with these upper and lower 64 bits. */
    public static ClusterId of(long high, long low) {
        return new ClusterId(high, low);
    }

    /** Generates a new random id. */
    public static ClusterId random(RandomGenerator random) {
        return new ClusterId(random.nextLong(), random.nextLong());
    }

    /**
     * Reads what {@link #toString} writes.
     *
     * @throws IllegalArgumentException if the text is not 32 hexadecimal digits
     */
    public static ClusterId parse(String text) {
        if (text.length() != DIGITS || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw new IllegalArgumentException(
                    "A cluster id has " + DIGITS + " hexadecimal digits, but this is '" + text + "'");
        }
        return new ClusterId(
                HexFormat.fromHexDigitsToLong(text, 0, DIGITS / 2),
                HexFormat.fromHexDigitsToLong(text, DIGITS / 2, DIGITS));
    }

    /** The upper 64 bits. */
    public long high() {
        return high;
    }

    /** The lower 64 bits. */
    public long low() {
        return low;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterId id && high == id.high && low == id.low;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(high ^ low);
    }

    /** Returns the id as 32 hexadecimal digits in lower case. */
    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
