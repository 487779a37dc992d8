package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.cli.connection.ClusterReport;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
            new RemainingCopy(null, "directories of former members", null, "you stop those members and delete them"),
            new RemainingCopy(
                    null,
                    "deleted blocks on the devices",
                    null,
                    "the file system reuses them; encrypt the disks against that"));

    /**
     * The groups erase one after the other, so an event can leave one before its turn, and reach another after that.
     */
    static final RemainingCopy PASSED_ON = new RemainingCopy(
            null,
            "any group to which a consumer has passed removed data during this erasure",
            null,
            "the next erasure deletes or lists them");

    private static final String BACKLOG = "backlog ";

    /** What the replicated state keeps beside the rows. New snapshots and backups have all of it. */
    static List<RemainingCopy> inState(String group, Erasure erasure) {
        List<RemainingCopy> copies = new ArrayList<>();
        erasure.resultsExpireAt()
                .ifPresent(end -> copies.add(new RemainingCopy(
                        group,
                        "stored results of commands",
                        "sessions: " + erasure.sessionsWithResults(),
                        "their clients send further commands, or the sessions time out by "
                                + end.plusSeconds(1).truncatedTo(ChronoUnit.SECONDS))));
        copies.addAll(erasure.figures()
                .map(figures -> ofFigures(group, figures))
                .orElseGet(() -> List.of(new RemainingCopy(
                        group,
                        "expired rows, and in a service's keys, timers, failed work, events and retired fields",
                        null,
                        "an erasure no longer lists them; the leader has not told this one which of them exist"))));
        return copies;
    }

    static boolean mayHaveConsumers(Erasure erasure) {
        return erasure.figures()
                .map(figures -> figures.keySet().stream().anyMatch(name -> name.startsWith(BACKLOG)))
                .orElse(true);
    }

    private static List<RemainingCopy> ofFigures(String group, Map<String, Long> figures) {
        String pause = figures.containsKey("paused") ? ", which does not happen while the service is paused" : "";
        List<RemainingCopy> copies = new ArrayList<>(ofKeys(group, figures, pause));
        figures.forEach((name, count) -> {
            if (name.startsWith(BACKLOG) && count > 0) {
                copies.add(new RemainingCopy(
                        group,
                        "events that wait for " + name.substring(BACKLOG.length()),
                        count.toString(),
                        "they are consumed"));
            }
        });
        long leftCount = figures.getOrDefault("copies left-events", 0L);
        if (leftCount > 0) {
            copies.add(new RemainingCopy(
                    group,
                    "events that wait for a consumer of another release",
                    Long.toString(leftCount),
                    "that release consumes them, or you drop the consumer as 'raft service' says"));
        }
        long timerBytes = figures.getOrDefault("bytes timers", 0L);
        if (timerBytes > 0) {
            copies.add(new RemainingCopy(
                    group, "commands of timers", ClusterReport.size(timerBytes), "they run or are cancelled"));
        }
        if (figures.containsKey("retired-fields")) {
            copies.add(new RemainingCopy(
                    group,
                    "retired fields of rows",
                    "fields: " + figures.get("retired-fields"),
                    "each row is written again, as by an export and an import with --overwrite (this line stays as long"
                            + " as the fields are retired)"));
        }
        long failedCount = figures.getOrDefault("failed", 0L);
        if (failedCount > 0) {
            copies.add(new RemainingCopy(
                    group, "failed work", Long.toString(failedCount), "you retry or discard it with 'raft failed'"));
        }
        if (figures.containsKey("copies expired-rows")) {
            copies.add(new RemainingCopy(
                    group, "rows that have expired", null, "the group has deleted them in steps" + pause));
        }
        return copies;
    }

    private static List<RemainingCopy> ofKeys(String group, Map<String, Long> figures, String pause) {
        List<RemainingCopy> copies = new ArrayList<>();
        String retention = Duration.ofMillis(figures.getOrDefault("copies key-millis", 0L))
                .toString()
                .substring("PT".length())
                .toLowerCase(Locale.ROOT);
        long keyBytes = figures.getOrDefault("copies key-bytes", 0L);
        if (keyBytes > 0) {
            copies.add(new RemainingCopy(
                    group,
                    "results under idempotency keys",
                    ClusterReport.size(keyBytes),
                    "their retention of " + retention + " ends" + pause));
        }
        long pinnedBytes = figures.getOrDefault("copies pinned-key-bytes", 0L);
        if (pinnedBytes > 0) {
            copies.add(new RemainingCopy(
                    group,
                    "results under the keys of a consumer's events",
                    ClusterReport.size(pinnedBytes),
                    retention + " after this group knows that the event and all earlier ones are finished. Of another"
                            + " group's events, it learns that only from a command for a much later one, so those"
                            + " results may stay for ever"
                            + (pause.isEmpty() ? "" : ". No retention ends while the service is paused")));
        }
        return copies;
    }

    String sentence() {
        return (group == null ? "Copies" : group + ": copies") + " may remain in " + copy
                + (amount == null ? "" : " (" + amount + ")") + ", until " + until
                + (group == null ? "" : ". Erase again after that");
    }
}
