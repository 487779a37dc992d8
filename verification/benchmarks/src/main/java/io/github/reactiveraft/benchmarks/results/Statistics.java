package io.github.reactiveraft.benchmarks.results;

import java.util.Arrays;
import java.util.List;

/** Calculates medians, slopes and rounded numbers. */
public final class Statistics {

    private static final double DECIMALS = 1_000;

    private Statistics() {}

    /**
     * The number in the middle, or the mean of the two in the middle.
     *
     * @throws IllegalArgumentException if there are none
     */
    public static double median(double... numbers) {
        if (numbers.length == 0) {
            throw new IllegalArgumentException("There is no median of no numbers");
        }
        double[] sorted = numbers.clone();
        Arrays.sort(sorted);
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    /** Rounds to three decimals. */
    public static double rounded(double number) {
        return Math.round(number * DECIMALS) / DECIMALS;
    }

    /** The growth from one number to the next, by linear regression; 0 for less than two. */
    public static double slope(List<? extends Number> numbers) {
        double count = numbers.size();
        if (count < 2) {
            return 0;
        }
        double meanOfPlaces = (count - 1) / 2;
        double mean =
                numbers.stream().mapToDouble(Number::doubleValue).average().orElse(0);
        double covariance = 0;
        double variance = 0;
        for (int i = 0; i < count; i++) {
            covariance += (i - meanOfPlaces) * (numbers.get(i).doubleValue() - mean);
            variance += (i - meanOfPlaces) * (i - meanOfPlaces);
        }
        return covariance / variance;
    }
}
