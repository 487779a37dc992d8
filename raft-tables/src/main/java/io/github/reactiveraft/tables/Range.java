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
 * <p>Bounds give the parts that follow the prefix, and each one narrows the range. A whole key may stand for all its
 * parts. A part of the wrong type causes an {@link IllegalArgumentException} when the range is used. Applications do
 * not implement this interface.
 */
public interface Range {

    /** Every row. */
    static Range all() {
        return prefix();
    }

    /** The rows whose first parts are equal to these. To match the start of a string, use {@link #startingWith}. */
    static Range prefix(Object... parts) {
        return new ImmutableRange(new RangeSpec(List.of(parts), List.of(), null, false));
    }

    /** Only rows from these parts on, inclusive. */
    Range from(Object... parts);

    /** Only rows before these parts, exclusive. */
    Range before(Object... parts);

    /** Only rows up to these parts, inclusive. */
    Range upTo(Object... parts);

    /** Only rows in which the part after the prefix is a string that begins with this text. */
    Range startingWith(String text);

    /**
     * Only the rows that follow a {@link Page}. A text that is no cursor of the same table or index, prefix and
     * direction ends the handler with a {@link Refusal}.
     *
     * @param cursor the page's {@link Page#next}; empty for the first page
     */
    Range after(Optional<String> cursor);

    /** The same rows, from the last to the first. */
    Range descending();
}
