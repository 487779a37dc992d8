package io.github.reactiveraft.benchmarks.jraft;

/**
 * A member's answer to a request.
 *
 * @param outcome the outcome
 * @param sum the sum after the request, if it was done
 */
record Answer(Outcome outcome, long sum) {

    enum Outcome {
        DONE(0),
        /** Nothing was done, because the member does not lead. */
        NOT_LEADER(1),
        /** Not done, or unknown. */
        FAILED(2);

        final byte code;

        Outcome(int code) {
            this.code = (byte) code;
        }

        static Outcome of(byte code) {
            return switch (code) {
                case 0 -> DONE;
                case 1 -> NOT_LEADER;
                default -> FAILED;
            };
        }
    }
}
