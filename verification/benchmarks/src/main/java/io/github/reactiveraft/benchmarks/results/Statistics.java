package io.github.reactiveraft.benchmarks.results;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** Calculates medians and slopes. */
public final class Statistics {

    private Statistics() {}

    /** The figure in the middle, or the mean of the two in the middle; NaN if there are none. */
    public static <T> double median(List<T> samples, ToDoubleFunction<T> figure) {
        double[] sorted = samples.stream().mapToDouble(figure).sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** The growth from one number to the next, by linear regression; 0 for less than two. */
    public static double slope(List<? extends Number> numbers) {
        double middle = (numbers.size() - 1) / 2.0;
        double covariance = 0;
        double variance = 0;
        for (int i = 0; i < numbers.size(); i++) {
            covariance += (i - middle) * numbers.get(i).doubleValue();
            variance += (i - middle) * (i - middle);
        }
        return numbers.size() < 2 ? 0 : covariance / variance;
    }
}
