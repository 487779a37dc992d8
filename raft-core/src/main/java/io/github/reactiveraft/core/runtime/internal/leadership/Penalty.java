package io.github.reactiveraft.core.runtime.internal.leadership;

import java.time.Duration;

/**
 * A time that doubles with each repetition of its cause, has a cap, and fades: a member's probation, or a group's
 * cooldown after a handover for speed.
 *
 * @param level 1 for the first length, and one more for each doubling; 0 if the cause is only remembered
 * @param at when it began, in nanoseconds
 */
record Penalty(int level, long at, Duration length) {

    static final Duration LONGEST = Duration.ofMinutes(15);

    /** Each time that this much has passed since the end of a penalty, its level falls by one. */
    private static final Duration FADE = Duration.ofMinutes(30);

    /** A penalty of this level, or of the lowest level that reaches the longest length. */
    static Penalty of(Duration first, long level, long at) {
        int reached = 0;
        Duration length = Duration.ZERO;
        for (; reached < level && length.compareTo(LONGEST) < 0 && !first.isZero(); reached++) {
            length = reached == 0 ? first : length.multipliedBy(2);
        }
        return new Penalty(reached, at, length.compareTo(LONGEST) < 0 ? length : LONGEST);
    }

    /** The level that is left after fading; negative once the penalty is forgotten. */
    long levelAt(long now) {
        return level - Math.max(0, now - at - length.toNanos()) / FADE.toNanos();
    }

    Duration timeLeft(long now) {
        return Duration.ofNanos(Math.max(0, length.toNanos() - (now - at)));
    }
}
