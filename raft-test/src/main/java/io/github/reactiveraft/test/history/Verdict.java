package io.github.reactiveraft.test.history;

/** The result of a check. Only {@link Linearizable} is a pass. For the others, {@code toString} says why. */
public sealed interface Verdict {

    /** How much was checked. */
    Figures figures();

    /** Whether the history is linearizable; false if that is unknown. */
    default boolean isLinearizable() {
        return this instanceof Linearizable;
    }

    /**
     * The history is linearizable.
     *
     * @param figures how much was checked
     */
    record Linearizable(Figures figures) implements Verdict {}

    /**
     * The history is not linearizable.
     *
     * @param figures how much was checked until the violation was found
     * @param counterexample the first violation
     */
    record Violated(Figures figures, Counterexample counterexample) implements Verdict {

        @Override
        public String toString() {
            return counterexample.toString();
        }
    }

    /**
     * No violation was found, but the checker gave up on at least one key: it has too many concurrent operations, or
     * too many with an unknown outcome.
     *
     * @param figures how much was checked
     * @param reason which key was given up, and after how much work
     */
    record Unknown(Figures figures, String reason) implements Verdict {

        @Override
        public String toString() {
            return "Not known whether it is linearizable: " + reason;
        }
    }

    /**
     * How much was checked.
     *
     * @param operationCount the operations of all keys that were checked to the end
     * @param longestPartition the number of operations of the largest key
     * @param configurationCount the configurations visited, including those of keys that were given up
     */
    record Figures(long operationCount, int longestPartition, long configurationCount) {}
}
