package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.processes.LinuxMetrics;
import io.github.reactiveraft.processes.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Measures a state that is larger than the heap. Times depend on the machine, so they are reported and not judged. */
final class DiskStateRun {

    static final int MB = 1_000_000;
    static final int ROWS_PER_MB = MB / RowService.ROW_BYTES;
    static final long STORE_MEMORY_BYTES = 256L << 20;
    static final Duration SNAPSHOT_PERIOD = Duration.ofSeconds(10);

    private static final long HEAP_BYTES = 256L << 20;
    private static final long MEMORY_LIMIT_BYTES = HEAP_BYTES + STORE_MEMORY_BYTES + 200L * MB;
    private static final int FILL_STEP_ROWS = 25_000;
    private static final int FILL_STEPS_PER_SNAPSHOT = 20;
    private static final int MAX_IN_FLIGHT = 1_024;
    private static final int ANY_ROW_PERCENT = 5;
    private static final int MAX_IDLE_WAIT_SECONDS = 45;

    private final RowCluster cluster;
    private final EvidenceCluster members;
    private final int rate;
    private final Duration loadTime;
    private final Consumer<String> progress;
    private final Map<String, Object> figures = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private final long begunAt = System.nanoTime();

    record Result(String verdict, List<String> violations, Map<String, Object> figures) implements Outcome {}

    /** One snapshot; its new files are those that the member's snapshots did not have before. */
    record Snapshot(String member, double seconds, long newMb) {}

    DiskStateRun(RowCluster cluster, int rate, Duration loadTime, Consumer<String> progress) {
        this.cluster = cluster;
        this.members = cluster.members();
        this.rate = rate;
        this.loadTime = loadTime;
        this.progress = progress;
    }

    /** @param sizes in MB, ascending */
    Result run(List<Integer> sizes, Path copy) throws IOException {
        cluster.fill(1);
        report("restart, s", restart());
        for (int size : sizes) {
            fill(size * ROWS_PER_MB);
            awaitIdle();
            tell("Warmed up at " + shortLoad(ANY_ROW_PERCENT) + " commands per second");
            snapshotsUnderLoad();
            report("restart after the load, s", restart());
            cluster.snapshotAll();
            report("restart after a snapshot, s", restart());
            report("peak resident memory, MB", cluster.peakMemoryBytes() / MB);
        }
        int node = cluster.follower();
        cutTransfer(node, transfer(node, copy));
        report("commands per second, spread evenly over all rows", shortLoad(100));
        tell("Checking every row on every member");
        violations.addAll(cluster.check(RowCluster.ALL));
        report("peak resident memory of the whole run, MB", cluster.peakMemoryBytes() / MB);
        report("limit of resident memory, MB", MEMORY_LIMIT_BYTES / MB);
        require(cluster.peakMemoryBytes() <= MEMORY_LIMIT_BYTES, "a member had more resident memory than the limit");
        return new Result(Outcome.verdict(violations), violations, figures);
    }

    private void fill(int rowCount) {
        for (int step = 1; cluster.rowCount() < rowCount; step++) {
            cluster.fill(Math.min(rowCount, cluster.rowCount() + FILL_STEP_ROWS));
            if (step % FILL_STEPS_PER_SNAPSHOT == 0 || cluster.rowCount() == rowCount) {
                cluster.snapshotAll();
                tell(cluster.rowCount() + " rows; peak resident memory " + cluster.peakMemoryBytes() / MB + " MB");
            }
        }
    }

    /** Returns the commands per second. */
    private long shortLoad(int anyRowPercent) {
        long start = System.nanoTime();
        try (RowLoad load = new RowLoad(cluster, rate, MAX_IN_FLIGHT, anyRowPercent, 0)) {
            Pause.of(loadTime.dividedBy(3));
            return Math.round(load.finish().count() / secondsSince(start));
        }
    }

    private void snapshotsUnderLoad() {
        cluster.snapshotAll();
        long term = cluster.term();
        long written = writtenBytes();
        long start = System.nanoTime();
        try (RowLoad load = new RowLoad(cluster, rate, MAX_IN_FLIGHT, ANY_ROW_PERCENT, cluster.rowCount())) {
            List<Snapshot> snapshots = Objects.requireNonNull(Flux.fromIterable(RowCluster.ALL)
                    .flatMap(this::snapshots)
                    .doOnNext(snapshot -> tell(snapshot.toString()))
                    .collectList()
                    .block(loadTime.plus(RowCluster.TIMEOUT)));
            Pause.of(loadTime.minusNanos(System.nanoTime() - start));
            Latencies.Summary latencies = load.finish();
            report("commands per second", Math.round(latencies.count() / secondsSince(start)));
            report("latency, ms", latencies);
            report("rows written, MB", latencies.count() / ROWS_PER_MB);
            report(
                    "new files of each snapshot, MB",
                    snapshots.stream().map(Snapshot::newMb).toList());
            report(
                    "longest snapshot, s",
                    snapshots.stream().mapToDouble(Snapshot::seconds).max().orElseThrow());
        }
        report("all disk writes of a member, MB", (writtenBytes() - written) / RowCluster.ALL.size() / MB);
        long electionCount = cluster.term() - term;
        report("elections", electionCount);
        require(electionCount == 0, "an election during the snapshots of " + cluster.rowCount() + " rows");
    }

    /** They are due in the middle of each period, so a restart afterwards has an average amount of log to replay. */
    private Flux<Snapshot> snapshots(int node) {
        Set<Path> known = new TreeSet<>(cluster.content(node).keySet());
        return Flux.interval(SNAPSHOT_PERIOD.dividedBy(2), SNAPSHOT_PERIOD)
                .take(loadTime.dividedBy(SNAPSHOT_PERIOD))
                .onBackpressureBuffer()
                .concatMap(tick -> cluster.snapshot(node).timed())
                .publishOn(Schedulers.boundedElastic())
                .map(taken -> new Snapshot(
                        EvidenceCluster.name(node), seconds(taken.elapsed()), addNewFiles(node, known) / MB));
    }

    private long addNewFiles(int node, Set<Path> known) {
        long byteCount = 0;
        for (Map.Entry<Path, Long> file : cluster.content(node).entrySet()) {
            byteCount += known.add(file.getKey()) ? file.getValue() : 0;
        }
        return byteCount;
    }

    private double restart() {
        RowCluster.ALL.forEach(cluster::awaitServing);
        int node = cluster.follower();
        cluster.kill(node);
        long start = System.nanoTime();
        members.start(node);
        cluster.awaitServing(node);
        return secondsSince(start);
    }

    /** Returns the size of the files that the wiped member got. */
    private long transfer(int node, Path copy) throws IOException {
        awaitIdle();
        wipe(node);
        long start = System.nanoTime();
        members.start(node);
        awaitContent(node, 1);
        long firstByteAt = System.nanoTime();
        cluster.awaitServing(node);
        double transfer = secondsSince(firstByteAt);
        report("wiped member, from its start until it serves, s", secondsSince(start));
        report("wiped member, from the first byte until it serves, s", transfer);
        long byteCount = cluster.contentBytes(node);
        report("transferred files, MB", byteCount / MB);
        awaitIdle();
        LoopbackCopy.Times plain = LoopbackCopy.measure(cluster.content(node).keySet(), copy);
        report("plain copy, not synced, s", seconds(plain.unsynced()));
        report("plain copy, synced, s", seconds(plain.synced()));
        report(
                "speed from the first byte, % of the unsynced copy",
                Math.round(100 * seconds(plain.unsynced()) / transfer));
        report("speed from the first byte, % of the synced copy", Math.round(100 * seconds(plain.synced()) / transfer));
        return byteCount;
    }

    private void cutTransfer(int node, long byteCount) {
        wipe(node);
        members.start(node);
        awaitContent(node, byteCount / 10 * 9);
        cluster.kill(node);
        long received = cluster.contentBytes(node);
        report("received before the cut, MB", received / MB);
        long before = LinuxMetrics.loopbackBytes();
        members.start(node);
        cluster.awaitServing(node);
        long sent = LinuxMetrics.loopbackBytes() - before;
        report("missing at the cut, MB", (cluster.contentBytes(node) - received) / MB);
        report("loopback traffic after the cut, MB", sent / MB);
        require(received != cluster.contentBytes(node), "the transfer ended before the cut: use a larger state");
        require(sent < byteCount / 2, "more than half of the files were sent after the cut");
    }

    private void wipe(int node) {
        cluster.kill(node);
        members.loseData(node);
    }

    private void awaitContent(int node, long byteCount) {
        members.await(
                "A transfer of " + byteCount + " bytes",
                RowCluster.TIMEOUT,
                Mono.fromSupplier(() -> cluster.contentBytes(node)).filter(size -> size >= byteCount));
    }

    /** Compactions go on for a while after the last command. */
    private void awaitIdle() {
        for (int i = 0; i < MAX_IDLE_WAIT_SECONDS; i++) {
            long before = writtenBytes();
            Pause.of(Duration.ofSeconds(1));
            if (writtenBytes() - before < MB) {
                return;
            }
        }
        tell("The members still write to their disks, which slows the next measurement");
    }

    private long writtenBytes() {
        return RowCluster.ALL.stream()
                .mapToLong(node -> members.process(node).writtenBytes())
                .sum();
    }

    private void require(boolean isRight, String violation) {
        if (!isRight) {
            violations.add(violation);
        }
    }

    private void report(String name, Object figure) {
        String label = cluster.rowCount() / ROWS_PER_MB + " MB: " + name;
        figures.put(label, figure);
        tell(label + ": " + figure);
    }

    private void tell(String line) {
        progress.accept("[" + Math.round(secondsSince(begunAt)) + " s] " + line);
    }

    private static double secondsSince(long start) {
        return seconds(Duration.ofNanos(System.nanoTime() - start));
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1_000.0;
    }
}
