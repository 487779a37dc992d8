package io.github.reactiveraft.benchmarks.results;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * The latencies of the commands that were due during a disturbance, or a calm time.
 *
 * @param name what happened
 * @param seconds how long it took
 * @param commands how many were done
 * @param failures how many failed
 * @param elections by how much the term rose
 * @param p50Micros the median
 * @param p99Micros the 99th percentile
 * @param maxMicros the longest
 * @param p50ToCalm the median divided by that of the same cluster while calm
 * @param p99ToCalm likewise for the 99th percentile
 */
public record Disturbance(
        String name,
        double seconds,
        long commands,
        long failures,
        long elections,
        double p50Micros,
        double p99Micros,
        double maxMicros,
        double p50ToCalm,
        double p99ToCalm) {

    /** An SVG file with a bar for each. */
    public static String chart(String title, List<Disturbance> all) {
        return new BarChart(title)
                .panel("99th percentile", bars(all, Disturbance::p99Micros, Disturbance::p99ToCalm))
                .panel("Median", bars(all, Disturbance::p50Micros, Disturbance::p50ToCalm))
                .svg();
    }

    private static List<BarChart.Bar> bars(
            List<Disturbance> all, ToDoubleFunction<Disturbance> micros, ToDoubleFunction<Disturbance> ratio) {
        return all.stream()
                .map(each -> {
                    double millis = micros.applyAsDouble(each) / 1_000;
                    String label = String.format(Locale.ROOT, "%.1f ms, ×%.1f", millis, ratio.applyAsDouble(each));
                    return new BarChart.Bar(each.name(), millis, label);
                })
                .toList();
    }
}
