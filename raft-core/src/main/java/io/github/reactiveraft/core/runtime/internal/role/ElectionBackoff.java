package io.github.reactiveraft.core.runtime.internal.role;

import java.time.Duration;

/**
 * Doubles the election timeouts with each term that has ended without a leader. Storing a term and its votes can take
 * longer than the timeout, and then each candidate would start over before its votes arrive. A term begins only after a
 * successful pre-vote, so a member that is cut off does not back off. On the loop only.
 */
final class ElectionBackoff {

    /** The timeout grows up to eightfold. More would also delay the election after a fault has ended. */
    private static final int MAX_DOUBLINGS = 3;

    private long term;

    /** The terms since the last one with a leader, the present one included. */
    private int termCount;

    /** This node has led in this term, or has heard its leader. */
    void onLeader(long ledTerm) {
        term = ledTerm;
        termCount = 0;
    }

    /** The timeout with its doublings. The first term after a leader has none, so a usual fail-over is no slower. */
    Duration extend(Duration timeout, long presentTerm) {
        if (presentTerm != term) {
            term = presentTerm;
            termCount = Math.min(termCount + 1, MAX_DOUBLINGS + 1);
        }
        return timeout.multipliedBy(1L << Math.max(0, termCount - 1));
    }
}
