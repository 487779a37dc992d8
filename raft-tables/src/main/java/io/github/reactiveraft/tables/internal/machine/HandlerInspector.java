package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Transaction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets the test kit try a handler before it runs. It throws an {@link Error} if it finds a mistake. */
public interface HandlerInspector {

    /**
     * Called before each run of a handler.
     *
     * @param name such as {@code command Hold}, {@code query SeatsOf} or {@code migration split-names}
     * @param source the user's function
     * @param call runs the handler, and returns its result or null
     * @param transactions supplies equal transactions that are never committed
     */
    void inspect(String name, Object source, Call call, Supplier<Transaction> transactions);

    /** Gets what a handler has thrown in its real run, or why its transaction could not be committed. */
    default void onFailure(String name, RuntimeException thrown) {}

    /** A handler with its request. */
    interface Call {
        @Nullable
        Object run(Transaction transaction);
    }
}
