package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Does something to a cluster while a client in this process sends commands. Nobody may be told that one failed, and
 * none may be lost or executed twice.
 */
final class MaintenanceRun {

    static final Duration LIMIT = Duration.ofSeconds(60);

    private final Consumer<String> progress;
    private final Oracle oracle = new Oracle();
    private Duration longestGap = Duration.ZERO;
    private int stepCount;

    MaintenanceRun(Consumer<String> progress) {
        this.progress = progress;
    }

    /** These options of nodes, with small files and frequent snapshots. */
    static List<String> options(String... more) {
        return Stream.concat(
                        Stream.of("--segment-bytes", Integer.toString(1024 * 1024), "--snapshot-entries", "5000"),
                        Stream.of(more))
                .toList();
    }

    /** Does the work on a cluster whose nodes are starting, and returns the violations. */
    List<String> run(EvidenceCluster cluster, String[] seeds, int callerCount, Consumer<RemoteLoad> work) {
        try {
            cluster.awaitWhole();
            RaftClient<Long, Long, List<Entry>> client =
                    Objects.requireNonNull(RSocketRaftClient.of(new LedgerMachine(0), "evidence")
                            .seeds(seeds)
                            .connect()
                            .block(LIMIT));
            try (RemoteLoad load = new RemoteLoad(client, cluster, oracle, callerCount)) {
                load.awaitMore();
                load.longestGap();
                work.accept(load);
            } finally {
                client.close().block(LIMIT);
            }
            cluster.awaitWhole();
            oracle.check("at the end", oracle.acknowledged(), cluster.awaitEntries());
        } catch (IllegalStateException failure) {
            oracle.violate("step " + (stepCount + 1) + ": " + failure.getMessage());
        }
        if (failed() > 0) {
            oracle.violate("failed: the client was told so of " + failed() + " commands");
        }
        return oracle.violations();
    }

    /** Waits until commands get through after a step, and tells how it went. */
    void stepDone(String what, RemoteLoad load) {
        load.awaitMore();
        Duration gap = load.longestGap();
        longestGap = gap.compareTo(longestGap) > 0 ? gap : longestGap;
        stepCount++;
        progress.accept(String.format(
                Locale.ROOT,
                "%3d  %-44s longest gap %4d ms  %7d acknowledged %3d failed",
                stepCount,
                what,
                gap.toMillis(),
                acknowledged(),
                failed()));
    }

    int stepCount() {
        return stepCount;
    }

    long acknowledged() {
        return oracle.acknowledgedCount();
    }

    long failed() {
        return oracle.unknownCount() + oracle.notDoneCount();
    }

    long longestGapMillis() {
        return longestGap.toMillis();
    }
}
