package io.github.reactiveraft.test.sim;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** How long one call of your code takes in virtual time. The seed draws the time of each call. Immutable. */
public final class CallTime {
    private static final Duration LONGEST = Duration.ofDays(1);

    static final CallTime NONE = of(Duration.ZERO);

    private final Duration shortest;
    private final Duration longest;
    private final int outlierEvery;
    private final Duration outlier;

    private CallTime(Duration shortest, Duration longest, int outlierEvery, Duration outlier) {
        this.shortest = shortest;
        this.longest = longest;
        this.outlierEvery = outlierEvery;
        this.outlier = outlier;
    }

    /**
     * Every call takes this long.
     *
     * @throws IllegalArgumentException unless it is zero to one day
     */
    public static CallTime of(Duration time) {
        return between(time, time);
    }

    /**
     * Each call takes a random time within these bounds.
     *
     * @throws IllegalArgumentException unless both are zero to one day, and in this order
     */
    public static CallTime between(Duration shortest, Duration longest) {
        if (inRange(shortest).compareTo(inRange(longest)) > 0) {
            throw new IllegalArgumentException("The shortest time " + shortest + " exceeds the longest, " + longest);
        }
        return new CallTime(shortest, longest, 0, Duration.ZERO);
    }

    /**
     * Returns a copy in which one of so many calls, on average, takes the given time instead.
     *
     * @throws IllegalArgumentException unless the count is 1 or more, and the time zero to one day
     */
    public CallTime withOutliers(int oneIn, Duration time) {
        if (oneIn < 1) {
            throw new IllegalArgumentException("An outlier is one of 1 or more calls, but should be one of " + oneIn);
        }
        return new CallTime(shortest, longest, oneIn, inRange(time));
    }

    /** Returns the time, or throws if a call cannot take that long. */
    static Duration inRange(Duration time) {
        if (time.isNegative() || time.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("A call takes zero to 1 day, but should take " + time);
        }
        return time;
    }

    long drawNanos(RandomGenerator random) {
        if (outlierEvery > 0 && random.nextInt(outlierEvery) == 0) {
            return outlier.toNanos();
        }
        return shortest.equals(longest)
                ? shortest.toNanos()
                : random.nextLong(shortest.toNanos(), longest.toNanos() + 1);
    }

    /** The times, for people. */
    @Override
    public String toString() {
        String usual = shortest.equals(longest) ? shortest.toString() : shortest + " to " + longest;
        return outlierEvery == 0 ? usual : usual + ", and " + outlier + " for one in " + outlierEvery;
    }
}
