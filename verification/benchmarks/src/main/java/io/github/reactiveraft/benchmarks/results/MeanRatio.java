package io.github.reactiveraft.benchmarks.results;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The geometric mean of ratios, and the 95 % confidence interval of that mean.
 *
 * @param mean the mean
 * @param low the lower end of the interval
 * @param high the upper end
 */
record MeanRatio(double mean, double low, double high) {

    /** With fewer, two standard errors are clearly too few. */
    static final int MIN_COUNT = 20;

    /** Empty if there are too few ratios. All must be positive. */
    static Optional<MeanRatio> of(double... ratios) {
        int count = ratios.length;
        if (count < MIN_COUNT) {
            return Optional.empty();
        }
        double[] logs = Arrays.stream(ratios).map(Math::log).toArray();
        double mean = Arrays.stream(logs).sum() / count;
        double variance =
                Arrays.stream(logs).map(log -> (log - mean) * (log - mean)).sum() / (count - 1);
        double margin = 2 * Math.sqrt(variance / count);
        return Optional.of(new MeanRatio(Math.exp(mean), Math.exp(mean - margin), Math.exp(mean + margin)));
    }

    String text() {
        return String.format(Locale.ROOT, "%.2f (%.2f to %.2f)", mean, low, high);
    }
}
