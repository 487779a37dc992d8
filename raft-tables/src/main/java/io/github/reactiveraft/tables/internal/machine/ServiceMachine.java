package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Binding;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Handler;
import io.github.reactiveraft.tables.internal.schema.Schema;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.HeapTable;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredState;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The state machine of a service. */
public final class ServiceMachine extends JsonMessage.JsonCodecs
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

    private final Definition definition;
    private final FailureLog failures = new FailureLog();
    private ServiceState state;
    private @Nullable HandlerInspector inspector;

    /** What {@link #validate} checks against; null while the service takes no commands. */
    private volatile @Nullable Binding accepting;

    // The latest values with their texts, which would be slow to make for each command.
    private Optional<ClusterId> clusterId = Optional.empty();
    private String history = "";
    private Optional<BuiltIn.SetSchema> nextSchema = Optional.empty();
    private Optional<ServiceMessage> nextSchemaMessage = Optional.empty();

    private long announcedRevision;

    public ServiceMachine(Definition definition) {
        this.definition = definition;
        this.state = new ServiceState(definition);
    }

    /** For the test kit, before the first command. */
    public void inspectWith(HandlerInspector inspector) {
        this.inspector = inspector;
        failures.alsoTell(inspector::onFailure);
    }

    /** For the test kit: a transaction on the present state that is never committed. */
    public Transaction scratch() {
        return new PendingTransaction(state, 0);
    }

    /** For the test kit: an object that is the same for all state machines of one {@code Service}. */
    public Object release() {
        return definition.release();
    }

    @Override
    public void validate(ServiceMessage message) {
        Binding binding = accepting;
        if (binding == null) {
            throw new RaftException.Unavailable(Outcomes.BUSY_TEXT);
        }
        try {
            byte[] bytes = JsonMessage.bytesOf(message);
            String name = Json.tagOf(bytes);
            Handler<Transaction> handler = ConsumerCommands.orUsers(name, definition);
            if (handler == null) {
                throw QueryRunner.unknown("command", name, definition.commands().keySet());
            }
            binding.scope().require(handler.element());
            Object command = handler.signature().read(bytes, binding.scope());
            definition.requireOwnShard(command);
            definition.validators().forEach(check -> check.accept(command));
        } catch (RuntimeException invalid) {
            if (invalid instanceof InvalidValueException value
                    && value.kind() == InvalidValueException.Kind.NOT_IN_FORCE) {
                throw binding.isAhead()
                        ? new RaftException.NewerVersion(invalid.getMessage() + Outcomes.NOT_YET_TEXT)
                        : new RaftException.Rejected(invalid.getMessage() + ", because it has been retired", invalid);
            }
            throw new RaftException.Rejected(
                    Objects.requireNonNullElse(invalid.getMessage(), invalid.toString()), invalid);
        }
    }

    @Override
    public ServiceMessage apply(ServiceMessage command, ApplyContext<ServiceMessage> context) {

        if (!clusterId.equals(context.clusterId())) {
            clusterId = context.clusterId();
            history = clusterId.map(ClusterId::toString).orElse("");
        }
        state.moveTo(new ServiceState.Position(
                history, context.index(), context.timestamp().toEpochMilli()));
        JsonMessage outcome =
                new CommandRunner(state, context::emit, failures, inspector).apply(JsonMessage.bytesOf(command));
        publish();
        return outcome;
    }

    private void publish() {
        Schema schema = state.binding().schema();
        accepting = schema.revision() == 0 || state.isMigrating() ? null : state.binding();
        if (accepting == null || schema.revision() == announcedRevision) {
            return;
        }
        announcedRevision = schema.revision();
        LOG.info(
                "service={} index={} revision {} of the schema is in force",
                definition.name(),
                state.position().index(),
                schema.revision());
        long heap = Runtime.getRuntime().maxMemory();
        if (schema.quota() > heap / 2 && state.data(Definition.TIMERS.name()) instanceof HeapTable) {
            LOG.warn(
                    "service={} has a quota of {} MiB, but the heap is only {} MiB: raise -Xmx to three times the quota, lower the quota, or set store=rocksdb",
                    definition.name(),
                    schema.quota() >> 20,
                    heap >> 20);
        }
    }

    @Override
    public ServiceMessage query(ServiceMessage query) {
        return answer(state, query);
    }

    ServiceMessage answer(ServiceState from, ServiceMessage query) {
        return new QueryRunner(from, failures, inspector).answer(JsonMessage.bytesOf(query));
    }

    @Override
    public Optional<Wakeup<ServiceMessage>> nextWakeup() {
        // The first schema cannot wait for all members, because a cluster may start with a majority.
        if (state.binding().schema().revision() == 0) {
            return nextSchema().map(first -> new Wakeup<>(Instant.EPOCH, first));
        }
        if (state.isMigrating()) {
            return Optional.of(
                    new Wakeup<>(Instant.ofEpochMilli(state.position().time()), TICK));
        }
        TableDefinition first = state.firstToExpire(SortedRows.NEVER - 1);
        if (first == null) {
            return NOTHING_DUE;
        }
        long due = Math.max(state.data(first).nextExpiry(), state.position().time());
        return Optional.of(new Wakeup<>(Instant.ofEpochMilli((due / TICK_MILLIS + 1) * TICK_MILLIS), TICK));
    }

    @Override
    public Optional<ServiceMessage> upgradeCommand() {
        return accepting == null || definition.isHeld() ? Optional.empty() : nextSchema();
    }

    private Optional<ServiceMessage> nextSchema() {
        Optional<BuiltIn.SetSchema> next = state.binding().next(state::hasRows);
        if (!next.equals(nextSchema)) {
            nextSchema = next;
            nextSchemaMessage = next.map(Signature::message);
        }
        return nextSchemaMessage;
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return SnapshotWriter.chunks(state);
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        // The old state goes first, because the heap may not hold two. A failed restore stops the node.
        return chunks.doFirst(() -> become(new ServiceState(definition)))
                .reduceWith(() -> new SnapshotReader(definition, onHeap -> onHeap), SnapshotReader::read)
                .doOnNext(reader -> become(reader.finish()))
                .then();
    }

    @Override
    public StoredState<ServiceMessage, ServiceMessage> storedState() {
        return new ServiceOnDisk(this, definition);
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
}
