package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.tables.internal.protocol.Signature;
import org.jspecify.annotations.Nullable;

/**
 * The code for a command or a query.
 *
 * @param element {@code command NAME}, or {@link Schema#SERVICE} for one that needs no element of its own
 * @param source the user's function, for the test kit
 * @param <T> what it works on
 */
public record Handler<T>(Signature signature, String element, Object source, Code<T> code) {

    /** Returns null for no result. */
    public interface Code<T> {
        @Nullable
        Object run(Object request, T tables);
    }

    public String name() {
        return signature.name();
    }
}
