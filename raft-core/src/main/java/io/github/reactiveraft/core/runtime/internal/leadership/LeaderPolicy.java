package io.github.reactiveraft.core.runtime.internal.leadership;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a member's failures and slowness mean for the leadership.
 *
 * @param probation the length of a first probation, or zero for none; null if the operator has not set it
 * @param handsOverWhenSlow if false, slowness is only reported
 */
public record LeaderPolicy(@Nullable Duration probation, boolean handsOverWhenSlow) {

    public static final LeaderPolicy DEFAULTS = new LeaderPolicy(null, true);

    private static final Duration DEFAULT_PROBATION = Duration.ofSeconds(30);

    /** Throws {@link IllegalArgumentException} if the probation is out of range. */
    public LeaderPolicy {
        if (probation != null
                && !probation.isZero()
                && (probation.compareTo(Duration.ofSeconds(1)) < 0 || probation.compareTo(Penalty.LONGEST) > 0)) {
            throw new IllegalArgumentException(
                    "probation takes 0, for none, or 1 s to 15 minutes, but is " + probation);
        }
    }

    /** Returns a copy with another {@link #probation}. */
    public LeaderPolicy withFirstProbation(Duration first) {
        return new LeaderPolicy(Objects.requireNonNull(first, "first"), handsOverWhenSlow);
    }

    /** Returns a copy with another {@link #handsOverWhenSlow}. */
    public LeaderPolicy withHandOverWhenSlow(boolean isOn) {
        return new LeaderPolicy(probation, isOn);
    }

    Duration firstProbation() {
        return probation == null ? DEFAULT_PROBATION : probation;
    }

    boolean forgivesFirstLoss() {
        return probation == null;
    }
}
