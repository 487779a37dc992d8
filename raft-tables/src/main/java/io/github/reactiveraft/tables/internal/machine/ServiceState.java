package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.schema.Binding;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.Schema;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of a service. On one thread at a time; a snapshot or a view takes only references to its tables.
 */
public final class ServiceState {

    private Binding binding;
    private Position position;
    private Migrating migrating;
    private Optional<LogState> log;

    /**
     * What this member has made of the logged commands. It stays in the digest, because later writes could hide that
     * members differ here, after a leader has computed them from a wrong state.
     */
    private long replayedDigest;

    /** While the service is paused after a restore, the time of the backup; else null. */
    private @Nullable Long pausedAt;

    // The sums over all tables.
    private long byteCount;
    private long heapBytes;

    /** The most bytes of a result that reach a client. Only a draft has a limit, as members' limits may differ. */
    int resultBytes = Integer.MAX_VALUE;

    private volatile boolean isTouched;

    private final TablePlace place;

    /** Whether it is the leader's copy for a batch, whose writes must not reach the store. */
    private final boolean isDraft;
    // Nothing may depend on the order of these two.
    private final Map<String, Topic> topics = new HashMap<>();
    private final Map<String, TableData> tables = new HashMap<>();

    /**
     * Of the latest command.
     *
     * @param history the id of the cluster, or empty
     * @param time in milliseconds
     */
    public record Position(String history, long index, long time) {}

    /** The number of a topic's latest change, and the index of its command. */
    public record Topic(long number, long changedAt) {
        static final Topic UNUSED = new Topic(0, 0);
    }

    /**
     * The migrations that are still to do; the last key that the first of them has done, and how many it has failed.
     */
    @SuppressWarnings("ArrayRecordComponent") // It is only encoded and decoded.
    public record Migrating(List<String> names, Optional<byte[]> lastKey, long failedCount) {
        public static Migrating of(List<String> names) {
            return new Migrating(names, Optional.empty(), 0);
        }
    }

    /**
     * Exists since the log holds writes.
     *
     * @param compactUpTo the entries up to here need code that a later release may lack
     * @param isCompacted whether no member has those entries any more
     * @param handlersMayChangeFrom the index at which that was first so for the logged commands
     */
    public record LogState(long compactUpTo, boolean isCompacted, Optional<Long> handlersMayChangeFrom) {}

    /** A state with the rows that the place has. */
    ServiceState(Definition definition, StateHeader header, TablePlace place) {
        this.place = place;
        this.isDraft = false;
        binding = new Binding(definition, header.schema());
        position = header.position();
        migrating = header.migrating();
        log = header.log();
        replayedDigest = header.replayedDigest();
        pausedAt = header.pausedAt().orElse(null);
        topics.putAll(header.topics());
        openTables(binding.definition());
    }

    /** A draft: later commands do not change it, and its own changes stay on the heap. */
    ServiceState(ServiceState other, UnaryOperator<TableData> copy) {
        place = TablePlace.HEAP;
        isDraft = true;
        binding = other.binding;
        position = other.position;
        migrating = other.migrating;
        log = other.log;
        replayedDigest = other.replayedDigest;
        pausedAt = other.pausedAt;
        topics.putAll(other.topics);
        byteCount = other.byteCount;
        heapBytes = other.heapBytes;
        other.tables.forEach((name, data) -> tables.put(name, copy.apply(data)));
    }

    /** Also those of other releases, whose rows are kept as they are. */
    private void openTables(Definition before) {
        for (String name : binding.tableNames()) {
            TableDefinition table = definition().table(name);
            TableData present = tables.get(name);
            if (present == null || !TablePlace.indexesOf(table).equals(TablePlace.indexesOf(before.table(name)))) {
                put(name, place.open(name, table, present));
            }
        }
    }

    StateHeader header() {
        return new StateHeader(
                binding.schema(),
                position,
                migrating,
                new TreeMap<>(topics),
                log,
                replayedDigest,
                Optional.ofNullable(pausedAt));
    }

    /** The tables as they are now, by name. */
    SortedMap<String, TableData> tables() {
        return new TreeMap<>(tables);
    }

    public Binding binding() {
        return binding;
    }

    public Definition definition() {
        return binding.definition();
    }

    /** For what handlers write and answer. While members replay commands, that is only what is in force. */
    Scope scope() {
        return log.isEmpty() ? binding.scope() : binding.storing();
    }

    Optional<LogState> log() {
        return log;
    }

    void log(LogState next) {
        replayedDigest = log.isEmpty() ? digest() : replayedDigest;
        log = Optional.of(next);
    }

    long replayedDigest() {
        return replayedDigest;
    }

    public Position position() {
        return position;
    }

    void moveTo(Position next) {
        position = next;
    }

    boolean isPaused() {
        return pausedAt != null;
    }

    void resume() {
        pausedAt = null;
    }

    /** Rows whose expiry is at most this time are gone. It is the log time, unless the service is paused. */
    long expiredUpTo() {
        return pausedAt == null ? position.time() : pausedAt;
    }

    public Migrating migrating() {
        return migrating;
    }

    public void migrating(Migrating next) {
        migrating = next;
    }

    public boolean isMigrating() {
        return !migrating.names().isEmpty();
    }

    /** Whether a migration that is not over may write this table; for null, every table. */
    boolean isMigrating(@Nullable String table) {
        return isMigrating() && mayBeMigrated(table);
    }

    private boolean mayBeMigrated(@Nullable String table) {
        for (String name : migrating.names()) {
            Definition.Migration migration = definition().migrations().get(name);
            if (migration == null
                    || migration.tables().isEmpty()
                    || (table != null && migration.tables().contains(table))) {
                return true;
            }
        }
        return false;
    }

    /** Whether a migration that is not over has not named its tables, so that everything waits. */
    boolean isMigratingAll() {
        return isMigrating(null);
    }

    public TableData data(TableDefinition table) {
        return data(table.name());
    }

    public TableData data(String table) {
        return Objects.requireNonNull(tables.get(table));
    }

    /** A handler reads or writes a row, so it is making progress. */
    void touch() {
        if (!isTouched) {
            isTouched = true;
        }
    }

    /** Whether a row was touched since the last call; from any thread. */
    boolean takeTouch() {
        boolean wasTouched = isTouched;
        isTouched = false;
        return wasTouched;
    }

    boolean hasRows(TableDefinition table) {
        return data(table).size() > 0;
    }

    public void install(String table, TableData data) {
        put(table, isDraft ? data : data.committed());
    }

    private void put(String table, TableData data) {
        TableData old = tables.put(table, data);
        byteCount += data.byteCount() - (old == null ? 0 : old.byteCount());
        heapBytes += data.heapBytes() - (old == null ? 0 : old.heapBytes());
    }

    Topic topic(String name) {
        return topics.getOrDefault(name, Topic.UNUSED);
    }

    /** Counts a change by the present command, and returns its number. */
    public long countChange(String topic) {
        long number = topic(topic).number() + 1;
        topics.put(topic, new Topic(number, position.index()));
        return number;
    }

    /** Counts a change of a row, and returns it for watchers. The value is null for a removal. */
    public JsonMessage change(
            String topic, byte[] key, byte @Nullable [] sortable, @Nullable StoredRow row, boolean isExpired) {
        long number = countChange(topic);
        return row == null
                ? Changes.removal(topic, number, key, sortable, isExpired)
                : Changes.put(topic, number, key, sortable, row.valueChunks());
    }

    /**
     * Does nothing if another switch came first, or if a table that it would retire has got rows since.
     *
     * @param allowsRollback whether earlier releases may still run if it only adds
     * @return whether it has switched
     */
    public boolean switchTo(BuiltIn.SetSchema next, boolean allowsRollback) {
        Schema former = binding.schema();
        boolean losesRows = definition().tables().stream()
                .anyMatch(table ->
                        table.topic() != null && !next.elements().containsKey(table.element()) && hasRows(table));
        if (next.revision() != former.revision() + 1 || isMigrating() || losesRows) {
            return false;
        }
        migrating = Migrating.of(next.migrations().stream()
                .filter(name -> !former.has("feature " + name))
                .toList());
        Schema schema = former.followedBy(next);
        boolean onlyAdds = !isMigrating()
                && next.elements().keySet().containsAll(former.elements().keySet());
        bind(allowsRollback && onlyAdds && former.revision() > 0 ? schema.revocableTo(former) : schema);
        return true;
    }

    /** The events that wait for a retired consumer go with it, and so does what an operator has dropped. */
    void bind(Schema next) {
        Binding before = binding;
        binding = new Binding(before.definition(), next);
        openTables(before.definition());
        before.schema().stored().keySet().stream()
                .filter(element -> !next.isStored(element))
                .forEach(element -> Schema.tableOf(element).ifPresent(table -> clear(element, table)));
    }

    private void clear(String element, String table) {
        if (element.startsWith("table ") && data(table).size() > 0) {
            // The followers of the table notice the gap in its changes, and begin anew.
            countChange(Changes.tableTopic(table));
        }
        if (!isDraft) {
            install(table, data(table).cleared());
        }
    }

    long byteCount() {
        return byteCount;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** The table whose row expires first, among equals the first by name; null if no row expires by then. */
    public @Nullable String firstToExpire(long upTo) {
        String first = null;
        long earliest = upTo + 1;
        for (String table : binding.tableNames()) {
            long expiry = nextExpiry(table);
            if (expiry < earliest) {
                first = table;
                earliest = expiry;
            }
        }
        return first;
    }

    long nextExpiry(String table) {
        long stored = data(table).nextExpiry();
        if (stored == SortedRows.NEVER
                || (isPaused() && !table.equals(OwnTables.LEASES.name()))
                || (isMigrating() && table.equals(OwnTables.TIMERS.name()) && isMigratingAll())
                || (table.equals(OwnTables.WRITTEN.name()) && WrittenRows.isKept(this))) {
            return SortedRows.NEVER;
        }
        return table.equals(OwnTables.KEYS.name()) ? stored + binding.keyRetentionMillis() : stored;
    }

    /** Empty tables add nothing, so a release may have more of them. */
    long digest() {
        long digest = binding.schema().revision() + StoredRow.mix(replayedDigest);
        for (Map.Entry<String, TableData> table : tables.entrySet()) {
            digest += (2L * table.getKey().hashCode() + 1) * table.getValue().digest();
        }
        for (Map.Entry<String, Topic> topic : topics.entrySet()) {
            digest += (2L * topic.getKey().hashCode() + 1) * topic.getValue().number();
        }
        return digest;
    }
}
