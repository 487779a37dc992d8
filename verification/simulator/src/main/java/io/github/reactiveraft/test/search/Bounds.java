package io.github.reactiveraft.test.search;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * How far a search may go. Terms and entries are bounded because everything that creates them is.
 *
 * @param packed four bits for each {@link Limit}, because every state carries what is left of its bounds
 */
public record Bounds(long packed) {

    private static final int BITS = 4;
    private static final int MAX = (1 << BITS) - 1;

    /**
     * Returns these bounds with one limit changed.
     *
     * @throws IllegalArgumentException unless the count is between 0 and 15
     */
    Bounds with(Limit limit, int count) {
        if (count < 0 || count > MAX) {
            throw new IllegalArgumentException("A bound must be between 0 and " + MAX + ", but is " + count);
        }
        return new Bounds((packed & ~((long) MAX << shift(limit))) | ((long) count << shift(limit)));
    }

    int count(Limit limit) {
        return (int) (packed >> shift(limit)) & MAX;
    }

    @SuppressWarnings("EnumOrdinal") // The bits never leave the process.
    private static int shift(Limit limit) {
        return BITS * limit.ordinal();
    }

    @Override
    public String toString() {
        return Arrays.stream(Limit.values())
                .filter(limit -> count(limit) > 0)
                .map(limit -> limit.name().toLowerCase(Locale.ROOT) + "=" + count(limit))
                .collect(Collectors.joining(", "));
    }
}
