package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.api.RaftException.Denied;
import org.jspecify.annotations.Nullable;

/**
 * What the other side of an accepted connection may do.
 *
 * @param <T> what a request claims: for a client what it asks for, for a member the sender
 */
public interface Permissions<T> {

    /** Null if it is allowed. A refusal is counted and logged already. */
    @Nullable
    Denied refusalOf(T claim);

    /** Null if it may learn of this group of a host. */
    default @Nullable Denied refusalOfGroup(String group) {
        return null;
    }

    /** Whether no claim is ever refused, so that a caller need not build one. */
    default boolean allowsAll() {
        return false;
    }

    /** Of a plain connection, whose other side is unknown. */
    static <T> Permissions<T> all() {
        return new Permissions<>() {
            @Override
            public @Nullable Denied refusalOf(T claim) {
                return null;
            }

            @Override
            public boolean allowsAll() {
                return true;
            }
        };
    }
}
