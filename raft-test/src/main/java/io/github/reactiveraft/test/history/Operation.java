package io.github.reactiveraft.test.history;

import java.util.Objects;

/**
 * One operation of a client and its outcome. Times are nanoseconds on one clock for the whole history. Operations with
 * equal times count as concurrent, so a coarse clock causes no false alarm.
 *
 * @param client who called; only for reports, as a client may have several operations open
 * @param key the object that it is about; operations with different keys are independent
 * @param input what was asked
 * @param calledAt the time of the call
 * @param outcome what is known about the result
 * @param <I> inputs; reports use their {@code toString}
 * @param <O> outputs; reports use their {@code toString}
 */
public record Operation<I, O>(String client, String key, I input, long calledAt, Outcome<O> outcome) {

    /** Rejects an operation that returned before its call. */
    public Operation {
        Objects.requireNonNull(client, "client");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(input, "input");
        if (outcome.returnedAt() < calledAt) {
            throw new IllegalArgumentException(input + " of " + client + " returned at " + outcome.returnedAt()
                    + ", before its call at " + calledAt);
        }
    }

    /** Returns a readable line, such as {@code c1: read -> 5 [10, 20]}. */
    @Override
    public String toString() {
        O output = outcome.output();
        if (output != null) {
            return client + ": " + input + " -> " + output + " [" + calledAt + ", " + outcome.returnedAt() + "]";
        }
        String doubt = outcome.isCertain() ? "known to have happened" : "may have happened";
        return client + ": " + input + " [" + calledAt + ", no answer, " + doubt + "]";
    }
}
