package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.cli.connection.ClusterReport;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that an erasure leaves, and that may hold removed data.
 *
 * @param group null if it is outside of the groups
 * @param amount how many or how much; null if that is not known
 */
record RemainingCopy(
        @Nullable String group, String copy, @Nullable String amount, String until) {

    static final List<RemainingCopy> OUTSIDE = List.of(
            new RemainingCopy(null, "earlier backups, also scheduled ones", null, "you or their retention delete them"),
            new RemainingCopy(null, "directories of former members", null, "you delete them"),
            new RemainingCopy(
                    null,
                    "deleted blocks on the devices",
                    null,
                    "the file system reuses them; encrypt the disks against that"));

    /**
     * What the replicated state keeps beside the rows. New snapshots and backups have all of it.
     *
     * @param erasures of the members, in the order in which they have ended
     */
    static List<RemainingCopy> inState(String group, List<Erasure> erasures, ClusterReport.Group report) {
        List<RemainingCopy> copies = new ArrayList<>();
        if (!erasures.isEmpty()) {
            // The first member's snapshot is the oldest, so it may have results that the others have dropped since.
            Erasure first = erasures.get(0);
            first.resultsExpireAt()
                    .ifPresent(end -> copies.add(new RemainingCopy(
                            group,
                            "stored results of commands",
                            "sessions: " + first.sessionsWithResults(),
                            "their clients send further commands, or the sessions time out by "
                                    + end.plusSeconds(1).truncatedTo(ChronoUnit.SECONDS))));
        }
        if (report.runsService()) {
            copies.addAll(ofService(group, report));
        } else if (report.replicas().stream().noneMatch(ClusterReport.Replica::current)) {
            copies.add(new RemainingCopy(
                    group, "keys, timers, failed work and events, if this is a service", null, "they are done"));
        }
        return copies;
    }

    private static List<RemainingCopy> ofService(String group, ClusterReport.Group report) {
        List<RemainingCopy> copies = new ArrayList<>();
        long keyBytes = report.figures().getOrDefault("bytes idempotency keys", 0L);
        if (keyBytes > 0) {
            copies.add(new RemainingCopy(
                    group,
                    "results under idempotency keys",
                    ClusterReport.size(keyBytes),
                    "the retention of keys ends, by default after 24 hours"));
        }
        report.figuresOf("backlog").forEach((consumer, count) -> {
            if (count > 0) {
                copies.add(new RemainingCopy(
                        group, "events that wait for " + consumer, count.toString(), "they are consumed"));
            }
        });
        long timerBytes = report.figures().getOrDefault("bytes timers", 0L);
        if (timerBytes > 0) {
            copies.add(new RemainingCopy(
                    group, "commands of timers", ClusterReport.size(timerBytes), "they run or are cancelled"));
        }
        if (report.figures().containsKey("retired-fields")) {
            copies.add(new RemainingCopy(
                    group,
                    "retired fields of rows",
                    "fields: " + report.figures().get("retired-fields"),
                    "a command writes each row again, or you export the table and import it with --overwrite"));
        }
        long failedCount = report.figures().getOrDefault("failed", 0L);
        if (failedCount > 0) {
            copies.add(new RemainingCopy(
                    group, "failed work", Long.toString(failedCount), "you retry or discard it with 'raft failed'"));
        }
        return copies;
    }

    String sentence() {
        return (group == null ? "Copies" : group + ": copies") + " may remain in " + copy
                + (amount == null ? "" : " (" + amount + ")") + ", until " + until
                + (group == null ? "" : ". Erase again after that");
    }
}
