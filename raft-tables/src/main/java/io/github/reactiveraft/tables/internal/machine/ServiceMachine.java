package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Binding;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Schema;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredState;
import io.github.reactiveraft.tables.internal.value.MessageBytes;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The state machine of a service. */
public final class ServiceMachine
        implements StateMachine<ServiceMessage, ServiceMessage, ServiceMessage>,
                StoredState.Owner<ServiceMessage, ServiceMessage> {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceMachine.class);
    private static final JsonMessage TICK = Signature.message(new BuiltIn.Tick());

    /**
     * A new leader submits its wakeup at once, whenever that is due, and answers no read before. That tick tells the
     * state the cluster's id. After a restore or a forced recovery, all earlier commands have named the former cluster.
     */
    private static final Optional<Wakeup<ServiceMessage>> NOTHING_DUE = Optional.of(new Wakeup<>(Instant.MAX, TICK));

    /** What is due within so many milliseconds shares one entry of the log. */
    private static final long TICK_MILLIS = 10;

    private static final String HIDDEN_BY_WRAPPER =
            "A wrapper around the service's state machine must pass on leaderExecution(), commandVersion() and commandVersionAt()";

    /** The name of the first command of a {@code RecordMachine}. */
    private static final String START_OF_RECORDS = BuiltIn.PREFIX + "Start";

    private final Definition definition;
    private final Replay replay;
    private final ServiceExecution execution;
    private final FailureLog failures = new FailureLog();
    private ServiceState state;
    private @Nullable HandlerInspector inspector;

    /** What {@link #validate} checks against; null while the service takes no commands. */
    private volatile @Nullable Binding accepting;

    private volatile boolean lacksMemory;
    private volatile boolean logsWrites;

    /** Whether the node has seen {@link #leaderExecution}. */
    private volatile boolean isExecutionKnown;

    private volatile long capturedIndex;

    private boolean hasWarnedOfWrapper;

    // The latest values with their texts, which would be slow to make for each command.
    private Optional<ClusterId> clusterId = Optional.empty();
    private String history = "";
    private Optional<BuiltIn.SetSchema> nextSchema = Optional.empty();
    private Optional<ServiceMessage> nextSchemaMessage = Optional.empty();

    private long announcedRevision;
    private boolean wasPaused;

    /** Applies a command that is in the log itself, as before feature level 2. */
    public interface Replay {
        JsonMessage apply(
                ServiceState state,
                byte[] command,
                Consumer<ServiceMessage> watchers,
                FailureLog failures,
                @Nullable HandlerInspector inspector);
    }

    public ServiceMachine(Definition definition, Replay replay) {

        this.definition = definition;
        this.replay = replay;
        this.state = empty();
        this.execution = new ServiceExecution(definition, this::state, failures, this::queriesOn);
    }

    private ServiceState empty() {
        return new ServiceState(definition, StateHeader.NEW, TablePlace.HEAP);
    }

    /** For the test kit, before the first command. */
    public void inspectWith(HandlerInspector inspector) {
        this.inspector = inspector;
        execution.inspectWith(inspector);
        failures.alsoTell(inspector::onFailure);
    }

    /** The record of a declared refusal, by its stored name; null if there is none. */
    public @Nullable RecordType refusal(String name) {
        return definition.refusal(name);
    }

    /** For the test kit: a transaction on the present state that is never committed. */
    public Transaction scratch() {
        return new PendingTransaction(state, 0, true);
    }

    @Override
    public void validate(ServiceMessage message) {
        Binding binding = accepting;
        if (binding == null) {
            throw new RaftException.Unavailable(lacksMemory ? Migrations.NO_MEMORY_TEXT : Outcomes.BUSY_TEXT);
        }
        if (logsWrites && !execution.isSwitchedOn()) {
            throw new RaftException.Rejected(HIDDEN_BY_WRAPPER, null);
        }
        byte[] json = JsonMessage.bytesOf(message);
        execution.requireRoomForCommand(json, json.length);
        new CommandCheck(binding, execution.isSwitchedOn()).validate(json);
    }

    @Override
    public boolean bypassesCommandQueues(ServiceMessage message) {
        return ClientCommands.isUrgent(Json.tagOf(JsonMessage.bytesOf(message)));
    }

    @Override
    public Codec<ServiceMessage> commandCodec() {
        return ServiceMessage.codecs().commandCodec();
    }

    @Override
    public Codec<ServiceMessage> queryCodec() {
        return ServiceMessage.codecs().queryCodec();
    }

    @Override
    public Codec<ServiceMessage> resultCodec() {
        return ServiceMessage.codecs().resultCodec();
    }

    @Override
    public String topicOf(ServiceMessage change) {
        return ServiceMessage.codecs().topicOf(change);
    }

    @Override
    public byte @Nullable [] keyOf(ServiceMessage change) {
        return ServiceMessage.codecs().keyOf(change);
    }

    @Override
    public ServiceMessage apply(ServiceMessage command, ApplyContext<ServiceMessage> context) {

        if (!clusterId.equals(context.clusterId())) {
            clusterId = context.clusterId();
            history = clusterId.map(ClusterId::toString).orElse("");
        }
        MessageBytes bytes = JsonMessage.contentOf(command);
        JsonMessage outcome;
        if (Writes.isWrites(bytes)) {
            outcome = Restores.isOfFormerCluster(state, history)
                    ? Restores.begin(state, history, context.timestamp().toEpochMilli())
                    : Writes.install(
                            bytes, state, history, new Writes.Place(context.term(), context.index(), context::emit));
        } else if (logsWrites) {
            outcome = Outcomes.rejected(HIDDEN_BY_WRAPPER);
        } else if (state.binding().schema().revision() == 0
                && (bytes.length() == 0 || bytes.reader().readByte() != '{')) {
            throw new IllegalStateException(
                    "The log is not that of a service: it was written by another state machine");
        } else {
            state.moveTo(new ServiceState.Position(
                    history, context.index(), context.timestamp().toEpochMilli()));
            if (execution.isNew() && !isOwn(bytes.bytes())) {
                execution.onForeignCommand();
            }
            outcome = replay.apply(state, bytes.bytes(), context::emit, failures, inspector);
        }
        publish();
        return outcome;
    }

    private boolean isOwn(byte[] command) {
        try {
            String name = Json.tagOf(command);
            return name.startsWith(BuiltIn.PREFIX)
                    ? !name.equals(START_OF_RECORDS)
                    : definition.commands().containsKey(name);
        } catch (InvalidValueException untagged) {
            return false;
        }
    }

    @Override
    public int commandVersion() {
        return commandVersionAt(LibraryFeature.LATEST_LEVEL);
    }

    @Override
    public int commandVersionAt(int featureLevel) {
        return LibraryFeature.Part.SERVICES.versionAt(featureLevel);
    }

    @Override
    public Optional<LeaderExecution> leaderExecution() {
        isExecutionKnown = true;
        return Optional.of(execution);
    }

    ServiceExecution execution() {
        return execution;
    }

    private void requireMigrations() {
        for (String migration : state.migrating().names()) {
            if (!definition.migrations().containsKey(migration)) {
                throw new IllegalStateException(
                        "The migration " + migration + " is not over: run a release that still has it");
            }
        }
    }

    private void publish() {
        Schema schema = state.binding().schema();
        if (state.isMigrating()) {
            requireMigrations();
        }
        if (state.isPaused() && !wasPaused) {
            LOG.warn(
                    "service={} was restored paused: no timers, expiry or consumers run until 'raft service --resume'",
                    definition.logName());
        }
        wasPaused = state.isPaused();
        logsWrites = state.log().isPresent();
        lacksMemory = Migrations.waitsForMemory(state);
        execution.publish(state);
        accepting = schema.revision() == 0 || (logsWrites ? state.isMigratingAll() : state.isMigrating())
                ? null
                : state.binding();
        if (accepting == null || schema.revision() == announcedRevision) {
            return;
        }
        announcedRevision = schema.revision();
        LOG.info(
                "service={} index={} revision {} of the schema is in force",
                definition.logName(),
                state.position().index(),
                schema.revision());
    }

    @Override
    public ServiceMessage query(ServiceMessage query) {
        return answer(state, query);
    }

    ServiceMessage answer(ServiceState from, ServiceMessage query) {
        return queriesOn(from).answer(JsonMessage.bytesOf(query));
    }

    private QueryRunner queriesOn(ServiceState from) {
        return new QueryRunner(
                new ServiceStatus(from, execution.version(), this::whyCommandsAreLogged),
                failures,
                inspector,
                capturedIndex);
    }

    private String whyCommandsAreLogged() {
        return isExecutionKnown
                ? "log writes instead of commands, when all members allow feature level "
                        + LibraryFeature.LOGGED_WRITES.level()
                : "log writes instead of commands. " + HIDDEN_BY_WRAPPER;
    }

    @Override
    public Optional<Wakeup<ServiceMessage>> nextWakeup() {
        if (!isExecutionKnown && !hasWarnedOfWrapper) {
            hasWarnedOfWrapper = true;
            LOG.warn(
                    "service={} logs commands, so its handlers must be deterministic and must not change. {}",
                    definition.logName(),
                    HIDDEN_BY_WRAPPER);
        }
        if ((logsWrites && !execution.isSwitchedOn()) || execution.foreignData().isPresent()) {
            return Optional.empty();
        }
        // The first schema cannot wait for all members, because a cluster may start with a majority.
        if (state.binding().schema().revision() == 0) {
            return nextSchema().map(first -> new Wakeup<>(Instant.EPOCH, first));
        }
        Optional<Instant> heldUntil = Holds.endOf(state);
        if (heldUntil.isPresent()) {
            return Optional.of(new Wakeup<>(heldUntil.get().plusMillis(TICK_MILLIS), TICK));
        }
        if (state.isMigrating() || execution.isSwitchedOn() != logsWrites) {
            // A migration without memory, or whose handler is disabled, gets nowhere, and must not fill the log.
            long pause = execution.restartReason().isPresent() || Migrations.waitsForMemory(state) ? 1_000 : 0;
            return Optional.of(
                    new Wakeup<>(Instant.ofEpochMilli(state.position().time() + pause), TICK));
        }
        String first = state.firstToExpire(SortedRows.NEVER - 1);
        if (first == null) {
            return NOTHING_DUE;
        }
        long due = Math.max(state.nextExpiry(first), state.position().time());
        return Optional.of(new Wakeup<>(Instant.ofEpochMilli((due / TICK_MILLIS + 1) * TICK_MILLIS), TICK));
    }

    @Override
    public Optional<ServiceMessage> upgradeCommand() {
        // The limits come first, so that they apply even if the members agree on nothing else.
        Optional<BuiltIn.SetLimits> limits = state.binding().limits();
        if (limits.isPresent() && logsWrites && !execution.isNew()) {
            return limits.map(Signature::message);
        }
        if (execution.isRolledBack()) {
            return state.binding().suspension().map(Signature::message);
        }
        if (execution.compactionIndex() > 0) {
            return Optional.of(
                    Signature.message(new BuiltIn.Compacted(execution.compactionIndex(), state.replayedDigest())));
        }
        return accepting == null || state.isMigrating() || definition.isHeld() ? Optional.empty() : nextSchema();
    }

    private Optional<ServiceMessage> nextSchema() {
        Optional<BuiltIn.SetSchema> next = state.binding().next(state::hasRows, () -> Migrations.hasFailedRows(state));
        if (!next.equals(nextSchema)) {
            nextSchema = next;
            nextSchemaMessage = next.map(Signature::message);
        }
        return nextSchemaMessage;
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return SnapshotWriter.chunks(capture());
    }

    /** The state, for a snapshot. */
    ServiceState capture() {
        capturedIndex = state.position().index();
        return state;
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        // The old state goes first, because the heap may not hold two. A failed restore stops the node.
        return chunks.doFirst(() -> become(empty()))
                .reduceWith(() -> new SnapshotReader(definition, TablePlace.HEAP), (reader, chunk) -> {
                    execution.budget().restored(reader.heapBytes());
                    return reader.read(chunk);
                })
                .doOnNext(reader -> become(reader.finish()))
                .then();
    }

    @Override
    public StoredState<ServiceMessage, ServiceMessage> storedState() {
        return new ServiceOnDisk(this, definition, new AtomicBoolean());
    }

    ServiceState state() {
        return state;
    }

    void become(ServiceState next) {
        state = next;

        publish();
    }

    @Override
    public long digest() {
        return state.digest();
    }

    @Override
    public Map<String, Long> figures() {
        return new ServiceStatus(state, execution.version(), this::whyCommandsAreLogged).figures(execution.slowRun());
    }
}
