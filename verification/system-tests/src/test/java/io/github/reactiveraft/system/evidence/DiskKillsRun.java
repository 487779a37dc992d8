package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.processes.Pause;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Kills members with RocksDB under load. A restarted member's rows are checked at once, because a later transfer would
 * replace a wrong state.
 */
final class DiskKillsRun {

    /** Few, because a larger state keeps more log, and a restarted member would need no transfer. */
    private static final int ROW_COUNT = 1_000;

    private static final int RATE = 200;
    private static final int MAX_IN_FLIGHT = 64;
    private static final Duration CHECKPOINT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> SETTINGS = List.of(
            "warm-up=false",
            "snapshot-entries=80",
            "snapshot-trailing-entries=10",
            "segment-bytes=262144",
            "digest-entries=100",
            "election-timeout=300ms",
            "reconnect-backoff-max=100ms");

    private final RowCluster cluster;
    private final EvidenceCluster members;
    private final Random random;
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Integer> kills = new TreeMap<>();

    /** The kills are counted by their victims, and by what the files of those show that they were doing. */
    record Result(
            String verdict,
            List<String> violations,
            long seed,
            int rounds,
            Map<String, Integer> kills,
            Latencies.Summary commands)
            implements Outcome {}

    private DiskKillsRun(RowCluster cluster, long seed) {
        this.cluster = cluster;
        this.members = cluster.members();
        this.random = new Random(seed);
    }

    static Result run(Path directory, int roundCount, long seed, Consumer<String> progress) {
        try (RowCluster cluster = new RowCluster(directory, ROW_COUNT, SETTINGS)) {
            cluster.fill(ROW_COUNT);
            return new DiskKillsRun(cluster, seed).rounds(roundCount, seed, progress);
        }
    }

    private Result rounds(int roundCount, long seed, Consumer<String> progress) {
        try (RowLoad load = new RowLoad(cluster, RATE, MAX_IN_FLIGHT, 100, seed)) {
            List<Integer> restarted = RowCluster.ALL;
            int round = 0;
            while (round < roundCount && violations.isEmpty()) {
                restarted = victims(restarted);
                restart(restarted);
                round++;
                progress.accept("round " + round + " of " + roundCount + ": " + kills);
            }
            Latencies.Summary commands = load.finish();
            violations.addAll(cluster.check(RowCluster.ALL));
            if (commands.count() == 0) {
                violations.add("no command was acknowledged");
            }
            return new Result(Outcome.verdict(violations), violations, seed, round, kills, commands);
        }
    }

    /** Chooses whom to kill, and waits for the moment. */
    private List<Integer> victims(List<Integer> restarted) {
        int last = restarted.get(0);
        if (restarted.size() == 1 && random.nextInt(3) == 0) {
            awaitTransfer(last);
            count("the restarted member");
            return restarted;
        }
        violations.addAll(cluster.check(restarted));
        int leader = members.awaitLeader();
        int node = random.nextBoolean() ? leader : (leader + 1 + random.nextInt(2)) % RowCluster.ALL.size();
        if (random.nextBoolean()) {
            watch(() -> cluster.hasCheckpoint(node), CHECKPOINT_TIMEOUT);
        } else {
            Pause.of(Duration.ofMillis(random.nextInt(300)));
        }
        if (random.nextInt(10) == 0) {
            count("all");
            return RowCluster.ALL;
        }
        count(node == leader ? "the leader" : "a follower");
        return List.of(node);
    }

    /** Also ends if the member catches up without a transfer being seen. */
    private void awaitTransfer(int node) {
        Set<Path> old = cluster.content(node).keySet();
        CompletableFuture<?> serving = cluster.firstRow(node)
                .repeatWhenEmpty(Integer.MAX_VALUE, rounds -> rounds.delayElements(Duration.ofMillis(50)))
                .toFuture();
        watch(
                () -> serving.isDone()
                        || (cluster.isReceiving(node)
                                && !old.containsAll(cluster.content(node).keySet())),
                TRANSFER_TIMEOUT);
        if (!serving.cancel(false)) {
            serving.join();
        }
    }

    private void restart(List<Integer> nodes) {
        members.requireAlive();
        members.kill(nodes);
        if (nodes.stream().anyMatch(cluster::hasCheckpoint)) {
            count("with a checkpoint open");
        }
        if (nodes.stream().anyMatch(cluster::isReceiving)) {
            count("with a transfer unfinished");
        }
        nodes.forEach(members::start);
    }

    private static void watch(BooleanSupplier condition, Duration timeout) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean() && System.nanoTime() - start < timeout.toNanos()) {
            Pause.of(Duration.ofMillis(2));
        }
    }

    private void count(String kind) {
        kills.merge(kind, 1, Integer::sum);
    }
}
