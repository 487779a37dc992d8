package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.Groups;
import io.github.reactiveraft.benchmarks.cluster.Systems;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.benchmarks.results.Statistics;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "idle-groups", description = "Measures the cost of more and more idle groups; then kills hosts.")
final class IdleGroupsCommand extends HostScenario {

    /** Longer than the default election timeouts, so that a restarted replica would have started an election. */
    private static final Duration ELECTION_WATCH = Duration.ofMillis(2_500);

    @Option(names = "--system", split = ",", description = "Which, one after the other.")
    private List<String> systems = HOSTS;

    @Option(names = "--groups", split = ",", description = "The steps; the first is the baseline.")
    private List<Integer> steps = List.of(1, 100, 250, 500, 1000);

    @Option(names = "--seconds", description = "How long processor time is measured.")
    private int seconds = 10;

    @Option(names = "--rounds", description = "How often a host is killed; a rival's at most once.")
    private int roundCount = 10;

    @Option(names = "--max-threads", description = "Stop before a step that would give a host more threads.")
    private int maxThreads = 6_000;

    @Option(names = "--same-host", description = "Kill the same host in each round, so that the others stay warm.")
    private boolean killsSameHost;

    /** A step that a system has held, with the usage of one host. */
    private record Step(int groups, long heapBytes, long diskBytes, int threadCount) {}

    @Override
    void run() {
        requireHosts(systems, steps);
        requireBuilt(systems);
        for (String system : systems) {
            List<Step> held = new ArrayList<>();
            onHosts(List.of(system), 1, (name, hosted) -> {
                grow(system, hosted, held);
                failOver(system, hosted);
            });
            // If a step was too much, new hosts with the last one that they held are killed.
            if (held.size() > 1 && held.size() < steps.size() && roundCount > 0) {
                onHosts(List.of(system), 1, (name, hosted) -> {
                    hosted.growTo(held.get(held.size() - 1).groups());
                    failOver(system, hosted);
                });
            }
        }
    }

    private void grow(String system, Groups hosted, List<Step> held) {
        double threadsPerGroup = 0;
        for (int groups : steps) {
            // The limit on threads is the machine's, so reaching it would break other programs too.
            check(threadsPerGroup * groups <= maxThreads, groups + " groups would exceed --max-threads");
            long begunAt = System.nanoTime();
            hosted.growTo(groups);
            Result result =
                    Result.of("system", system).with("groups", groups).with("createMillis", millisSince(begunAt));
            result.with(idle(hosted));
            // The heap comes last, because the pause of its collection can cause elections.
            Step step = step(hosted.cluster(), groups);
            held.add(step);
            Step first = held.get(0);
            double added = groups - first.groups();
            threadsPerGroup = (step.threadCount() - first.threadCount()) / Math.max(1, added);
            print(result.with("threads", step.threadCount())
                    .with("peakResidentMib", hosted.cluster().peakMemoryMib())
                    .with("heapBytes", step.heapBytes())
                    .with("diskBytes", step.diskBytes())
                    .with("heapBytesPerGroup", (step.heapBytes() - first.heapBytes()) / added)
                    .with("diskBytesPerGroup", (step.diskBytes() - first.diskBytes()) / added));
        }
    }

    /** Each host's share of a core, and the number of groups that held an election meanwhile. */
    private Result idle(Groups hosted) {
        hosted.balance();
        Pause.of(settle());
        Map<String, Long> terms = hosted.awaitLeaders();
        List<ChildProcess> hosts = hosted.cluster().servers();
        long begunAt = System.nanoTime();
        List<Duration> before = hosts.stream().map(ChildProcess::cpuTime).toList();
        Pause.of(Duration.ofSeconds(seconds));
        double millis = millisSince(begunAt);
        List<Double> percent = IntStream.range(0, hosts.size())
                .mapToObj(i -> 100 * hosts.get(i).cpuTime().minus(before.get(i)).toMillis() / millis)
                .toList();
        return Result.of("cpuPercent", percent).with("raisedTerms", raisedCount(terms, hosted));
    }

    private static Step step(Cluster cluster, int groups) {
        int threadCount = cluster.servers().stream()
                .mapToInt(host -> host.threads().size())
                .max()
                .orElseThrow();
        long heapBytes = IntStream.range(0, Groups.HOST_COUNT)
                        .mapToLong(cluster::heapBytes)
                        .sum()
                / Groups.HOST_COUNT;
        return new Step(groups, heapBytes, cluster.diskBytes(0), threadCount);
    }

    private void failOver(String system, Groups hosted) {
        // The rivals do not balance leaders, so a later round would kill a host that leads half of the groups.
        int count = Systems.isOwn(system) ? roundCount : Math.min(roundCount, 1);
        List<Result> rounds = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            Result round = round(system, hosted, killsSameHost ? 0 : number);
            print(Result.of("system", system).with("round", number).with(round));
            rounds.add(round);
        }
        if (count > 1) {
            print(Result.of("system", system)
                    .with("medianLedMillis", Statistics.median(rounds, round -> round.number("ledMillis")))
                    .with("medianRejoinMillis", Statistics.median(rounds, round -> round.number("rejoinMillis"))));
        }
    }

    /**
     * Kills the host that leads nearest to a third of the groups; of those that are as near, the next from first on.
     */
    private Result round(String system, Groups hosted, int first) {
        hosted.balance();
        hosted.pauseBalancing();
        Pause.of(ELECTION_WATCH);
        int groups = hosted.awaitLeaders().size();
        List<Integer> led = hosted.ledGroups().stream().map(List::size).toList();
        int victim = IntStream.range(first, first + led.size())
                .mapToObj(turn -> turn % led.size())
                .min(Comparator.comparingInt(host ->
                        led.get(host) == 0 ? groups : Math.abs(led.get(host) * led.size() - groups) / led.size()))
                .orElseThrow();

        long killedAt = System.nanoTime();
        hosted.cluster().kill(victim);
        Map<String, Long> terms = hosted.awaitLeaders();
        double ledMillis = millisSince(killedAt);
        note("%s: all groups were led again after %.0f ms".formatted(system, ledMillis));

        long restartedAt = System.nanoTime();
        hosted.restart(victim);
        double rejoinMillis = millisSince(restartedAt);
        Pause.of(ELECTION_WATCH);
        return Result.of("groups", groups)
                .with("lostLeaders", led.get(victim))
                .with("ledMillis", ledMillis)
                .with("rejoinMillis", rejoinMillis)
                .with("termsRaisedByReturn", raisedCount(terms, hosted));
    }

    private static long raisedCount(Map<String, Long> before, Groups hosted) {
        return hosted.awaitLeaders().entrySet().stream()
                .filter(now -> !now.getValue().equals(before.get(now.getKey())))
                .count();
    }
}
