package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.DataCheck;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.api.internal.ServiceMarker;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.schema.Binding;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.TableData;
import io.github.reactiveraft.tables.internal.value.MessageBytes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Lets the leader of a service run its handlers (ADR 0058). */
final class ServiceExecution implements LeaderExecution, ServiceMarker, RoomCheck, DataCheck {

    private static final String TOO_LARGE_TEXT =
            "The request or its answer is too large for the heap of a member: send or ask for less at once, or raise -Xmx on the members";

    private static final String FOREIGN_TEXT = "The log is not that of a service: it was written by a RecordMachine"
            + " or another state machine, and is unharmed. Run that again, and see 'Move to a service' in"
            + " docs/operate/rows.md";

    private final Supplier<ServiceState> state;
    private final FailureLog failures;
    private final Function<ServiceState, QueryRunner> queries;
    private final HandlerWatch commandWatch;
    private final HandlerWatch queryWatch;
    private final boolean holdsSwitch;
    private @Nullable HandlerInspector inspector;
    private volatile HandlerWatch.@Nullable SlowRun slowRun;
    private volatile int version = 1;
    private volatile boolean isRolledBack;
    private volatile HeapBudget budget = HeapBudget.UNLIMITED;
    private volatile boolean isNew = true;
    private volatile boolean hasForeignCommand;
    private volatile long compactionIndex;
    private volatile long byteCount;
    private volatile long heapLimit = Long.MAX_VALUE;
    private volatile int resultBytes = Integer.MAX_VALUE;

    ServiceExecution(
            Definition definition,
            Supplier<ServiceState> state,
            FailureLog failures,
            Function<ServiceState, QueryRunner> queries) {
        this.state = state;
        this.failures = failures;
        this.queries = queries;
        this.commandWatch = new HandlerWatch(definition);
        this.queryWatch = new HandlerWatch(definition);
        this.holdsSwitch = definition.isHeld();
    }

    void inspectWith(HandlerInspector next) {
        inspector = next;
    }

    /** Lets other threads see what has changed. */
    void publish(ServiceState present) {
        byteCount = present.heapBytes();
        budget.resize(byteCount);
        long quota = present.binding().schema().quota();
        // The first figure is an upper bound, and costs less.
        budget.quotaFull(HeapBudget.isQuotaFull(present.byteCount(), quota)
                && HeapBudget.isQuotaFull(Capacity.usedBytes(present), quota));
        isRolledBack = present.binding().isRolledBack();
        isNew = present.binding().schema().revision() == 0;
        compactionIndex = present.log()
                .filter(log -> !log.isCompacted())
                .map(ServiceState.LogState::compactUpTo)
                .orElse(0L);
    }

    @Override
    public void requireRoomForCommand(byte[] start, int length) {
        if (isTooLarge(length)) {
            // A rejection would say that the command has never run, but one with a key may have.
            throw KeyedCommand.mayHaveKey(start)
                    ? new RaftException.Unavailable(TOO_LARGE_TEXT)
                    : new RaftException.Rejected(TOO_LARGE_TEXT, null);
        }
    }

    @Override
    public void limitResults(int limit) {
        resultBytes = limit;
    }

    /** A request or an answer is copied about as often as a transaction. */
    private boolean isTooLarge(int messageBytes) {
        return messageBytes > TableDefinition.MAX_VALUE_BYTES && messageBytes > budget.messageLimit();
    }

    /** Notes that the log has a command from before any schema, which this service would not have written. */
    void onForeignCommand() {
        hasForeignCommand = true;
    }

    /** Reports a log of another state machine, unless a service has taken it over by logging its version or schema. */
    @Override
    public Optional<String> foreignData() {
        return hasForeignCommand && isNew && !isSwitchedOn() ? Optional.of(FOREIGN_TEXT) : Optional.empty();
    }

    boolean isSwitchedOn() {
        return version >= LibraryFeature.LOGGED_WRITES.version();
    }

    /** The command version in force. */
    int version() {
        return version;
    }

    /** The latest handler that has delayed other commands. */
    Optional<HandlerWatch.SlowRun> slowRun() {
        return Optional.ofNullable(slowRun);
    }

    HeapBudget budget() {
        return budget;
    }

    @Override
    public int commandVersion() {
        return LibraryFeature.LOGGED_WRITES.version();
    }

    @Override
    public void switchedOn() {
        switchedOn(commandVersion());
    }

    @Override
    public void switchedOn(int inForce) {
        version = inForce;
    }

    @Override
    public void drawOn(HeapBudget heap) {
        budget = heap;
        heap.resize(byteCount);
    }

    @Override
    public boolean isRolledBack() {
        return isRolledBack && version >= LibraryFeature.SUSPENSION_AFTER_ROLLBACK.version();
    }

    @Override
    public boolean holdsSwitch() {
        return holdsSwitch;
    }

    @Override
    public boolean isNew() {
        return isNew;
    }

    @Override
    public long compactionIndex() {
        return compactionIndex;
    }

    @Override
    public Optional<String> restartReason() {
        return commandWatch.restartReason().or(queryWatch::restartReason);
    }

    @Override
    public long heapBytes() {
        return byteCount;
    }

    @Override
    public void limitHeap(long bytes) {
        heapLimit = bytes;
    }

    @Override
    public Batch begin() {
        return begin(UnaryOperator.identity());
    }

    /** @param copy gives each table as later writes do not change it */
    Batch begin(UnaryOperator<TableData> copy) {
        return new DraftBatch(new ServiceState(state.get(), copy));
    }

    private final class DraftBatch implements Batch {

        private final ServiceState drafted;
        private final Capacity capacity;
        private final Binding binding;
        private final Optional<ServiceState.LogState> log;
        private final int inForce = version;
        private final HandlerWatch.OfBatch runs = commandWatch.new OfBatch();
        private final HandlerWatch.OfBatch reads = queryWatch.new OfBatch();

        DraftBatch(ServiceState drafted) {
            this.drafted = drafted;
            drafted.resultBytes = resultBytes;
            this.capacity = new Capacity(drafted, budget, heapLimit, ServiceExecution.this::heapBytes);
            this.binding = drafted.binding();
            this.log = drafted.log();
        }

        @Override
        public ByteBuffer execute(ByteBuffer command, Context context) {
            return ByteBuffer.wrap(joined(executeInParts(command, context)));
        }

        private static byte[] joined(List<ByteBuffer> parts) {
            int length = 0;
            for (ByteBuffer part : parts) {
                length += part.remaining();
            }
            byte[] whole = new byte[length];
            int end = 0;
            for (ByteBuffer part : parts) {
                part.get(part.position(), whole, end, part.remaining());
                end += part.remaining();
            }
            return whole;
        }

        @Override
        public List<ByteBuffer> executeInParts(ByteBuffer command, Context context) {
            CheckedCommand checked = CheckedCommand.of(bytesOf(command), drafted, inForce, runs, context::endBatch);
            Draft draft = new Draft(drafted, context, capacity, inForce);
            HandlerRunner handlers = new HandlerRunner(draft, runs, failures, inspector);
            return draft.finish(new CommandRunner(draft, handlers, failures).execute(checked));
        }

        @Override
        public ByteBuffer query(ByteBuffer query) {
            JsonMessage answer = isTooLarge(query.remaining())
                    ? null
                    : queries.apply(drafted).answer(bytesOf(query), reads);
            return ByteBuffer.wrap(
                    (answer == null || isTooLarge(answer.length()) ? Outcomes.rejected(TOO_LARGE_TEXT) : answer)
                            .bytes());
        }

        private static byte[] bytesOf(ByteBuffer message) {
            byte[] bytes = new byte[message.remaining()];
            message.get(message.position(), bytes);
            return bytes;
        }

        @Override
        public ByteBuffer skip() {
            return Writes.none();
        }

        /**
         * False if the batch has changed the schema, because a later rejection could reveal that, and a draft does not
         * clear dropped tables. Also false if it has changed the log's state, migrates, lacks memory, or follows an
         * overdue handler.
         */
        @Override
        public boolean mayRunAhead() {
            return drafted.binding().equals(binding)
                    && drafted.log().equals(log)
                    && !drafted.isMigrating()
                    && !capacity.hasWaiting()
                    && !commandWatch.hasUnlogged();
        }

        @Override
        public boolean assume(List<ByteBuffer> writes, long term, long index) {
            ServiceState.Position before = drafted.position();
            if (index <= before.index()) {
                return true;
            }
            MessageBytes bytes = new JsonMessage(joined(writes));
            if (!capacity.tryAssume(bytes.length())) {
                return false;
            }
            Writes.install(bytes, drafted, before.history(), new Writes.Place(term, index, change -> {}));
            return drafted.position().index() == index;
        }

        @Override
        public boolean isOverdueAfter(Duration step) {
            boolean hasTouchedRow = drafted.takeTouch();
            boolean isOverdue = runs.isOverdueAfter(step, hasTouchedRow) || reads.isOverdueAfter(step, hasTouchedRow);
            runs.slowRun(drafted.position().time()).ifPresent(run -> slowRun = run);
            return isOverdue;
        }

        @Override
        public void close() {
            capacity.close();
            runs.close();
            reads.close();
        }
    }
}
