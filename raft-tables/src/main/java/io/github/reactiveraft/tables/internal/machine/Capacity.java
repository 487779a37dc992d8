package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.RawJson;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides for the transactions of one batch whether the quota and the memory budget hold them. Work that frees space in
 * the end may use a reserve beyond both, or a full service could not be emptied.
 */
final class Capacity {

    static final String HEAP_REMEDY = "raise -Xmx on the members, or set store=rocksdb";

    /** The reserve is as large as the quota, but at least this. */
    private static final long LEAST_RESERVE_BYTES = 1 << 20;

    /** So much of the tables that no command can empty does not count. */
    private static final long BOOKKEEPING_BYTES = 64 << 20;

    private static final List<Table<?, ?>> BOOKKEEPING =
            List.of(OwnTables.FAILED, OwnTables.DELIVERED, OwnTables.PINNED_KEYS, OwnTables.WRITTEN);

    /** The budget is asked in steps of this size, so not at all for an ordinary batch. */
    private static final int STEP_BYTES = 64 << 10;

    private final ServiceState state;
    private final HeapBudget budget;
    private final long heapLimit;
    private final LongSupplier appliedBytes;
    private long freedBytes;
    private long committedBytes;
    private long heldBytes = STEP_BYTES;
    private boolean hasWaiting;
    private volatile boolean isClosed;

    /**
     * @param heapLimit see {@link io.github.reactiveraft.api.LeaderExecution#limitHeap}
     * @param appliedBytes the size of the applied state, which gets the batch's earlier writes meanwhile
     */
    Capacity(ServiceState draft, HeapBudget budget, long heapLimit, LongSupplier appliedBytes) {
        this.state = draft;
        this.budget = budget;
        this.heapLimit = heapLimit;
        this.appliedBytes = appliedBytes;
    }

    /**
     * What counts against the quota. The tables of a release that was rolled back do not, for nothing can empty them.
     */
    static long usedBytes(ServiceState state) {
        long bookkeeping = BOOKKEEPING.stream()
                .mapToLong(table -> state.data(table.name()).byteCount())
                .sum();
        long leftOver = state.binding().hasUnknown()
                ? state.binding().tableNames().stream()
                        .filter(table -> state.binding().isLeftOver("table " + table))
                        .mapToLong(table -> state.data(table).byteCount())
                        .sum()
                : 0;
        return state.byteCount() - Math.min(BOOKKEEPING_BYTES, bookkeeping) - leftOver;
    }

    /** Throws, and notes the obstacle in the transaction, unless it may have this size. */
    void hold(PendingTransaction transaction, long bytes) {
        if (committedBytes + bytes <= heldBytes) {
            return;
        }
        long limit = budget.transactionLimit();
        if (bytes > limit) {
            throw transaction.meet(
                    Obstacle.Kind.TOO_LARGE,
                    exceeded(
                            limit,
                            "The transaction is too large for the heap of a member: write less at once, or raise -Xmx on the members"));
        }
        long wanted = committedBytes + bytes + STEP_BYTES;
        if (isClosed || !budget.tryHold(wanted)) {
            hasWaiting = true;
            releaseUncommitted();
            throw transaction.meet(
                    Obstacle.Kind.MEMORY_IN_USE,
                    new IllegalStateException("Other transactions have the memory. The handler will run again"));
        }
        heldBytes = wanted;
    }

    /**
     * A transaction that has to wait gives its memory back at once. Otherwise two groups that each hold half of the
     * memory both give up, and do so again whenever their clients repeat the commands together.
     */
    private void releaseUncommitted() {
        long needed = committedBytes + STEP_BYTES;
        if (!isClosed && needed < heldBytes && budget.tryHold(needed)) {
            heldBytes = needed;
        }
    }

    /** Whether a transaction has found no memory. The batch must then end, so that the retry finds its memory freed. */
    boolean hasWaiting() {
        return hasWaiting;
    }

    /** Counts writes of an earlier batch that the draft is about to get, if there is memory for them. */
    boolean tryAssume(long bytes) {
        committedBytes += bytes;
        if (committedBytes > heldBytes) {
            heldBytes = committedBytes + STEP_BYTES;
            return !isClosed && budget.tryHold(heldBytes);
        }
        return true;
    }

    /** Each member keeps a result until its client sends the next command. */
    void requireRoomForResult(PendingTransaction transaction, int bytes) {
        if (bytes > STEP_BYTES && bytes > budget.room() + budget.reserve() / 2) {
            throw transaction.meet(
                    Obstacle.Kind.TOO_LARGE,
                    exceeded(
                            STEP_BYTES,
                            "The result is too large for the heap of a member: ask for less at once, or raise -Xmx on the members"));
        }
    }

    /** Runs the command of a timer, which does not grow the state unless it writes more than its own row has freed. */
    void inPlaceOf(StoredRow timer, Runnable command) {
        freedBytes = timer.byteCount();
        command.run();
        freedBytes = 0;
    }

    void committed(long bytes) {
        committedBytes += bytes;
    }

    /** From any thread. */
    void close() {
        isClosed = true;
    }

    /**
     * Why a transaction does not fit; null if it does. One that does not grow the state always fits.
     *
     * @param key null if the command has none
     */
    @Nullable
    Refusal refusalOf(Commit commit, @Nullable KeyedRun key) {
        long growth = commit.growth(table -> true, TableData::byteCount) - freedBytes;
        long heapGrowth = commit.growth(table -> true, TableData::heapBytes);
        long quota = state.binding().schema().quota();
        if (growth <= 0 || (state.byteCount() + freedBytes + growth <= quota && heapGrowth <= heapRoom())) {
            return null;
        }
        boolean emits = commit.growth(table -> table.startsWith(Definition.Outbox.tableName("")), TableData::size) > 0;
        boolean removes = commit.growth(Capacity::isUsers, TableData::byteCount) < 0;
        boolean isDelivery = key != null && key.isDelivery();
        boolean endsAnEvent = key != null && key.isOfWaitingEvent();
        // The second half is for consumers that only shorten a backlog, so that nothing else can shut them out.
        double share = isDelivery && !emits ? 1 : isDelivery || removes ? 0.5 : 0;
        // The record of a command's target shard may use the reserve too, because that command may remove rows.
        share = key != null && key.isTarget() ? Math.max(share, 0.25) : share;
        // These end with the rows or the backlog, so they pass even a quota that was lowered far below the state.
        boolean isFinite = emits ? removes && waitingBytes() < LEAST_RESERVE_BYTES / 2 : removes || endsAnEvent;
        long leaving = leavingBytes(commit, endsAnEvent ? 1 : 0);
        if (!isFinite
                && usedBytes(state) - leaving + freedBytes + growth - quota
                        > (long) (share * Math.max(LEAST_RESERVE_BYTES, quota))) {
            return new Refusal(new Refusal.QuotaExceeded(quota));
        }
        long reserve = budget.reserve();
        return refusalByHeap(heapGrowth, Math.max((long) (share * reserve), Math.min(leaving, reserve / 2)));
    }

    /**
     * The quota does not apply to a migration, because it would stop one that nothing is wrong with. It leaves half of
     * the reserve to consumers.
     */
    @Nullable
    Refusal refusalOfMigration(Commit commit) {
        return refusalByHeap(commit.growth(table -> true, TableData::heapBytes), budget.reserve() / 2);
    }

    /** Why ordinary rows of these sizes would not fit; null if they would. */
    @Nullable
    Refusal refusalOfGrowth(long bytes, long heapBytes) {
        long quota = state.binding().schema().quota();
        return usedBytes(state) + bytes > quota
                ? new Refusal(new Refusal.QuotaExceeded(quota))
                : refusalByHeap(heapBytes, 0);
    }

    /** Whether a small row fits without any reserve. */
    boolean hasRoom() {
        return usedBytes(state) < state.binding().schema().quota() && hasHeapRoom();
    }

    boolean hasHeapRoom() {
        return heapRoom() > 0;
    }

    private long heapRoom() {
        return Math.min(budget.room() + appliedBytes.getAsLong(), heapLimit) - state.heapBytes();
    }

    private @Nullable Refusal refusalByHeap(long growth, long reserve) {
        long room = heapRoom();
        return growth <= 0 || growth <= room + reserve
                ? null
                : exceeded(
                        Math.max(0, state.heapBytes() + room),
                        "The heap of a member is full: remove rows, " + HEAP_REMEDY);
    }

    private long waitingBytes() {
        return state.definition().outboxes().values().stream()
                .mapToLong(outbox -> state.data(outbox.table().name()).byteCount())
                .sum();
    }

    private static boolean isUsers(String table) {
        return !table.startsWith(BuiltIn.PREFIX) || table.equals(OwnTables.TIMERS.name());
    }

    /** The events at which a worker is working. They must not refuse its commands, which may have no key. */
    private long leavingBytes(Commit commit, int allowedEvents) {
        StateView view = new StateView(state, true);
        return state.definition().outboxes().entrySet().stream()
                .filter(outbox -> view.get(OwnTables.LEASES, outbox.getKey()).isPresent())
                .map(outbox -> outbox.getValue().table().name())
                .filter(table -> commit.growth(table::equals, TableData::size) <= allowedEvents)
                .mapToLong(table -> state.data(table).byteCount())
                .sum();
    }

    /** Turns a refusal that this class has made into a sentence for operators. */
    static String describe(Refusal full) {
        byte[] remedy = RawJson.fields(Json.utf8(full.json())).get("remedy");
        return remedy != null
                ? RawJson.text(remedy)
                : "The quota of "
                        + full.reason(Refusal.QuotaExceeded.class).orElseThrow().quotaBytes()
                        + " bytes is used up: raise it, or remove rows";
    }

    /** Clients of all releases skip the further field, and show it in the message. */
    private static Refusal exceeded(long limit, String remedy) {
        return Refusal.of(
                TypeMapper.of(Refusal.QuotaExceeded.class).name(),
                "{\"quotaBytes\":" + limit + ",\"remedy\":\"" + remedy + "\"}");
    }
}
