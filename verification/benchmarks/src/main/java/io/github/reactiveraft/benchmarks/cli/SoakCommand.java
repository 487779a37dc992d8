package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Calls;
import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.benchmarks.results.Statistics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "soak",
        description = {
            "Puts a steady load on a cluster for a long time, and reports each minute and the total.",
            "After each minute the load pauses, and the members collect garbage."
        })
final class SoakCommand extends Scenario {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final LoadSpec LOAD = LoadSpec.writes(PAYLOAD, 4096);

    @Option(names = "--system", split = ",", description = SYSTEMS)
    private List<String> systems = List.of("ours");

    @Option(names = "--minutes", description = "How long the test takes, after a minute of warm-up.")
    private int minutes = 30;

    @Option(names = "--rate", description = "How many commands to start per second.")
    private long rate = 5_000;

    record Minute(Calls calls, List<Long> heapKib, int leader) {}

    @Override
    void run() {
        onEach(systems, system -> spec(system, LOAD.inFlight()), this::measure);
    }

    private void measure(String system, Cluster cluster) {
        cluster.load(LOAD.withRate(rate).after(MINUTE));
        List<Minute> all = new ArrayList<>();
        while (all.size() < minutes) {
            Calls calls = cluster.load(LOAD.withRate(rate).lasting(MINUTE)).calls();
            List<Long> heapKib = IntStream.range(0, memberCount)
                    .mapToObj(member -> cluster.heapBytes(member) >> 10)
                    .toList();
            all.add(new Minute(calls, heapKib, cluster.leader()));
            print(Result.of("minute", all.size())
                    .with(calls.figures())
                    .with("heapKib", heapKib)
                    .with("peakMemoryMib", cluster.peakMemoryMib()));
        }
        print(Result.of("system", system).with(total(all)));
    }

    static Result total(List<Minute> all) {
        List<Double> growth = IntStream.range(0, all.get(0).heapKib().size())
                .mapToObj(member ->
                        all.stream().map(minute -> minute.heapKib().get(member)).toList())
                .map(Statistics::slope)
                .toList();
        List<Calls> calls = all.stream().map(Minute::calls).toList();
        long leaderChanges = IntStream.range(1, all.size())
                .filter(i -> all.get(i).leader() != all.get(i - 1).leader())
                .count();
        return Result.of("heapKibPerMinute", growth)
                .with(
                        "worstP999Millis",
                        calls.stream()
                                .mapToDouble(each -> each.millis("p999"))
                                .max()
                                .orElseThrow())
                .with(
                        "failedCount",
                        calls.stream().mapToLong(Calls::failedCount).sum())
                .with(
                        "minutesWithFailures",
                        calls.stream().filter(Calls::hasFailures).count())
                .with("leaderChanges", leaderChanges);
    }
}
