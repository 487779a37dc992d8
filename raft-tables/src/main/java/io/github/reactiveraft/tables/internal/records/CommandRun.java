package io.github.reactiveraft.tables.internal.records;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.tables.CommandContext;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.records.RecordDefinition.Handler;
import io.github.reactiveraft.tables.internal.records.StateCodec.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/**
 * Runs the handler of one command. Its state and its events take effect together, or not at all.
 *
 * <p>Replicas compare the bytes of outcomes, also during an upgrade of this library. So their texts never change.
 */
final class CommandRun<S> implements CommandContext<S> {

    private static final String BEYOND_LIMITS = " cannot be stored, so the command has changed nothing. A key of a map"
            + " must be valid Unicode of at most 512 chars, a number must be finite and have at most 1000 digits, and"
            + " values may be nested 64 levels deep";

    private final RecordDefinition<S> definition;
    private final StateCodec<S> states;
    private final ApplyContext<ServiceMessage> entry;
    private final State<S> before;
    private final List<Record> events = new ArrayList<>();
    private S value;

    /** The state after a command, and what its caller gets. */
    record Done<S>(State<S> state, ServiceMessage outcome) {}

    CommandRun(
            RecordDefinition<S> definition, StateCodec<S> states, State<S> before, ApplyContext<ServiceMessage> entry) {
        this.definition = definition;
        this.states = states;
        this.entry = entry;
        this.before = before;
        this.value = before.value();
    }

    /** Throws what the handler throws, except for a {@link Refusal}. */
    Done<S> run(Handler<CommandContext<S>> handler, Object command) {
        try {
            Object result = handler.code().apply(command, this);
            Scope scope = before.schema().scope();
            Done<S> done = new Done<>(
                    states.next(before, value),
                    Outcomes.result(handler.signature().encodeResult(result, scope)));
            changes(scope).forEach(entry::emit);
            return done;
        } catch (Refusal refusal) {
            return new Done<>(before, refused(refusal));
        } catch (InvalidValueException invalid) {
            return new Done<>(before, unstorable(invalid));
        }
    }

    /**
     * Rejects a command whose output exceeds a limit, because a caller's input must not stop the cluster. Any other
     * invalid value is a mistake of the handler, and throws. If that were rejected too, the release that fixes the
     * handler would execute the command when it replays the log.
     */
    private static ServiceMessage unstorable(InvalidValueException invalid) {
        if (invalid.isBeyondLimit()) {
            return Outcomes.rejected(invalid.path() + BEYOND_LIMITS);
        } else if (invalid.kind() == InvalidValueException.Kind.NOT_IN_FORCE) {
            throw new IllegalStateException(
                    invalid.getMessage() + " at this entry, so the handler does something else than that of the earlier"
                            + " release. Declare a feature, and use what is new only if context.isEnabled says so",
                    invalid);
        }
        throw invalid;
    }

    private List<ServiceMessage> changes(Scope scope) {
        List<ServiceMessage> changes = new ArrayList<>(events.size());
        for (Record event : events) {
            RecordType type = TypeMapper.record(event.getClass());
            if (before.schema().has(RecordDefinition.EVENT + type.name())) {
                changes.add(new JsonMessage(Json.tagged(type.name(), type.encode(event, scope))));
            }
        }
        return changes;
    }

    /** The outcome of a refusal. A reason outside the schema loses its fields, which could differ between releases. */
    private ServiceMessage refused(Refusal refusal) {
        RecordType type = definition.refusals().get(refusal.type());
        if (type != null && before.schema().has(RecordDefinition.REFUSAL + type.name())) {
            try {
                Object reason = type.decode(Json.utf8(refusal.json()));
                return Outcomes.refused(
                        type.name(), type.encode(reason, before.schema().scope()));
            } catch (InvalidValueException invalid) {
                return unstorable(invalid);
            }
        }
        return Outcomes.refused(
                refusal.reason(Refusal.Message.class).isPresent()
                        ? refusal
                        : new Refusal(refusal.type() + " (declare it as a refusal to get its fields)"));
    }

    @Override
    public S state() {
        return value;
    }

    @Override
    public void update(S next) {
        value = Objects.requireNonNull(next, "The state must not be null");
    }

    @Override
    public void emit(Record event) {
        RecordType type = TypeMapper.record(event.getClass());
        RecordType declared = definition.events().get(type.name());
        if (declared == null || declared.javaType() != event.getClass()) {
            throw new IllegalArgumentException("The event " + type.name() + " is not declared: add event("
                    + event.getClass().getSimpleName() + ".class) to the RecordMachine");
        }
        events.add(event);
    }

    @Override
    public boolean isEnabled(String feature) {
        if (!definition.features().contains(feature)) {
            throw new IllegalArgumentException(
                    "The feature '" + feature + "' is not declared: add feature(..) to the RecordMachine");
        }
        return before.schema().has(RecordDefinition.FEATURE + feature);
    }

    @Override
    public Instant timestamp() {
        return entry.timestamp();
    }

    @Override
    public long index() {
        return entry.index();
    }

    @Override
    public RandomGenerator random() {
        return entry.random();
    }
}
