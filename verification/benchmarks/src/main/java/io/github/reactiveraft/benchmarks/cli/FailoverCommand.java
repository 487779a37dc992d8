package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.benchmarks.results.Statistics;
import io.github.reactiveraft.processes.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "failover", description = "Kills the leader, and measures the time until a new command is done.")
final class FailoverCommand extends Scenario {

    private static final LoadSpec LOAD = LoadSpec.writes(16, 10).withPause(Duration.ofMillis(1));

    /** Time for a restarted member to catch up, and for elections to end. */
    private static final Duration REST = Duration.ofSeconds(3);

    /** Varies the time since the last heartbeat. */
    private static final Duration STEP = Duration.ofMillis(37);

    @Option(names = "--system", split = ",", description = SYSTEMS)
    private List<String> systems = List.of("ours");

    @Option(names = "--trials", description = "How many times.")
    private int trialCount = 20;

    @Option(names = "--election-timeout", description = "The shortest, half of the longest; 0 for the system's own.")
    private int electionMillis;

    @Option(names = "--warmup", description = "How long the cluster is kept busy before.")
    private int warmUpSeconds = 20;

    @Option(names = "--unreachable", description = "Suspend the leader's process, so that no connection is closed.")
    private boolean isUnreachable;

    @Override
    void run() {
        onEach(systems, system -> spec(system, LOAD.inFlight()).withElectionTimeout(electionMillis), this::measure);
    }

    private void measure(String system, Cluster cluster) {
        cluster.load(LOAD.after(Duration.ofSeconds(warmUpSeconds)));
        cluster.client().begin(LOAD);
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < trialCount; i++) {
            Pause.of(REST.plus(STEP.multipliedBy(i)));
            millis.add(trial(cluster));
            note("%s: trial %d of %d: %.0f ms".formatted(system, i + 1, trialCount, millis.get(i)));
        }
        print(Result.of("system", system)
                .with("isUnreachable", isUnreachable)
                .with("electionTimeoutMillis", electionMillis)
                .with("medianMillis", Statistics.median(millis, Double::doubleValue))
                .with("maxMillis", Collections.max(millis))
                .with("allMillis", millis));
    }

    private double trial(Cluster cluster) {
        int leader = cluster.leader();
        long goneAt = System.nanoTime();
        if (isUnreachable) {
            goneAt = cluster.process(leader).pause();
        } else {
            cluster.kill(leader);
        }
        long doneAt = cluster.client().doneAt(System.nanoTime());
        if (isUnreachable) {
            cluster.kill(leader);
        }
        cluster.restart(leader);
        return (doneAt - goneAt) / 1e6;
    }
}
