package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Binding;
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

    static final Map<String, Signature> OF_LEADER = signatures(
            BuiltIn.Tick.class,
            BuiltIn.SetSchema.class,
            BuiltIn.Compacted.class,
            BuiltIn.SetLimits.class,
            BuiltIn.Suspend.class);

    static final Map<String, Signature> OF_OPERATORS = signatures(
            BuiltIn.RetryFailed.class,
            BuiltIn.DiscardFailed.class,
            BuiltIn.Hold.class,
            BuiltIn.Release.class,
            BuiltIn.Drop.class,
            BuiltIn.Resume.class,
            Import.class);

    private static final String COMMAND = "command ";
    private static final String CONSUMER = "consumer ";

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

    /** Returns the outcome, which is logged whatever it is. */
    JsonMessage execute(CheckedCommand command) {
        KeyedCommand keyed = command.keyed();
        String name = command.name();
        Object builtIn = command.builtIn();
        prepare();
        Holds holds = new Holds(draft);
        if (builtIn instanceof BuiltIn.Release release) {
            return holds.release(release.hold());
        } else if (holds.isHeld()) {
            return Outcomes.BUSY;
        } else if (OF_LEADER.containsKey(name)) {
            maintain(builtIn);
            return HandlerRunner.NO_RESULT;
        }
        if (command.isBusy()) {
            return Outcomes.BUSY;
        }
        timers.runDue();
        if (builtIn != null) {
            return operate(builtIn, holds);
        }
        String key = keyed.key();
        return key == null
                ? run(command)
                : new KeyedRun(draft, handlers, key, keyed.options(), keyed.command()).outcome();
    }

    private JsonMessage operate(Object command, Holds holds) {
        if (command instanceof BuiltIn.RetryFailed retry) {
            return new FailedWork(draft, timers, migrations).retry(retry.id(), retry.unsafeOverwrite());
        } else if (command instanceof BuiltIn.DiscardFailed discard) {
            return new FailedWork(draft, timers, migrations).discard(discard.id());
        } else if (command instanceof BuiltIn.Drop drop) {
            return drop(drop.element());
        } else if (command instanceof Import rows) {
            return RowImport.execute(draft, handlers, rows);
        } else if (command instanceof BuiltIn.Resume) {
            return resume();
        }
        return holds.hold();
    }

    private JsonMessage resume() {
        boolean wasPaused = state.isPaused();
        if (wasPaused) {
            draft.resume();
        }
        return Outcomes.result(Json.utf8(String.valueOf(wasPaused)));
    }

    private JsonMessage drop(String element) {
        Optional<Schema> without = state.binding().without(element);
        if (without.isEmpty()) {
            return Outcomes.refused(
                    new Refusal(
                            InvalidValueException.quoted(element)
                                    + " is not dropped. Name something that is only kept for another release, as 'raft service' does, such as 'consumer mailer'. An event or a type goes only after everything that uses it, and a field or a constant only with its type"));
        }
        String name = element.substring(element.indexOf(' ') + 1);
        boolean isDone = !element.startsWith(COMMAND) || timers.cancelAll(name);
        if (element.startsWith(CONSUMER)) {
            DeliveryKeys.renewSource(draft, name);
            new FailedWork(draft, timers, migrations).unlistEvents(name);
        }
        if (isDone) {
            draft.bind(without.get());
            draft.compactLogs();
            draft.context.endBatch();
        }
        return Outcomes.result(Json.utf8(String.valueOf(isDone)));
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
            // A new consumer needs a new source for its delivery ids if a dropped one of the same name has used the
            // present one. The leader that dropped it may not have renewed the source.
            binding.additions().keySet().stream()
                    .filter(element -> element.startsWith(CONSUMER))
                    .map(element -> element.substring(CONSUMER.length()))
                    .filter(new KeptKeys(draft)::knowsSourceOf)
                    .forEach(consumer -> DeliveryKeys.renewSource(draft, consumer));
        }
        Schema schema = state.binding().schema();
        if (!isNew
                && draft.version >= LibraryFeature.COMPACT_KEYS.version()
                && schema.keyRetentionMillis().isEmpty()) {
            draft.bind(schema.withLimits(
                    schema.quota(), Optional.of(state.definition().keyRetentionMillis())));
        }
    }

    private void maintain(@Nullable Object command) {
        ServiceState.LogState log = state.log().orElseThrow();
        Schema former = state.binding().schema();
        boolean wasMigrating = state.isMigrating();
        if (command instanceof BuiltIn.Compacted compacted && compacted.index() == log.compactUpTo()) {
            draft.log(new ServiceState.LogState(
                    log.compactUpTo(), true, log.handlersMayChangeFrom().or(() -> Optional.of(draft.index()))));
        } else if (command instanceof BuiltIn.SetLimits limits) {
            draft.bind(former.withLimits(
                    limits.quota(), former.keyRetentionMillis().map(any -> limits.keyRetentionMillis())));
        } else if (command instanceof BuiltIn.Suspend suspend && suspend.revision() == former.revision() + 1) {
            draft.bind(former.suspending(suspend.elements()));
            draft.compactLogs();
            timers.wakeWaiting();
        } else if (command instanceof BuiltIn.SetSchema next && draft.switchTo(next)) {
            if (outdates(former, next)) {
                draft.compactLogs();
            }
            timers.wakeWaiting();
        }
        if (state.isMigrating()) {
            migrations.runPortion();
        }
        if (wasMigrating && !state.isMigrating()) {
            // The next release may lack the function, so it must not start from the middle of the migration.
            draft.compactLogs();
        }
        if (command instanceof BuiltIn.Tick && (!state.isMigratingAll() || Migrations.waitsForMemory(state))) {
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

    private JsonMessage run(CheckedCommand command) {
        Handler<Transaction> handler =
                Objects.requireNonNull(ClientCommands.handlerOf(command.name(), state.definition()));
        JsonMessage outcome = handlers.attemptForCaller(
                        handler.signature().title(),
                        command.keyed().command(),
                        () -> handlers.command(handler, command.request(handler.signature(), state.binding()), null))
                .outcome();
        if (handler.element().equals(Schema.SERVICE)) {
            state.definition().outboxes().keySet().forEach(new KeptKeys(draft)::unpinAcknowledged);
        }
        return outcome;
    }
}
