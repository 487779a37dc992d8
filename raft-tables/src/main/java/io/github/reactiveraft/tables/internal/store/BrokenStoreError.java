package io.github.reactiveraft.tables.internal.store;

/** The store contradicts itself. It stops the member, and is never taken for a failure of the handler that met it. */
public final class BrokenStoreError extends AssertionError {

    private static final long serialVersionUID = 1L;

    BrokenStoreError(String message) {
        super(message);
    }
}
