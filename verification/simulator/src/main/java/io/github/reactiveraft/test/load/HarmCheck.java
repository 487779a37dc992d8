package io.github.reactiveraft.test.load;

import io.github.reactiveraft.test.sim.ClusterSpec;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Compares an adaptive mechanism with the same faults and load without it. By the medians over the seeds, it must make
 * neither the callers' rate nor their 90th percentile more than a fifth worse. Nor may it send the leadership round.
 *
 * @param mechanism its name, for people
 * @param on what switches it on
 * @param off what switches it off
 */
public record HarmCheck(String mechanism, Consumer<ClusterSpec> on, Consumer<ClusterSpec> off) {

    private static final double TOLERANCE = 0.2;

    /**
     * In the 200 s of the longest hardship, a second handover may follow the first pause. On hosts, the balancing may
     * answer each.
     */
    private static final int MOST_FURTHER_LEADERS = 2;

    private record Served(double percent, double ninetieth, int leaderChanges) {}

    /** Runs the seeds from 1 on, on this thread. */
    public LoadReport run(Application<?, ?, ?> application, Hardship hardship, int seedCount) {
        List<Served> with = served(application, hardship, seedCount, on);
        List<Served> without = served(application, hardship, seedCount, off);
        LoadReport report = new LoadReport(mechanism + ", " + application + ", " + hardship);
        double percent = median(with, Served::percent);
        double otherPercent = median(without, Served::percent);
        report.expect(percent >= (1 - TOLERANCE) * otherPercent, compared("% served", percent, otherPercent));
        double ninetieth = median(with, Served::ninetieth);
        double otherNinetieth = median(without, Served::ninetieth);
        // A cluster that serves only a few lucky commands may serve those fast.
        report.expect(
                ninetieth <= (1 + TOLERANCE) * otherNinetieth || otherPercent < (1 - TOLERANCE) * percent,
                compared("ms at the 90th percentile", ninetieth, otherNinetieth));
        int further = IntStream.range(0, seedCount)
                .map(seed -> with.get(seed).leaderChanges() - without.get(seed).leaderChanges())
                .max()
                .orElseThrow();
        report.expect(
                further <= MOST_FURTHER_LEADERS * (application.isOnHosts() ? 2 : 1),
                "at most " + further + " more leader changes");
        return report;
    }

    private static List<Served> served(
            Application<?, ?, ?> application, Hardship hardship, int seedCount, Consumer<ClusterSpec> choices) {
        return LongStream.rangeClosed(1, seedCount)
                .mapToObj(
                        seed -> served(new Bench(application, LoadPlan.of(seed).with(choices)), hardship))
                .toList();
    }

    private static Served served(Bench bench, Hardship hardship) {
        Onlooker onlooker = new Onlooker(bench.deployment);
        Load.Sent sent = hardship.measure(bench);
        return new Served(
                (double) sent.acknowledgedPercent(), sent.ninetiethOfAcknowledged(), onlooker.leaderChanges());
    }

    private static double median(List<Served> runs, ToDoubleFunction<Served> figure) {
        return runs.stream().mapToDouble(figure).sorted().toArray()[runs.size() / 2];
    }

    private static String compared(String unit, double with, double without) {
        return String.format(Locale.ROOT, "%.0f %s against %.0f without it", with, unit, without);
    }
}
