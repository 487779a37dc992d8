package io.github.reactiveraft.test.load;

import java.util.List;
import java.util.Locale;

/** Waiting creates no work: a backlog ends after its cause, and an overloaded cluster still serves what it can. */
final class OverloadCheck {

    /** The links or the disks carry about so many commands per second, and the others four times as many. */
    private static final int BOTTLENECK = 50;

    /** What a link must carry in a second, with the default timeouts, for a burst to cost no election. */
    static final int MIN_LINK_BYTES = 16 * 1024;

    private static final int BURST_SECONDS = 3;
    private static final double MOST_ENTRIES_PER_COMMAND = 1.1;
    private static final double MOST_BYTES_FACTOR = 1.3;

    /** Most runs serve more than 90 %. */
    private static final int LEAST_GOODPUT_PERCENT = 80;

    private final Bench bench;
    private final Load load;
    private final Onlooker onlooker;
    private final String scenario;

    /** Measured, because batches and heartbeats make it differ from the bottleneck. */
    private final double capacity;

    private final Load.Sent calm;
    private final double calmBytesPerCommand;

    private record Counts(long commands, long entries, long bytes) {}

    /** @param minLinkBytes what each link carries in a second, even if that is more than the bottleneck */
    OverloadCheck(Application<?, ?, ?> application, LoadPlan plan, int minLinkBytes) {
        boolean isDisk = plan.inTurn(List.of(true, false, false));
        bench = new Bench(application, plan);
        double links = Math.max(isDisk ? 4 * BOTTLENECK : BOTTLENECK, bench.commandsOnLinksOf(minLinkBytes));
        bench.giveCapacity(links, isDisk ? BOTTLENECK : 4 * BOTTLENECK);
        load = bench.load();
        onlooker = new Onlooker(bench.deployment);
        // Enough commands to keep the bottleneck busy, and too few to wait long.
        capacity = load.capacity(8 + 4 * bench.deployment.groupCount(), 4);
        scenario = application + ", " + plan + ", " + (isDisk ? "disks" : "links") + " for " + Math.round(capacity)
                + " commands/s";
        if (capacity < BOTTLENECK / 3.0) {
            throw new AssertionError(scenario + ", but they have room for " + BOTTLENECK);
        }
        Counts before = counts();
        calm = load.offer(capacity / 2, 6);
        Counts cost = since(before);
        calmBytesPerCommand = cost.bytes() / (double) cost.commands();
    }

    LoadReport burst() {
        return withoutElection(burst(1));
    }

    /** Heartbeats take a third of such a link, so the backlog gets twice the time, and a leader may change. */
    LoadReport burstBelowMinimum() {
        return burst(2);
    }

    private LoadReport burst(int drainFactor) {
        int factor = (int) bench.plan.between(3, 5);
        Counts before = counts();
        load.offer(factor * capacity, BURST_SECONDS);
        // What the least goodput leaves beside the load works off the backlog.
        int drainSeconds = BURST_SECONDS * (100 * factor - LEAST_GOODPUT_PERCENT) / (LEAST_GOODPUT_PERCENT - 50);
        load.offer(capacity / 2, drainFactor * drainSeconds);
        Load.Sent after = load.offer(capacity / 2, 6);
        load.offer(capacity / 2, 2);

        LoadReport report = new LoadReport(scenario + ", after a burst of " + factor + " times that");
        report.expectNoBacklog(after, calm);
        Counts cost = since(before);
        double entries = cost.entries() / (double) cost.commands();
        double bytes = cost.bytes() / (double) cost.commands();
        report.expect(
                entries <= MOST_ENTRIES_PER_COMMAND, String.format(Locale.ROOT, "%.2f entries per command", entries));
        report.expect(
                bytes <= MOST_BYTES_FACTOR * calmBytesPerCommand,
                Math.round(bytes) + " bytes per command against " + Math.round(calmBytesPerCommand));
        return report;
    }

    LoadReport lastingOverload() {
        int seconds = 15;
        load.offer(3 * capacity, 5);
        Counts before = counts();
        load.offer(3 * capacity, seconds);

        LoadReport report = new LoadReport(scenario + ", under 3 times that");
        Counts cost = since(before);
        long percent = Math.round(100.0 * (double) cost.commands() / seconds / capacity);
        report.expect(
                percent >= LEAST_GOODPUT_PERCENT,
                percent + " % of the capacity served, with " + cost.entries() + " entries for " + cost.commands()
                        + " commands");
        return withoutElection(report);
    }

    private LoadReport withoutElection(LoadReport report) {
        report.expect(onlooker.leaderChanges() == 0, onlooker.leaderChanges() + " leader changes");
        return report;
    }

    private Counts counts() {
        return new Counts(load.acknowledgedCount(), bench.entryCount(), bench.byteCount());
    }

    private Counts since(Counts before) {
        Counts now = counts();
        return new Counts(
                now.commands() - before.commands(), now.entries() - before.entries(), now.bytes() - before.bytes());
    }
}
