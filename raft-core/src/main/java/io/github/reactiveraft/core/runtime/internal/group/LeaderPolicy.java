package io.github.reactiveraft.core.runtime.internal.group;

import java.time.Duration;

/**
 * What a member's failures and slowness mean for the leadership (ADR 0068).
 *
 * @param firstProbation zero if there are no probations
 * @param handsOverWhenSlow if false, slowness is only reported
 */
public record LeaderPolicy(Duration firstProbation, boolean handsOverWhenSlow) {

    private static final Duration LONGEST_PROBATION = Duration.ofMinutes(15);
    private static final Duration SHORTEST_PROBATION = Duration.ofSeconds(1);

    /** The first probation takes 30 s, and a slow leader hands over. */
    public static final LeaderPolicy DEFAULTS = new LeaderPolicy(Duration.ofSeconds(30), true);

    /** Throws {@link IllegalArgumentException} if the probation is out of range. */
    public LeaderPolicy {
        if (!firstProbation.isZero()
                && (firstProbation.compareTo(SHORTEST_PROBATION) < 0
                        || firstProbation.compareTo(LONGEST_PROBATION) > 0)) {
            throw new IllegalArgumentException(
                    "probation takes 0, for none, or 1 s to 15 minutes, but is " + firstProbation);
        }
    }

    /** Returns a copy with another {@link #firstProbation}. */
    public LeaderPolicy withFirstProbation(Duration first) {
        return new LeaderPolicy(first, handsOverWhenSlow);
    }

    /** Returns a copy with another {@link #handsOverWhenSlow}. */
    public LeaderPolicy withHandOverWhenSlow(boolean isOn) {
        return new LeaderPolicy(firstProbation, isOn);
    }

    /** The length of a probation, where level 1 is the first, and each further one doubles it. */
    Duration probation(int level) {
        Duration doubled = firstProbation.multipliedBy(1L << (level - 1));
        return doubled.compareTo(LONGEST_PROBATION) < 0 ? doubled : LONGEST_PROBATION;
    }

    /** The level from which on a probation grows no more. */
    int maxLevel() {
        int level = 1;
        while (!probation(level).equals(probation(level + 1))) {
            level++;
        }
        return level;
    }
}
