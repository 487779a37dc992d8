package io.github.reactiveraft.tables.internal.value;

import io.github.reactiveraft.tables.internal.store.KeyRange;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a {@code Range} selects.
 *
 * @param cursor the key of the last row of the page before
 */
public record RangeSpec(
        List<Object> prefix, List<Bound> bounds, @Nullable String cursor, boolean isDescending) {

    /** A bound. Its function takes the range so far, and the bytes of the prefix followed by the parts. */
    public record Bound(List<Object> parts, BiFunction<KeyRange, byte[], KeyRange> narrow) {}

    /** Every {@code Range} is one. This keeps its contents out of the API. */
    public interface Holder {
        RangeSpec spec();
    }

    public RangeSpec with(Bound bound) {
        return new RangeSpec(
                prefix, Stream.concat(bounds.stream(), Stream.of(bound)).toList(), cursor, isDescending);
    }
}
