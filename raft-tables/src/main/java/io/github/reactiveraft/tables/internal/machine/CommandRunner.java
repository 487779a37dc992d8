package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.Hashes;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Binding;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Handler;
import io.github.reactiveraft.tables.internal.schema.Schema;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes one entry on the leader: first what is due by its time, and then its command, each as a transaction. */
final class CommandRunner {

    /** The largest outcome that is kept under an idempotency key. */
    private static final int MAX_KEPT_BYTES = 256 << 10;

    private static final Map<String, Signature> OF_LEADER =
            signatures(BuiltIn.Tick.class, BuiltIn.SetSchema.class, BuiltIn.Compacted.class);

    static final Map<String, Signature> OF_OPERATORS =
            signatures(BuiltIn.RetryFailed.class, BuiltIn.DiscardFailed.class);

    private static final JsonMessage KEY_REUSED = Outcomes.refused(new Refusal(new Refusal.KeyReused()));

    private final Draft draft;
    private final ServiceState state;
    private final HandlerRunner handlers;
    private final Timers timers;
    private final Migrations migrations;

    CommandRunner(Draft draft, HandlerRunner handlers, FailureLog failures) {
        this.draft = draft;
        this.state = draft.state;
        this.handlers = handlers;
        this.timers = new Timers(draft, handlers);
        this.migrations = new Migrations(draft, handlers, failures);
    }

    static Map<String, Signature> signatures(Class<?>... types) {
        return Stream.of(types)
                .map(Signature::of)
                .collect(Collectors.toUnmodifiableMap(Signature::name, signature -> signature));
    }

    /** Returns the outcome. */
    JsonMessage execute(byte[] message) {
        prepare();
        KeyedCommand keyed;
        String name;
        Object builtIn;
        try {
            keyed = KeyedCommand.read(message);
            name = Json.tagOf(keyed.command());
            Signature signature = OF_LEADER.getOrDefault(name, OF_OPERATORS.get(name));
            builtIn = signature == null ? null : signature.read(keyed.command(), Scope.LENIENT);
        } catch (InvalidValueException malformed) {
            return Outcomes.rejected(malformed.getMessage());
        }
        if (OF_LEADER.containsKey(name)) {
            maintain(builtIn);
            return HandlerRunner.NO_RESULT;
        }
        if (state.binding().schema().revision() == 0 || state.isMigratingAll()) {
            return Outcomes.BUSY;
        }
        timers.runDue();
        if (builtIn instanceof BuiltIn.RetryFailed retry) {
            return new FailedWork(draft, timers, migrations).retry(retry.id());
        } else if (builtIn instanceof BuiltIn.DiscardFailed discard) {
            return new FailedWork(draft, timers, migrations).discard(discard.id());
        }
        return run(name, keyed);
    }

    /** The first writes end the logged commands. And no member may get a row before it knows of its table. */
    private void prepare() {
        Binding binding = state.binding();
        boolean isNew = binding.schema().revision() == 0;
        if (state.log().isEmpty()) {
            draft.log(new ServiceState.LogState(
                    isNew ? 0 : draft.index(), isNew, isNew ? Optional.of(draft.index()) : Optional.empty()));
        }
        if (!isNew && !binding.additions().isEmpty()) {
            draft.bind(binding.schema().withAdditions(binding.additions()));
        }
    }

    private void maintain(@Nullable Object command) {
        ServiceState.LogState log = state.log().orElseThrow();
        Schema former = state.binding().schema();
        boolean wasMigrating = state.isMigrating();
        if (command instanceof BuiltIn.Compacted compacted && compacted.index() == log.compactUpTo()) {
            draft.log(new ServiceState.LogState(
                    log.compactUpTo(), true, log.handlersMayChangeFrom().or(() -> Optional.of(draft.index()))));
        } else if (command instanceof BuiltIn.SetSchema next && draft.switchTo(next) && outdates(former, next)) {
            draft.log(new ServiceState.LogState(draft.index(), false, log.handlersMayChangeFrom()));
        }
        if (state.isMigrating()) {
            migrations.runPortion();
        }
        if (wasMigrating && !state.isMigrating()) {
            // The next release may lack the function, so it must not start from the middle of the migration.
            draft.log(new ServiceState.LogState(draft.index(), false, log.handlersMayChangeFrom()));
        }
        if (command instanceof BuiltIn.Tick && !state.isMigratingAll()) {
            timers.runDue();
        }
    }

    /** The next release may delete what is retired, or require a feature, and could not start on the former schema. */
    private static boolean outdates(Schema former, BuiltIn.SetSchema next) {
        return former.revision() > 0
                && (!next.elements().keySet().containsAll(former.elements().keySet())
                        || next.elements().keySet().stream()
                                .anyMatch(name -> name.startsWith("feature ") && !former.has(name)));
    }

    private JsonMessage run(String name, KeyedCommand keyed) {
        Handler<Transaction> handler = ConsumerCommands.orUsers(name, state.definition());
        if (handler == null || !state.binding().schema().has(handler.element())) {
            return Outcomes.rejected("The command is malformed, or it has been retired");
        }
        HandlerRunner.Ended ended = handlers.attempt("command " + name, keyed.command(), () -> {
            // It skips unknown fields, because a field may have been retired since the command was checked.
            Object command =
                    handler.signature().read(keyed.command(), state.binding().stored());
            return keyed.key() == null
                    ? handlers.command(handler, command, null)
                    : once(handler, command, keyed.key(), keyed.command());
        });
        if (ended.kind() == HandlerRunner.Kind.FAILED) {
            handlers.log("command " + name, ended);
        }
        return ended.outcome();
    }

    /**
     * A repetition has the same value, whoever has written its JSON; or the same JSON, whichever release reads it. Only
     * a new command is validated, because a rejection says that it was never executed.
     */
    private HandlerRunner.Ended once(Handler<Transaction> handler, Object command, String key, byte[] json) {
        String hash = Hashes.of(
                Json.tagged(handler.name(), handler.signature().request().encode(command, Scope.CANONICAL)));
        Optional<BuiltIn.KeptOutcome> kept = draft.get(Definition.OUTCOMES, key);
        if (kept.isPresent()) {
            return HandlerRunner.Ended.done(
                    kept.get().value().equals(hash) || kept.get().text().equals(Hashes.of(json))
                            ? new JsonMessage(Json.utf8(kept.get().json()))
                            : KEY_REUSED,
                    null);
        }
        try {
            state.definition().validators().forEach(check -> check.accept(command));
        } catch (RuntimeException invalid) {
            return HandlerRunner.Ended.done(
                    Outcomes.rejected(Objects.requireNonNullElse(invalid.getMessage(), invalid.toString())), null);
        }
        return handlers.command(handler, command, (outcome, tx) -> {
            if (JsonMessage.bytesOf(outcome).length > MAX_KEPT_BYTES) {
                throw new IllegalArgumentException(
                        "The result of a command with an idempotency key may take " + MAX_KEPT_BYTES + " bytes");
            }
            tx.put(
                    Definition.OUTCOMES,
                    key,
                    new BuiltIn.KeptOutcome(hash, Hashes.of(json), outcome.json()),
                    state.definition().keyRetention());
        });
    }
}
