package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.Costs;
import io.github.reactiveraft.benchmarks.cluster.Measurement;
import io.github.reactiveraft.benchmarks.probe.LockLoad;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.benchmarks.results.Statistics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "locks",
        description = {
            "Takes locks and gives them back, with a session for each client. Fails if two hold the same lock.",
            "uncontended: each lock has another name, and is given back at once.",
            "contended: all clients, in groups of ten that share a name; each holds for 1 ms.",
            "single: one such group takes a tenth of the locks; the other clients are idle."
        })
final class LocksCommand extends Scenario {

    private static final List<String> LOCKS = List.of("recipes", "zookeeper");
    private static final int CONTENDERS = 10;

    /** Without a time to hold, a second holder would hardly be seen. */
    private static final Duration HOLD = Duration.ofMillis(1);

    @Option(names = "--system", split = ",", description = "Which, one after the other.")
    private List<String> systems = LOCKS;

    @Option(names = "--clients", description = "How many.")
    private int clientCount = 1_000;

    @Option(names = "--locks", description = "Locks taken in one round of a load.")
    private int lockCount = 10_000;

    @Option(names = "--warmup", description = "Rounds that begin within this time do not count.")
    private int warmUpSeconds = 60;

    @Option(names = "--repeat", description = "Rounds that count; medians are reported.")
    private int roundCount = 3;

    private record Series(String name, LockLoad load, List<Measurement> rounds) {

        Series(String name, int clients, int names, int locks, Duration hold) {
            this(name, new LockLoad(clients, names, locks, hold), new ArrayList<>());
        }
    }

    @Override
    void run() {
        require(LOCKS.containsAll(systems), "--system takes " + LOCKS);
        require(clientCount >= CONTENDERS && lockCount >= clientCount, "--clients takes 10 to as many as --locks");
        onEach(systems, system -> spec(system, clientCount), this::measure);
    }

    private void measure(String system, Cluster cluster) {
        List<Series> all = List.of(
                new Series("uncontended", clientCount, lockCount, lockCount, Duration.ZERO),
                new Series("contended", clientCount, clientCount / CONTENDERS, lockCount, HOLD),
                new Series("single", CONTENDERS, 1, Math.max(CONTENDERS, lockCount / 10), HOLD));
        long begunAt = System.nanoTime();
        while (millisSince(begunAt) < 1_000.0 * warmUpSeconds) {
            all.forEach(series -> cluster.locks(series.load()));
        }
        for (int round = 0; round < roundCount; round++) {
            all.forEach(series -> series.rounds().add(cluster.locks(series.load())));
        }
        all.forEach(series -> print(Result.of("system", system).with(figures(series))));
        note(Machine.origin(List.of(system)));
    }

    private static Result figures(Series series) {
        int locks = series.load().locks();
        List<Measurement> rounds = series.rounds();
        List<Double> rates =
                rounds.stream().map(round -> locks / round.calls().seconds()).toList();
        Result figures = Result.of("load", series.name())
                .with("locksPerSecond", Statistics.median(rates, Double::doubleValue))
                .with("rounds", rates);
        if (rounds.stream().allMatch(round -> round.calls().doneCount() > 0)) {
            figures.with(
                    "handOverP50Millis",
                    Statistics.median(rounds, round -> round.calls().millis("p50")));
            figures.with(
                    "handOverP99Millis",
                    Statistics.median(rounds, round -> round.calls().millis("p99")));
        }
        Costs costs =
                rounds.stream().map(Measurement::costs).reduce(Costs::plus).orElseThrow();
        return figures.with(costs.per((long) locks * rounds.size())).with("disturbed", costs.isDisturbed());
    }
}
