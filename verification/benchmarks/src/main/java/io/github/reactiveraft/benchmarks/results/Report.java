package io.github.reactiveraft.benchmarks.results;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Markdown tables with a row for each system and a column for each point, in the order of their first samples. A cell
 * is the median of the samples that no other work has disturbed.
 *
 * @param origin a sentence that names the machine and the versions
 */
public record Report(List<Sample> samples, String origin) {

    static final String BEGIN = "<!-- results: written by 'benchmarks.jar compare' -->";
    static final String END = "<!-- end of results -->";

    /** The page with the part between the marks replaced, or added at its end. */
    public String into(String page) {
        int begin = page.indexOf(BEGIN);
        int end = page.indexOf(END);
        String results = BEGIN + "\n\n" + text() + "\n\n" + END;
        return begin < 0 || end < begin
                ? page.stripTrailing() + "\n\n" + results + "\n"
                : page.substring(0, begin) + results + page.substring(end + END.length());
    }

    /** All tables, and the origin. */
    public String text() {
        return String.join(
                "\n",
                "`*`: calls failed, stalled or were lost. `–`: there is no undisturbed sample.\n",
                table("Thousands of operations per second", "opsPerSecond", 1_000),
                table("Median latency in ms", "p50Millis", 1),
                table("99th percentile of the latency in ms", "p99Millis", 1),
                table("Processor time for an operation in µs, without the JIT compilers", "workCpuMicros", 1),
                table("Allocated bytes for an operation", "allocatedBytes", 1),
                table("System calls for an operation", "systemCalls", 1),
                origin);
    }

    private String table(String caption, String figure, double unit) {
        List<String> points = samples.stream().map(Sample::point).distinct().toList();
        StringBuilder table = new StringBuilder(caption + ":\n\n");
        table.append(row("", points.stream())).append(row("---", points.stream().map(point -> "---")));
        for (String system : samples.stream().map(Sample::system).distinct().toList()) {
            table.append(row(system, points.stream().map(point -> cell(samplesOf(system, point), figure, unit))));
        }
        return table.toString();
    }

    private static String row(String first, Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| " + first + " | ", " |\n"));
    }

    private List<Sample> samplesOf(String system, String point) {
        return samples.stream()
                .filter(sample ->
                        sample.system().equals(system) && sample.point().equals(point))
                .toList();
    }

    private static String cell(List<Sample> all, String figure, double unit) {
        List<Sample> calm = all.stream().filter(sample -> !sample.isDisturbed()).toList();
        double median = Statistics.median(calm, sample -> sample.figures().number(figure)) / unit;
        String mark = all.stream().anyMatch(Sample::hasFailures) ? "*" : "";
        if (Double.isNaN(median)) {
            return "–" + mark;
        }
        String format = median >= 100 ? "%.0f" : median >= 10 ? "%.1f" : "%.2f";
        return String.format(Locale.ROOT, format, median) + mark;
    }
}
