package io.github.reactiveraft.tables;

import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Names;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.records.RecordDefinition;
import io.github.reactiveraft.tables.internal.records.RecordDefinition.Handler;
import io.github.reactiveraft.tables.internal.records.RecordDefinition.Timer;
import io.github.reactiveraft.tables.internal.records.RecordStateMachine;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects the declarations of a {@link RecordMachine}. Its methods throw {@link IllegalArgumentException} if a type is
 * not supported, or a name is taken.
 *
 * @param <S> the state
 */
public final class RecordMachineBuilder<S> {

    private final Class<S> stateClass;
    private final JsonType stateType;
    private final S initial;
    private final Map<String, Handler<CommandContext<S>>> commands = new TreeMap<>();
    private final Map<String, Handler<S>> queries = new TreeMap<>();
    private final Map<String, RecordType> events = new TreeMap<>();
    private final Map<String, RecordType> refusals = new TreeMap<>();
    private final Set<String> features = new TreeSet<>();
    private @Nullable Timer<S> timer;
    private boolean holdsUpgrade;

    RecordMachineBuilder(Class<S> stateClass, S initial) {
        if (stateClass.isPrimitive()) {
            throw new IllegalArgumentException("Use a class such as Long.class for the state, not " + stateClass);
        }
        this.stateClass = stateClass;
        this.stateType = TypeMapper.of(stateClass);
        this.initial = Objects.requireNonNull(initial, "initial");
    }

    /** Declares a command. What the handler returns is the result. */
    public <C extends Record & Command<R>, R> RecordMachineBuilder<S> command(
            Class<C> type, BiFunction<C, CommandContext<S>, R> handler) {
        Objects.requireNonNull(handler, "handler");
        return add(commands, new Handler<>(Signature.of(type), (command, in) -> handler.apply(type.cast(command), in)));
    }

    /** Declares a command without a result. */
    public <C extends Record & Command<Void>> RecordMachineBuilder<S> voidCommand(
            Class<C> type, BiConsumer<C, CommandContext<S>> handler) {
        Objects.requireNonNull(handler, "handler");
        return add(commands, new Handler<>(Signature.of(type), (command, context) -> {
            handler.accept(type.cast(command), context);
            return null;
        }));
    }

    /** Declares a query. The handler gets the state, and an exception fails only that read. */
    public <Q extends Record & Query<R>, R> RecordMachineBuilder<S> query(Class<Q> type, BiFunction<Q, S, R> handler) {
        Objects.requireNonNull(handler, "handler");
        return add(
                queries, new Handler<>(Signature.of(type), (query, state) -> handler.apply(type.cast(query), state)));
    }

    private <T> RecordMachineBuilder<S> add(Map<String, Handler<T>> handlers, Handler<T> handler) {
        String name = handler.signature().name();
        if (name.startsWith("raft-")) {
            throw new IllegalArgumentException("Names that begin with 'raft-' are reserved, so rename " + name);
        }
        Names.putOnce(handlers, name, handler, "commands or queries");
        return this;
    }

    /** Declares the events that handlers {@link CommandContext#emit emit}: records, or sealed interfaces of them. */
    public RecordMachineBuilder<S> event(Class<?>... types) {
        return add(events, "events", types);
    }

    /**
     * Declares the reasons of {@link Refusal}s: records, or sealed interfaces of them. The caller of a command gets
     * only the name of a reason that is not declared. A plain text needs no declaration.
     */
    public RecordMachineBuilder<S> refusal(Class<?>... types) {
        return add(refusals, "refusals", types);
    }

    private RecordMachineBuilder<S> add(Map<String, RecordType> declared, String what, Class<?>... types) {
        for (Class<?> type : types) {
            TypeMapper.records(type).stream()
                    .map(TypeMapper::record)
                    .forEach(record -> Names.putOnce(declared, record.name(), record, what));
        }
        return this;
    }

    /**
     * Lets the leader submit a command when something in the state is due, such as the end of an auction. The command
     * may come early, late or twice, so its handler must do what is due at {@link CommandContext#timestamp}, which may
     * be nothing.
     *
     * @param due returns the earliest time at which something is due, or empty; the leader calls it after it has
     *     applied commands
     * @param command one that is declared before this call
     * @throws IllegalStateException if there is a wakeup already; let one command do all that is due
     */
    public RecordMachineBuilder<S> wakeup(Function<S, Optional<Instant>> due, Command<?> command) {
        Handler<?> handler = commands.get(Signature.of(command.getClass()).name());
        if (handler == null || handler.signature().request().javaType() != command.getClass()) {
            throw new IllegalArgumentException(
                    "Declare the command " + command.getClass().getSimpleName() + " before its wakeup");
        }
        if (timer != null) {
            throw new IllegalStateException("A machine has only one wakeup: let its command do all that is due");
        }
        timer = new Timer<>(Objects.requireNonNull(due, "due"), command);
        return this;
    }

    /**
     * Declares a flag that the cluster turns on once all members declare it. A release that changes what a command does
     * must keep the former behaviour until {@link CommandContext#isEnabled} returns true, because it also replays older
     * commands. Later releases keep the declaration.
     */
    public RecordMachineBuilder<S> feature(String name) {
        features.add(Names.checked(name));
        return this;
    }

    /**
     * Keeps the cluster from switching to what this release adds, so that you can still roll back. Turn it off in a
     * second round of restarts. The default is false.
     */
    public RecordMachineBuilder<S> holdUpgrade(boolean isHeld) {
        holdsUpgrade = isHeld;
        return this;
    }

    /**
     * Ends the definition.
     *
     * @throws IllegalArgumentException if two types have the same stored name, or the initial state cannot be stored
     */
    public RecordMachine build() {
        return new RecordMachine(RecordStateMachine.factory(new RecordDefinition<>(
                stateClass,
                stateType,
                initial,
                Map.copyOf(commands),
                Map.copyOf(queries),
                Map.copyOf(events),
                Map.copyOf(refusals),
                Set.copyOf(features),
                timer,
                holdsUpgrade)));
    }
}
