package io.github.reactiveraft.core.runtime.internal.leadership;

import java.time.Duration;

/**
 * What the rounds have shown of a slowness. Five slow rounds in a row confirm it, or more if there are good ones
 * between them.
 *
 * @param score a slow round adds 2, and a good one subtracts 1; the slowness is over at 0
 * @param isConfirmed stays true until it is over
 * @param quietCount the rounds since the latest slow one
 * @param isOfHang whether the disk hung in that round
 */
public record Evidence(int score, boolean isConfirmed, int quietCount, boolean isOfHang) {

    public static final Evidence NONE = new Evidence(0, false, 0, false);

    /** A write that takes this long is a hang, which many fast ones must not hide. */
    public static final long HANG_NANOS = Duration.ofSeconds(1).toNanos();

    private static final int SLOW_SCORE = 2;
    private static final int CONFIRMING_SCORE = 10;
    private static final int MAX_SCORE = 12;

    /** After a hang, so many good rounds do not lower the score, so that recurring hangs add up. */
    private static final int HANG_ROUNDS = 15;

    private static final int REPORTED_ROUNDS = 10;

    /** Evidence is dropped after so many rounds without a slow one, also if they had no figures. */
    private static final int MAX_QUIET_ROUNDS = 120;

    /** Adds a slow round, in which a write of the member took so many nanoseconds. */
    public Evidence afterSlowRound(long write) {
        int more = Math.min(MAX_SCORE, score + SLOW_SCORE);
        return new Evidence(more, isConfirmed || more >= CONFIRMING_SCORE, 0, write >= HANG_NANOS);
    }

    /** Adds a round that was not slow. It counts only if it had a figure that could have shown the slowness. */
    public Evidence afterOtherRound(boolean wasMeasured) {
        int less = wasMeasured && !(isOfHang && quietCount < HANG_ROUNDS) ? score - 1 : score;
        return less <= 0 || quietCount >= MAX_QUIET_ROUNDS
                ? NONE
                : new Evidence(less, isConfirmed, quietCount + 1, isOfHang);
    }

    /** Whether more than a single round was slow. */
    public boolean isLikely() {
        return isConfirmed || score > SLOW_SCORE;
    }

    /** Whether it is confirmed, and the last slow round is recent enough to tell an operator about the present. */
    public boolean isWorthReporting() {
        return isConfirmed && quietCount < (isOfHang ? HANG_ROUNDS : REPORTED_ROUNDS);
    }

    /** Whether one of the last two rounds was slow. */
    public boolean isOngoing() {
        return score > 0 && quietCount <= 1;
    }
}
