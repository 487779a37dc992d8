package io.github.reactiveraft.tables.internal.records;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SimpleStateMachine;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.ApplicationSwitch;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.records.RecordDefinition.Handler;
import io.github.reactiveraft.tables.internal.records.StateCodec.State;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One replica of a {@code RecordMachine}. It passes requests to their handlers, and keeps the schema in force. */
public final class RecordStateMachine<S> extends SimpleStateMachine<State<S>, Command<?>, Query<?>, ServiceMessage> {

    private static final Logger LOG = LoggerFactory.getLogger(RecordStateMachine.class);
    private static final ServiceMessage DONE = Outcomes.result(Json.utf8("null"));

    private final transient Release<S> release;
    private transient boolean hasWarnedOfWakeup;

    /** What all replicas of one release share. */
    private record Release<S>(
            RecordDefinition<S> definition,
            StateCodec<S> states,
            RequestCodec<Command<?>> commands,
            RequestCodec<Query<?>> queries,
            OwnCommand.Start start,
            OwnCommand.Upgrade upgrade) {}

    private RecordStateMachine(Release<S> release) {
        super(
                release.states().initial(),
                release.states(),
                Codecs.of(
                        release.commands(),
                        release.queries(),
                        ServiceMessage.codecs().resultCodec()));
        this.release = release;
    }

    /** Makes replicas. Throws {@link IllegalArgumentException} if the definition cannot be stored. */
    public static <S> Supplier<StateMachine<Command<?>, Query<?>, ServiceMessage>> factory(
            RecordDefinition<S> definition) {
        StateCodec<S> states = new StateCodec<>(definition);
        State<S> first = states.next(states.initial(), states.initial().value());
        Stream<Signature> own =
                Stream.of(OwnCommand.Start.class, OwnCommand.Upgrade.class).map(Signature::of);
        Release<S> release = new Release<>(
                definition,
                states,
                new RequestCodec<>(
                        Command.class,
                        Stream.concat(signatures(definition.commands()), own).toList(),
                        // Commands are decoded as replicas will read them, because the log gets the client's bytes.
                        Scope.STRICT.in(Scope.Form.REPLICATED)),
                new RequestCodec<>(Query.class, signatures(definition.queries()).toList(), Scope.STRICT),
                new OwnCommand.Start(Json.text(states.encode(first))),
                new OwnCommand.Upgrade(first.schema().elements()));
        return () -> new RecordStateMachine<>(release);
    }

    /** The record of a declared refusal, by its stored name; null if there is none. */
    public @Nullable RecordType refusal(String name) {
        return release.definition().refusals().get(name);
    }

    private static Stream<Signature> signatures(Map<String, ? extends Handler<?>> handlers) {
        return handlers.values().stream().map(Handler::signature);
    }

    @Override
    public ServiceMessage apply(Command<?> command, ApplyContext<ServiceMessage> context) {
        if (command instanceof OwnCommand.Start start) {
            // Each new leader submits Start until it is applied, so only the first one counts.
            if (!state().isStarted()) {
                update(release.states().decode(ByteBuffer.wrap(Json.utf8(start.snapshot()))));
            }
            return DONE;
        }
        if (command instanceof OwnCommand.Upgrade upgrade) {
            Set<String> added = new TreeSet<>(upgrade.schema().keySet());
            added.removeAll(state().schema().elements().keySet());
            update(release.states().upgraded(state(), upgrade.schema()));
            LOG.info("index={} {} has switched to a release that adds {}", context.index(), this, added);
            return DONE;
        }
        CommandRun.Done<S> done = new CommandRun<>(release.definition(), release.states(), state(), context)
                .run(handlerOf(command, release.definition().commands()), command);
        update(done.state());
        return done.outcome();
    }

    @Override
    public ServiceMessage query(Query<?> query) {
        Handler<S> handler = handlerOf(query, release.definition().queries());
        try {
            Object answer = handler.code().apply(query, state().value());
            return Outcomes.result(handler.signature().encodeResult(answer, Scope.LENIENT));
        } catch (Refusal refusal) {
            return Outcomes.refused(refusal);
        }
    }

    private static <T> Handler<T> handlerOf(Object request, Map<String, Handler<T>> handlers) {
        Handler<T> handler = handlers.get(Signature.of(request.getClass()).name());
        if (handler == null) {
            throw new IllegalArgumentException(
                    "This release declares no " + request.getClass().getName());
        }
        return handler;
    }

    /** Lets into the log only what every member can read. The schema only grows, so that stays true. */
    @Override
    public void validate(Command<?> command) {
        State<S> state = state();
        if (command instanceof OwnCommand) {
            throw new IllegalArgumentException("Only the leader submits this command");
        } else if (!state.isStarted()) {
            throw new RaftException.Unavailable("The new cluster is storing its schema: try again in a moment");
        } else if (state.schema().isComplete()) {
            return;
        }
        try {
            Scope scope = state.schema().scope();
            scope.require(elementOf(command));
            release.commands().read(release.commands().encode(command), scope);
        } catch (InvalidValueException hidden) {
            throw Outcomes.notYet(FailureReason.NOT_IN_SCHEMA_YET, hidden.getMessage());
        }
    }

    private static String elementOf(Object command) {
        return RecordDefinition.COMMAND + Signature.of(command.getClass()).name();
    }

    @Override
    public Optional<Command<?>> upgradeCommand() {
        return state().schema().isComplete() || release.definition().holdsUpgrade()
                ? Optional.empty()
                : Optional.of(release.upgrade());
    }

    @Override
    public Optional<Wakeup<Command<?>>> nextWakeup() {
        State<S> state = state();
        if (!state.isStarted()) {
            return Optional.of(new Wakeup<>(Instant.EPOCH, release.start()));
        }
        return Optional.ofNullable(release.definition().timer())
                .flatMap(timer -> inForce(timer.command(), state.schema())
                        .flatMap(command -> timer.due().apply(state.value()).map(at -> new Wakeup<>(at, command))));
    }

    /** A wakeup's command without the fields that older members cannot read; empty if it must wait for the upgrade. */
    private Optional<Command<?>> inForce(Command<?> command, RecordSchema schema) {
        if (schema.isComplete()) {
            return Optional.of(command);
        }
        RecordType type = Signature.of(command.getClass()).request();
        try {
            schema.scope().require(elementOf(command));
            return Optional.of((Command<?>) type.decode(type.encode(command, schema.scope())));
        } catch (InvalidValueException hidden) {
            if (!hasWarnedOfWakeup) {
                hasWarnedOfWakeup = true;
                LOG.warn(
                        "While this member leads, {} has no wakeups until the cluster switches to this release: {}",
                        this,
                        hidden.getMessage());
            }
            return Optional.empty();
        }
    }

    @Override
    public Map<String, Long> figures() {
        Map<String, Long> figures = new TreeMap<>(super.figures());
        if (state().revision() > 1) {
            figures.put(ApplicationSwitch.FINAL_SCHEMA.figure(), state().revision());
        }
        if (release.definition().holdsUpgrade()) {
            figures.put("holds-upgrade", 1L);
        }
        if (state().isStarted() && !state().schema().isComplete()) {
            figures.put(ApplicationSwitch.AHEAD, 1L);
        }
        return figures;
    }

    @Override
    public String toString() {
        return "the RecordMachine of " + release.definition().stateClass().getName();
    }
}
