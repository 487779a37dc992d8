package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What must hold for the files of snapshots on the disks of a healed cluster. */
final class ContentChecks {

    private static final Pattern CONTENT = Pattern.compile("content-(\\p{XDigit}+)\\.data");
    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** Many more than lie between two snapshots of any plan, although some are reads. */
    private static final int MAX_OPERATION_COUNT = 2_000;

    private final SimCluster<?, ?, ?> cluster;

    ContentChecks(SimCluster<?, ?, ?> cluster) {
        this.cluster = cluster;
    }

    /**
     * A start keeps unused content until the next snapshot, so this first runs operations until each member has taken
     * one.
     */
    void check(ChaosPlan plan, List<Integer> members, Runnable operation) {
        if (Collections.disjoint(plan.faults(), InjectedDiskFaults.DAMAGE)) {
            members.forEach(this::requireNoDamage);
        }
        List<String> former =
                members.stream().flatMap(node -> files(node, ".snap").stream()).toList();
        for (int count = 0; members.stream().anyMatch(node -> former.containsAll(files(node, ".snap"))); count++) {
            Finding.requireProgress(count < MAX_OPERATION_COUNT, () -> "A member takes no snapshot after " + former);
            operation.run();
        }
        cluster.advance(SETTLING);
        members.forEach(this::requireNoUnusedContent);
    }

    private void requireNoDamage(int node) {
        List<String> damaged = files(node, ".damaged");
        Finding.requireSafety(
                damaged.isEmpty(),
                () -> "Nothing has damaged the disk of " + cluster.id(node) + ", but it has " + damaged);
    }

    void requireNoUnusedContent(int node) {
        Finding.requireProgress(!files(node, ".data").isEmpty(), () -> cluster.id(node) + " has no snapshot of files");
        String snapshots = files(node, ".snap").stream()
                .map(name -> hexOf(cluster.disk(node).disk(), name))
                .collect(Collectors.joining());
        for (String name : files(node, "")) {
            Matcher content = CONTENT.matcher(name);
            boolean isUnused = content.matches()
                    ? !snapshots.contains(content.group(1))
                    : name.matches("(content|deleted)-.*\\.(part|tmp)");
            Finding.requireProgress(!isUnused, () -> cluster.id(node) + " keeps " + name + ", which no snapshot lists");
        }
    }

    private List<String> files(int node, String suffix) {
        return cluster.disk(node).disk().names("").stream()
                .filter(name -> name.endsWith(suffix))
                .toList();
    }

    static String hexOf(CrashDisk disk, String name) {
        return IntStream.range(0, DiskDamage.sectorCount(disk, name))
                .mapToObj(sector -> HexFormat.of().formatHex(disk.sector(name, sector)))
                .collect(Collectors.joining());
    }
}
