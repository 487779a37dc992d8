package io.github.reactiveraft.tables;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a record's field a default value, which is used when the field is missing from the JSON, as in rows that were
 * written before the field was added. A field with this value is left out of the JSON, so a default cannot be changed
 * later.
 *
 * <pre>{@code
 * record Seat(String customer, @Default("0") int price, @Default("[]") List<String> extras) {}
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
// Kotlin can annotate only the field, and its compiler copies that annotation to the component.
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Default {

    /** The value as text, without quotes; {@code []} for a list or a set, and <code>{}</code> for a map. */
    String value();
}
