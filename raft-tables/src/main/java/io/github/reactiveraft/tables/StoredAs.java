package io.github.reactiveraft.tables;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The name of a record, field, sealed interface, enum or constant in stored data and in JSON. Without this annotation,
 * it is the simple name in Java. To rename something, keep its former name here:
 *
 * <pre>{@code
 * record Seat(@StoredAs("customer") String buyer) {}
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface StoredAs {

    /** The stored name, which may contain letters, digits, {@code _} and {@code -}. */
    String value();
}
