package io.github.reactiveraft.cli.table;

import java.util.Locale;

/**
 * A column of a table in CSV.
 *
 * @param path such as {@code key}, {@code key.show} or {@code value.price}; no two columns have the same
 * @param field of the key or the value; empty if the column is all of that
 * @param type its name in the schema
 */
record Column(String path, Part part, String field, String type, boolean isRequired) {

    /** No field has a dot in its name, so nobody's own column is taken for this one. */
    static final Column EXPIRY = new Column("row.expiresAt", Part.EXPIRY, "", "Instant", false);

    enum Part {
        KEY,
        VALUE,
        EXPIRY
    }

    /** What people call it, unless another column is called the same. */
    String shortName() {
        return field.isEmpty() ? path : field;
    }

    /** A name without its case, spaces and punctuation, so that "Order ID" is {@code orderId}. */
    static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}.]", "");
    }
}
