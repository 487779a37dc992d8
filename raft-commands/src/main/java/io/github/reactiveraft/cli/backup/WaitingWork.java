package io.github.reactiveraft.cli.backup;

import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.tables.internal.machine.SnapshotFrames;
import io.github.reactiveraft.tables.internal.machine.StateHeader;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Tells an operator what is waiting in a backup, and so may run a second time after a restore. */
public final class WaitingWork implements SnapshotFrames.Listener {

    private static final String OUTBOX = Definition.Outbox.tableName("");

    private final Map<String, Long> eventCounts = new TreeMap<>();
    private long timerCount;
    private long expiringCount;
    private boolean wasPaused;

    private WaitingWork() {}

    /**
     * Reads the verified backups of a group's shards, and says what their restore will do. Blocks.
     *
     * @throws IllegalArgumentException if it is to start paused, but is no service
     */
    public static String describe(String group, List<Backup> shards, boolean isPaused, BackupProgress progress) {
        WaitingWork work = new WaitingWork();
        try {
            shards.forEach(backup -> SavedService.read(backup, work, progress));
        } catch (SavedService.NoServiceException other) {
            if (isPaused) {
                throw new IllegalArgumentException(
                        "Only a service can start paused, and " + group
                                + " is none, so nothing was restored: restore it by itself, without --paused",
                        other);
            }
            return "What was waiting in the backup of " + group
                    + ", such as timers or the items of queues, runs again, even if it has run since";
        }
        return work.describe(group, shards.get(0).logTime(), isPaused);
    }

    private String describe(String group, Instant time, boolean isPaused) {
        StringJoiner counts = new StringJoiner(", ", " (", ")").setEmptyValue("");
        if (timerCount > 0) {
            counts.add("timers: " + timerCount);
        }
        eventCounts.forEach((consumer, count) -> counts.add("events for " + consumer + ": " + count));
        if (expiringCount > 0) {
            counts.add("rows that expire: " + expiringCount);
        }
        if (isPaused || wasPaused) {
            return group + " starts paused" + (isPaused ? "" : ", as it was when the backup was taken")
                    + ". No timers, expiry or consumers run until 'raft service --resume'" + counts;
        } else if (counts.length() == 0) {
            return "No timers, events or expiry are waiting in the backup of " + group;
        }
        return "Warning: " + group + " goes on from " + time + ", so what has run since then runs again" + counts
                + ". The events that its timers emit get new ids, which no idempotency key stops."
                + " For a copy beside the original, restore with --paused";
    }

    @Override
    public void onHeader(StateHeader header) {
        wasPaused = header.pausedAt().isPresent();
    }

    @Override
    public void onRow(String table, byte[] key, byte[] value, long expiresAt) {
        if (table.equals(OwnTables.TIMERS.name())) {
            timerCount++;
        } else if (table.startsWith(OUTBOX)) {
            eventCounts.merge(table.substring(OUTBOX.length()), 1L, Long::sum);
        } else if (expiresAt != SortedRows.NEVER && !table.startsWith(BuiltIn.PREFIX)) {
            expiringCount++;
        }
    }
}
