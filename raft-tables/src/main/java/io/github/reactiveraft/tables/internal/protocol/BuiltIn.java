package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.StoredAs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The commands and queries that every service has. They are in logs and on the wire, so fields can only be added. */
@SuppressWarnings("ArrayRecordComponent") // The records are only encoded and decoded.
public final class BuiltIn {

    /** The names of users' commands, queries, refusals and tables must not begin with this. */
    public static final String PREFIX = "raft-";

    /** How long a worker keeps a durable consumer without a renewal. */
    public static final Duration LEASE = Duration.ofSeconds(10);

    /** After so long, a {@link Hold} ends by itself. */
    public static final Duration HOLD = Duration.ofSeconds(10);

    /**
     * A worker gets no event that is so many or more after the oldest one that waits. Other services rely on this
     * number when they forget the keys of deliveries, so it never grows. Single events may have a wider
     * {@link DeliveryWindow}.
     */
    public static final int DELIVERY_WINDOW = 10_000;

    private BuiltIn() {}

    /** The number that stands for a lease after an operator has ended it. */
    public static long revoked(long lease) {
        return -Math.abs(lease);
    }

    /** Moves the log time, or continues a migration. Only the leader submits it. */
    @StoredAs("raft-tick")
    public record Tick() implements Command<Void> {}

    /**
     * Puts a schema in force if the one before it has the previous revision. Only the leader submits it.
     *
     * @param migrations all of the schema, in the order in which they run
     */
    @StoredAs("raft-set-schema")
    public record SetSchema(long revision, Map<String, String> elements, List<String> migrations, long quota)
            implements Command<Void> {}

    /** Puts the quota and the retention of keys in force, whatever the schema is. Only the leader submits it. */
    @StoredAs("raft-set-limits")
    public record SetLimits(long quota, long keyRetentionMillis) implements Command<Void> {}

    /** Takes what no member's release declares out of force, and keeps its data. Only the leader submits it. */
    @StoredAs("raft-suspend")
    public record Suspend(long revision, Set<String> elements) implements Command<Void> {}

    /**
     * Deletes the rows of a table, the events of a consumer or the timers of a command, which are kept for another
     * release. Answers false if more is left.
     */
    @StoredAs("raft-drop")
    public record Drop(String element) implements Command<Boolean> {}

    /** Ends the pause of a service that was restored paused. Answers false if there was none. */
    @StoredAs("raft-admin-resume")
    public record Resume() implements Command<Boolean> {}

    /** Takes the lease of a durable consumer and its first events; null if it has none, or if the lease is taken. */
    @StoredAs("raft-claim")
    public record Claim(String consumer) implements Command<Batch> {}

    /** The first events that wait for a consumer. */
    public record Batch(long lease, List<Waiting> events) {}

    /**
     * An event that waits.
     *
     * @param number counts the events of the topic
     * @param index of the command that emitted it, with the event's {@link DeliveryWindow}
     * @param time only makes the id of its delivery unique: a hash of the cluster id, or before feature level 2 the
     *     time of that command
     */
    public record Waiting(long number, long index, long time, String json) {}

    /**
     * Deletes the events up to a number, and renews or releases the lease. Answers whether the lease was still held.
     */
    @StoredAs("raft-acknowledge")
    public record Acknowledge(String consumer, long lease, long upTo, boolean release) implements Command<Boolean> {}

    /**
     * Notes that no member's log has the entries up to an index any more. Only the leader submits it.
     *
     * @param replayedDigest of the state when the log began to hold writes, so that members agree only if they have had
     *     the same
     */
    @StoredAs("raft-compacted")
    public record Compacted(long index, long replayedDigest) implements Command<Void> {}

    /**
     * Deletes some events in any order, renews or releases the lease, and answers with further events; with null if the
     * lease is no longer held.
     *
     * @param lease the {@link BuiltIn#revoked} form of a lease asks for the next one instead, like a {@link Claim}
     * @param after the number of the last event that the worker has got
     * @param limit the most events in the answer
     */
    @StoredAs("raft-settle")
    public record Settle(String consumer, long lease, List<Long> done, long after, int limit, boolean release)
            implements Command<Batch> {}

    /** Asks for further events, as far as their windows allow. Null if the lease is no longer held. */
    @StoredAs("raft-waiting")
    public record GetWaiting(String consumer, long lease, long after, int limit, List<Long> again)
            implements Query<WaitingPage> {}

    /**
     * The answer to {@link GetWaiting}.
     *
     * @param oldest the number of the first event that waits, or of the next one
     * @param again the first of the events that were asked for by their numbers
     * @param events those that follow {@code after}
     * @param hasMore whether more would have followed if the page were larger
     */
    public record WaitingPage(long oldest, List<Waiting> again, List<Waiting> events, boolean hasMore) {}

    /** Does nothing. Under an idempotency key, it records to which shard the command with that key goes. */
    @StoredAs("raft-target")
    public record Target(int shard) implements Command<Void> {}

    /** Reports that the worker with the lease cannot process an event. */
    @StoredAs("raft-report")
    public record Report(String consumer, long lease, long number, String cause) implements Command<Void> {}

    /**
     * Runs failed work again. Answers false if there is none with this id, and is refused if it fails again.
     *
     * @param unsafeOverwrite whether a migration may change rows that commands have written since it failed
     */
    @StoredAs("raft-retry")
    public record RetryFailed(String id, @Default("false") boolean unsafeOverwrite) implements Command<Boolean> {}

    /** Gives up failed work. Answers false if there is none with this id. */
    @StoredAs("raft-discard")
    public record DiscardFailed(String id) implements Command<Boolean> {}

    /**
     * Asks for failed work in the order of its ids, a page at a time. The page after the last one is empty.
     *
     * @param after the last id of the page before
     */
    @StoredAs("raft-failed")
    public record GetFailed(@Default("") String after) implements Query<List<Failed>> {}

    /**
     * Work that has failed while no caller was waiting for it.
     *
     * @param id begins with {@code timer/}, {@code event/} or {@code migration/}, and the name of that
     * @param time of the first failure, in milliseconds
     * @param work the JSON of the timer's command, of the event, or of the row's key
     * @param key the stored key of the timer, the event or the row
     * @param hash of that row when it failed, which tells whether it is still the same
     */
    public record Failed(String id, long time, String cause, String work, byte[] key, long hash) {

        /** A worker begins the cause with this tag if an event holds up more than its own key. */
        public static final String HOLDS_UP = "[holds-up] ";

        /** The beginning of the cause if an effect holds up the handover of its consumer. */
        public static final String HOLDS_UP_HANDOVER = HOLDS_UP + "The handover";

        /** A worker begins the cause with this tag if an event only waits for another call. It cannot be discarded. */
        public static final String WAITS = "[waits] ";

        private static final int CAUSE_LENGTH = 300;

        /** Whether a cause has the mark {@link #HOLDS_UP}. */
        public static boolean holdsUpOthers(String cause) {
            return cause.startsWith(HOLDS_UP);
        }

        /** As much of a cause as is kept. */
        public static String shortened(String cause) {
            return cause.length() <= CAUSE_LENGTH ? cause : cause.substring(0, CAUSE_LENGTH) + "...";
        }
    }

    /**
     * What is kept under an idempotency key.
     *
     * @param value a hash of the command's value
     * @param text a hash of its JSON as it was sent
     * @param json of its outcome
     */
    public record KeptOutcome(String value, String text, String json) {}

    /** Holds back all commands and timers for {@link #HOLD} at most, and answers with its index. */
    @StoredAs("raft-hold")
    public record Hold() implements Command<Long> {}

    /** Ends the hold of an index, and answers with its own index; null if that hold had ended before. */
    @StoredAs("raft-release")
    public record Release(long hold) implements Command<Long> {}

    /** Asks for the index of the state that the answering member has captured last for a snapshot. */
    @StoredAs("raft-captured")
    public record GetCaptured() implements Query<Long> {}

    /** Asks which shard takes a command or query, whose JSON it has as a string; null if that has no shard key. */
    @StoredAs("raft-shard")
    public record GetShard(String request) implements Query<Integer> {}

    /** Asks where a topic stands. */
    @StoredAs("raft-head")
    public record GetHead(String topic) implements Query<Head> {}

    /**
     * Where a topic stands.
     *
     * @param history changes when the cluster is restored or recovered by force
     * @param index of the latest command
     * @param number of the topic's latest change, or 0
     * @param changedAt the index of that change, or 0
     */
    public record Head(
            String history,
            long index,
            long number,
            long changedAt,
            @Default("false") boolean hasRanges) {}

    /**
     * Asks for rows in the order of their keys. It is answered with {@link Rows}.
     *
     * @param prefix a JSON array with the first parts of the keys, as a string
     * @param from the {@code next} of the page before
     * @param isForExport whether the answer has all that a snapshot would tell about the rows instead
     */
    @StoredAs("raft-rows")
    public record GetRows(
            String table,
            @Default("[]") String prefix,
            Optional<byte[]> from,
            Optional<byte[]> before,
            @Default("1000") int limit,
            @Default("false") boolean isForExport)
            implements Query<Void> {

        public GetRows(String table, String prefix, Optional<byte[]> from, Optional<byte[]> before, int limit) {
            this(table, prefix, from, before, limit, false);
        }
    }

    /** A page, and the key with which the next one begins, if there is one. */
    public record Rows<K, V>(Head head, List<Row<K, V>> rows, Optional<byte[]> next) {}

    /** Asks for the schema and the sizes. */
    @StoredAs("raft-status")
    public record GetStatus() implements Query<Status> {}

    /**
     * The schema and the sizes.
     *
     * @param schema the elements in force
     * @param pending what the answering member's release adds to these or retires
     * @param tables the number of rows of each
     * @param consumers the number of events that wait for each
     * @param failed how much {@link Failed} work there is
     * @param handlersMayChangeFrom the index from which on no member runs a logged command again
     */
    public record Status(
            String service,
            long revision,
            Map<String, String> schema,
            List<String> pending,
            List<String> queries,
            Map<String, Long> tables,
            Map<String, Long> consumers,
            long timers,
            long usedBytes,
            long quotaBytes,
            @Default("0") long failed,
            Optional<Long> handlersMayChangeFrom,
            Optional<List<String>> warnings) {}

    /** Asks whether a {@link Claim} would get events. */
    @StoredAs("raft-backlog")
    public record GetBacklog(String consumer) implements Query<Backlog> {}

    /**
     * What waits for a consumer.
     *
     * @param topic of the consumer's events
     * @param index of the latest command
     * @param canSettle whether the cluster takes a {@link Settle}
     * @param canPassWindow whether it answers {@link GetWaiting}
     */
    public record Backlog(
            String topic,
            long index,
            long waiting,
            boolean leased,
            @Default("false") boolean canSettle,
            @Default("false") boolean canPassWindow) {}
}
