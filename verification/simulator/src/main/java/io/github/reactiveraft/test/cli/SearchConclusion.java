package io.github.reactiveraft.test.cli;

import org.jspecify.annotations.Nullable;

/**
 * What the exhaustive searches found.
 *
 * @param states the sum of the distinct states of each search
 * @param violation the property that does not hold, and why; null if all hold
 * @param steps the length of the shortest schedule that violates it; 0 without a violation
 */
record SearchConclusion(
        long states, double wallSeconds, @Nullable String violation, int steps) implements Conclusion {

    @Override
    public boolean hasPassed() {
        return violation == null;
    }
}
