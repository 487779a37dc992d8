package io.github.reactiveraft.benchmarks.jraft;

/**
 * A member's answer to a request.
 *
 * @param outcome 0 if it was done
 * @param sum the sum after the request, if it was done
 */
record Answer(byte outcome, long sum) {

    /** Nothing was done, because the member does not lead. */
    static final Answer NOT_LEADER = new Answer((byte) 1, 0);

    /** Not done, or unknown. */
    static final Answer FAILED = new Answer((byte) 2, 0);

    static Answer done(long sum) {
        return new Answer((byte) 0, sum);
    }

    boolean isDone() {
        return outcome == 0;
    }
}
