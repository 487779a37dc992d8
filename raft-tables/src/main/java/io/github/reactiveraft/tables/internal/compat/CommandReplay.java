package io.github.reactiveraft.tables.internal.compat;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.machine.ClientCommands;
import io.github.reactiveraft.tables.internal.machine.Commit;
import io.github.reactiveraft.tables.internal.machine.FailureLog;
import io.github.reactiveraft.tables.internal.machine.HandlerInspector;
import io.github.reactiveraft.tables.internal.machine.PendingTransaction;
import io.github.reactiveraft.tables.internal.machine.ServiceState;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Handler;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.Schema;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies a logged command exactly as release 0.3 does, on every member: first what is due by its time, and then the
 * command, each as a transaction. Whatever is not in force is hidden from the state.
 */
public final class CommandReplay {

    /** The most expiries and timers, or rows of a migration, in one entry, so that they do not stall the node. */
    private static final int PORTION = 1_000;

    /** Likewise for their size, because the changes of one entry are on the heap even if the rows are not. */
    private static final long PORTION_BYTES = 8 << 20;

    private static final long QUOTA_RETRY_MILLIS = 1_000;
    private static final String QUOTA_EXCEEDED =
            TypeMapper.of(Refusal.QuotaExceeded.class).name();

    private static final Signature TICK = Signature.of(BuiltIn.Tick.class);
    private static final Signature SET_SCHEMA = Signature.of(BuiltIn.SetSchema.class);
    private static final JsonMessage DONE = Outcomes.result(Json.utf8("null"));

    private final ServiceState state;
    private final Consumer<ServiceMessage> watchers;
    private final FailureLog failures;
    private final @Nullable HandlerInspector inspector;
    private long transactionCount;
    private long portionBytes;

    /** A command as it was read. */
    private record Request(
            String name,
            @Nullable Handler<Transaction> handler,
            @Nullable Object command) {}

    private CommandReplay(
            ServiceState state,
            Consumer<ServiceMessage> watchers,
            FailureLog failures,
            @Nullable HandlerInspector inspector) {
        this.state = state;
        this.watchers = watchers;
        this.failures = failures;
        this.inspector = inspector;
    }

    /** The outcome. Replicas compare it, so it must not have anything that differs between releases or JVMs. */
    public static JsonMessage apply(
            ServiceState state,
            byte[] message,
            Consumer<ServiceMessage> watchers,
            FailureLog failures,
            @Nullable HandlerInspector inspector) {
        return new CommandReplay(state, watchers, failures, inspector).apply(message);
    }

    private JsonMessage apply(byte[] message) {
        Request request = read(message);
        if (request.command() instanceof BuiltIn.SetSchema next) {
            state.switchTo(next, false);
            migrate();
            return DONE;
        }
        if (state.binding().schema().revision() == 0) {
            return Outcomes.BUSY;
        }
        boolean isTick = request.name().equals(TICK.name());
        if (state.isMigrating()) {
            migrate();
            return isTick ? DONE : Outcomes.BUSY;
        }
        expire();
        return isTick ? DONE : execute(request, false);
    }

    /** It skips unknown fields, because a field may have been retired since the leader checked the command. */
    private Request read(byte[] message) {
        try {
            String name = Json.tagOf(message);
            if (name.equals(SET_SCHEMA.name())) {
                return new Request(name, null, SET_SCHEMA.read(message, Scope.LENIENT));
            }
            Handler<Transaction> handler =
                    ClientCommands.versionOf(name) > 1 ? null : ClientCommands.handlerOf(name, state.definition());
            if (handler == null || !state.binding().schema().has(handler.element())) {
                return new Request(name, null, null);
            }
            return new Request(
                    name,
                    handler,
                    handler.signature().read(message, state.binding().stored()));
        } catch (InvalidValueException invalid) {
            if (invalid.kind() == InvalidValueException.Kind.USER_CODE) {
                throw new IllegalStateException(
                        "This release refuses a command that the cluster has accepted: " + invalid.getMessage()
                                + ". Move new checks from the record's constructor to validate()",
                        invalid);
            }
            return new Request("", null, null);
        }
    }

    private JsonMessage execute(Request request, boolean isTimer) {
        Handler<Transaction> handler = request.handler();
        Object command = request.command();
        if (handler == null || command == null) {
            return Outcomes.rejected("The command is malformed, or it has been retired");
        }
        String name = "command " + handler.name();
        try {
            return transact(name, handler.source(), tx -> handler.code().run(command, tx), (result, commit) -> {
                JsonMessage outcome = Outcomes.result(
                        handler.signature().encodeResult(result, state.binding().scope()));
                if (JsonMessage.bytesOf(outcome).length > RaftLimits.MOST_ENTRY_BYTES) {
                    throw new IllegalArgumentException(
                            "The result takes more than " + RaftLimits.MOST_ENTRY_BYTES + " bytes");
                }
                // A full cluster must still deliver its events, which frees space.
                if (!handler.element().equals(Schema.SERVICE)) {
                    commit.requireWithinQuota();
                }
                return outcome;
            });
        } catch (Refusal refusal) {
            if (isTimer) {
                failures.failed("timer with the " + name, state, refusal);
            }
            return refused(name, refusal);
        } catch (ReleaseMismatchException mismatch) {
            throw mismatch;
        } catch (RuntimeException thrown) {
            return failed(name, thrown);
        }
    }

    /** @param check gives the outcome, or throws to roll back */
    private JsonMessage transact(String name, Object source, HandlerInspector.Call call, Check check) {
        long seed = transactionCount++;
        if (inspector != null && !name.contains(" " + BuiltIn.PREFIX)) {
            inspector.inspect(name, source, call, () -> new PendingTransaction(state, seed, true));
        }
        PendingTransaction transaction = new PendingTransaction(state, seed, true);
        Commit commit;
        JsonMessage outcome;
        try {
            Object result = call.run(transaction);
            commit = new Commit(transaction);
            outcome = check.outcome(result, commit);
        } catch (RuntimeException thrown) {
            ReleaseMismatchException.throwIfAny(name, transaction.mismatch(), thrown);
            throw thrown;
        } finally {
            transaction.end();
        }
        ReleaseMismatchException.throwIfAny(name, transaction.mismatch(), null);
        install(commit);
        return outcome;
    }

    private void install(Commit commit) {
        commit.tables().forEach(state::install);
        for (PendingTransaction.Effect effect : commit.effects()) {
            if (effect instanceof PendingTransaction.Write write
                    && write.table().topic() != null) {
                StoredRow row = write.row();
                watchers.accept(state.change(write.table().topic(), write.keyJson(), null, row, false));
            } else if (effect instanceof PendingTransaction.Emission event) {
                String topic = event.type().topic();
                watchers.accept(Changes.event(topic, state.countChange(topic), event.json()));
            }
        }
    }

    private interface Check {
        JsonMessage outcome(@Nullable Object result, Commit commit);
    }

    private JsonMessage refused(String name, Refusal refusal) {
        RecordType type = state.definition().refusal(refusal.type());
        byte[] json = Json.utf8(refusal.json());
        if (refusal.type().startsWith(BuiltIn.PREFIX)) {
            return Outcomes.refused(refusal.type(), json);
        }
        if (type == null || state.binding().schema().retired().contains("refusal " + type.name())) {
            RuntimeException undeclared = Definition.undeclared("refusal " + refusal.type(), "refusal()");
            undeclared.initCause(refusal);
            return failed(name, undeclared);
        }
        try {
            state.binding().scope().require("refusal " + type.name());
            return Outcomes.refused(
                    type.name(), type.encode(type.decode(json), state.binding().scope()));
        } catch (InvalidValueException invalid) {
            ReleaseMismatchException.throwIfAny(name, null, invalid);
            return failed(name, invalid);
        }
    }

    /** The exception's message is left out: the JVM words it as it likes, and drops it once the code is hot. */
    private JsonMessage failed(String name, RuntimeException thrown) {
        failures.failed(name, state, thrown);
        return Outcomes.failed(
                "The " + name + " has failed with " + thrown.getClass().getName() + " at index "
                        + state.position().index() + ", and has changed nothing. The members have logged the cause");
    }

    private void expire() {
        for (int count = 0; count < PORTION && portionBytes < PORTION_BYTES; count++) {
            String due = state.firstToExpire(state.position().time());
            TableDefinition table = due == null ? null : state.definition().table(due);
            if (table == null) {
                return;
            }
            StoredRow row = state.data(table).byExpiry().iterator().next();
            state.install(table.name(), state.data(table).replace(row, null));
            String topic = table.topic();
            if (topic != null) {
                byte[] key = table.keys().toJson(row.key());
                watchers.accept(state.change(topic, key, null, null, true));
            } else if (table.table().equals(OwnTables.TIMERS)) {
                portionBytes += row.byteCount();
                fire(table, row);
            }
        }
    }

    /** A timer that the quota refuses stays, because its handler can neither see that nor set the timer again. */
    private void fire(TableDefinition timers, StoredRow timer) {
        JsonMessage outcome = execute(read(Json.utf8((String) timers.values().decode(timer.value()))), true);
        if (Outcomes.isRefusal(outcome, QUOTA_EXCEEDED)) {
            long later = state.position().time() + QUOTA_RETRY_MILLIS;
            state.install(timers.name(), state.data(timers).with(timers.row(timer.key(), timer.value(), later)));
        }
    }

    private void migrate() {
        for (int count = 0; count < PORTION && portionBytes < PORTION_BYTES && state.isMigrating(); count++) {
            List<String> names = state.migrating().names();
            Definition.Migration migration = state.definition().migrations().get(names.get(0));
            if (migration == null) {
                throw new IllegalStateException(
                        "The migration " + names.get(0) + " is not over: run a release that still has it");
            }
            KeyRange rest = state.migrating().lastKey().map(KeyRange.ALL::after).orElse(KeyRange.ALL);
            StoredRow next = state.data(migration.table().name()).select(rest).stream()
                    .findFirst()
                    .orElse(null);
            if (next == null) {
                failures.migrated(names.get(0), state);
                state.migrating(ServiceState.Migrating.of(names.subList(1, names.size())));
            } else {
                portionBytes += next.byteCount();
                boolean isDone = migrate("migration " + names.get(0), migration, next);
                long failedCount = state.migrating().failedCount() + (isDone ? 0 : 1);
                state.migrating(new ServiceState.Migrating(names, Optional.of(next.key()), failedCount));
            }
        }
    }

    /** The quota does not apply, because a row that was refused would never get another chance. */
    private boolean migrate(String name, Definition.Migration migration, StoredRow row) {
        if (row.expiresAt() <= state.position().time()) {
            return true;
        }
        HandlerInspector.Call call = tx -> {
            migration
                    .code()
                    .accept(
                            state.definition()
                                    .table(migration.table())
                                    .decode(row, state.binding().stored()),
                            tx);
            return null;
        };
        try {
            transact(name, migration.source(), call, (none, commit) -> {
                commit.requireOnly(migration.table(), row.key(), Set.of());
                return DONE;
            });
            return true;
        } catch (ReleaseMismatchException mismatch) {
            throw mismatch;
        } catch (RuntimeException thrown) {
            KeyType keys = state.definition().table(migration.table()).keys();
            failures.failedRow(name, Json.text(keys.toJson(row.key())), state, thrown);
            return false;
        }
    }
}
