package io.github.reactiveraft.tables;

import io.github.reactiveraft.tables.internal.value.RangeSpec;
import java.util.List;
import java.util.Optional;

/**
 * Selects rows by the parts of their keys, or by the fields of an index. It is immutable. For keys such as
 * {@code SeatKey(String show, int seat)}:
 *
 * <pre>{@code
 * Range.prefix("hamlet")                        // all seats of one show
 * Range.prefix("hamlet").from(10).before(20)    // its seats 10 to 19
 * Range.all().startingWith("ham").descending()  // the shows whose names begin with "ham", backwards
 * }</pre>
 *
 * <p>The <em>parts</em> of a key are its fields in order, here the show and the seat. The bounds {@link #from},
 * {@link #before} and {@link #upTo} apply to the parts that follow the prefix, and each one narrows the range. You can
 * pass a whole key instead of listing its parts. A part of the wrong type causes an {@link IllegalArgumentException}
 * when the range is used. Applications do not implement this interface.
 */
public interface Range {

    /** Selects every row. */
    static Range all() {
        return prefix();
    }

    /**
     * Selects the rows whose key or index fields begin with the given values. To match the start of a string, use
     * {@link #startingWith}.
     */
    static Range prefix(Object... parts) {
        return new ImmutableRange(new RangeSpec(List.of(parts), List.of(), null, false));
    }

    /** Returns this range with an inclusive lower bound for the fields that follow the prefix. */
    Range from(Object... parts);

    /** Returns this range with an exclusive upper bound for the fields that follow the prefix. */
    Range before(Object... parts);

    /** Returns this range with an inclusive upper bound for the fields that follow the prefix. */
    Range upTo(Object... parts);

    /**
     * Narrows this range to the rows in which the first field after the prefix is a string that begins with the given
     * text.
     */
    Range startingWith(String text);

    /**
     * Narrows this range to the rows that follow a {@link Page}. If the cursor is malformed, or comes from another
     * table, index, prefix or direction, the handler that uses the range ends with a {@link Refusal}.
     *
     * @param cursor the page's {@link Page#next}; empty for the first page
     */
    Range after(Optional<String> cursor);

    /** Returns this range in descending order. */
    Range descending();
}
