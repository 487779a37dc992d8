package io.github.reactiveraft.core.runtime.internal.loop;

import java.util.function.Supplier;

/** Times a kind of work, if somebody listens. */
public interface Stopwatch {

    /** Times nothing. */
    Stopwatch NONE = Supplier::get;

    /** Does the work, on this thread. */
    <T> T time(Supplier<T> work);

    /** Reports work that somebody else has timed; from any thread. */
    default void record(long nanos) {}
}
