package io.github.reactiveraft.test.history;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the result of an operation. An operation that certainly had no effect has no outcome: it is not
 * part of the history.
 *
 * @param <O> outputs
 */
public sealed interface Outcome<O> {

    /** The return time of an operation without an answer. It may take effect at any time after its call. */
    long NEVER = Long.MAX_VALUE;

    /** The answer, or null if none arrived. */
    @Nullable
    O output();

    /** When the answer arrived, or {@link #NEVER}. */
    long returnedAt();

    /** Whether the operation certainly took effect. */
    boolean isCertain();

    /**
     * The answer arrived, so the operation took effect between its call and this time.
     *
     * @param output the answer
     * @param returnedAt when it arrived
     */
    record Completed<O>(O output, long returnedAt) implements Outcome<O> {

        /** Rejects null as an answer; use a value such as an empty Optional. */
        public Completed {
            Objects.requireNonNull(output, "output");
            if (returnedAt == NEVER) {
                throw new IllegalArgumentException("An answer arrived, so it did at some time");
            }
        }

        @Override
        public boolean isCertain() {
            return true;
        }
    }

    /** No answer, but something else proves that the operation took effect, such as the committed log. */
    record Happened<O>() implements Outcome<O> {

        @Override
        public @Nullable O output() {
            return null;
        }

        @Override
        public long returnedAt() {
            return NEVER;
        }

        @Override
        public boolean isCertain() {
            return true;
        }
    }

    /** No answer arrived. The operation may have taken effect, may take effect later, or may never do so. */
    record Unknown<O>() implements Outcome<O> {

        @Override
        public @Nullable O output() {
            return null;
        }

        @Override
        public long returnedAt() {
            return NEVER;
        }

        @Override
        public boolean isCertain() {
            return false;
        }
    }
}
