package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Handler;
import io.github.reactiveraft.tables.internal.schema.Schema;
import io.github.reactiveraft.tables.internal.schema.ShardScope;
import io.github.reactiveraft.tables.internal.store.BrokenStoreError;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs handlers as transactions on a draft. Whatever one throws ends only its own transaction. */
final class HandlerRunner {

    static final JsonMessage NO_RESULT = Outcomes.result(Json.utf8("null"));

    private final Draft draft;
    private final ServiceState state;

    private final HandlerWatch.OfBatch watch;
    private final FailureLog failures;
    private final @Nullable HandlerInspector inspector;
    private long transactionCount;
    private @Nullable PendingTransaction latest;

    /** What the test kit has found, which is not the handler's to fail with. */
    private @Nullable Error mistake;

    enum Kind {
        DONE,
        REFUSED,
        /** It would exceed the quota or the memory budget. */
        FULL,
        /** It writes more at once than the memory budget holds. */
        TOO_LARGE,
        /** It has to wait for a migration, or for the transactions of other groups. */
        HELD_UP,
        /** It has to wait until a deploy is over, or for a leader with a later release. */
        MISMATCH,
        /** The handler is not run before a restart. A caller gets a failure, and other work waits. */
        DISABLED,
        FAILED
    }

    /**
     * How a handler has ended.
     *
     * @param commit what is to be stored, if anything
     * @param cause what it has thrown, unless it is done
     */
    record Ended(
            Kind kind,
            JsonMessage outcome,
            @Nullable Commit commit,
            @Nullable RuntimeException cause) {

        static Ended done(JsonMessage outcome, @Nullable Commit commit) {
            return new Ended(Kind.DONE, outcome, commit, null);
        }

        /** @param full null if there is room for the commit */
        Ended unless(@Nullable Refusal full) {
            return full == null ? this : new Ended(Kind.FULL, Outcomes.refused(full), null, full);
        }

        /** For the list of failed work. */
        String describeCause() {
            return BuiltIn.Failed.shortened(cause == null ? "" : FailureLog.describe(cause));
        }

        boolean hasFailed() {
            return kind == Kind.FAILED || kind == Kind.DISABLED;
        }

        /** Whether a timer or a row has to wait, through no fault of its own. */
        boolean mustWait() {
            return kind == Kind.FULL || kind == Kind.HELD_UP || kind == Kind.DISABLED;
        }
    }

    HandlerRunner(Draft draft, HandlerWatch.OfBatch watch, FailureLog failures, @Nullable HandlerInspector inspector) {
        this.draft = draft;
        this.state = draft.state;

        this.watch = watch;
        this.failures = failures;
        this.inspector = inspector;
    }

    /**
     * Runs all code of the user for one command, timer or row, and then stores what it has done.
     *
     * @param input tells this work from other work of the same handler
     */
    Ended attempt(String name, byte[] input, Supplier<Ended> work) {
        latest = null;
        Ended ended;
        try {
            ended = watch.run(name, input, draft.context::endBatch, work);
        } catch (BrokenStoreError broken) {
            throw broken;
        } catch (Throwable thrown) {
            if (mistake != null) {
                throw mistake;
            }
            ended = failed(name, thrown);
        }
        PendingTransaction transaction = latest;
        Obstacle obstacle = transaction == null ? null : transaction.obstacle();
        if (obstacle != null) {
            return hindered(name, obstacle);
        }
        if (ended.commit() != null && transaction != null) {
            draft.commit(ended.commit());
            draft.capacity.committed(transaction.heapBytes());
            if (!transaction.seesMigrations) {
                new WrittenRows(draft).note(ended.commit().effects());
                new WrittenRows(draft).note(transaction.idleRemovals);
            }
        }
        return ended;
    }

    private Ended hindered(String name, Obstacle obstacle) {
        RuntimeException cause = obstacle.cause();
        return switch (obstacle.kind()) {
            case MIGRATION -> new Ended(Kind.HELD_UP, Migrations.busy(state), null, null);
            case MEMORY_IN_USE -> new Ended(Kind.HELD_UP, Outcomes.BUSY, null, null);
            case TOO_LARGE -> new Ended(Kind.TOO_LARGE, Outcomes.refused((Refusal) cause), null, cause);
            case NOT_IN_FORCE ->
                new Ended(
                        Kind.MISMATCH,
                        Outcomes.rejected(Outcomes.notYet(
                                FailureReason.NOT_IN_SCHEMA_YET,
                                "The " + name + " leaves a field empty that is not optional in the cluster's schema")),
                        null,
                        cause);
            case LATER_INDEX -> new Ended(Kind.MISMATCH, Outcomes.refused((Refusal) cause), null, cause);
            case LATER_DATA ->
                new Ended(
                        Kind.MISMATCH,
                        Outcomes.failed("The " + name
                                + " needs data that only a later release can handle, and has changed nothing"),
                        null,
                        cause);
        };
    }

    /** Like {@link #attempt}, for a client's command, of which only a failure is logged. */
    Ended attemptForCaller(String name, byte[] input, Supplier<Ended> work) {
        Ended ended = attempt(name, input, work);
        if (ended.hasFailed() || ended.kind() == Kind.MISMATCH) {
            log(name, ended);
        }
        return ended;
    }

    /** The exception's message stays in the leader's log, because it may tell what the caller must not know. */
    private Ended failed(String name, Throwable thrown) {
        String text = thrown instanceof HandlerWatch.OverdueException
                ? String.valueOf(thrown.getMessage())
                : thrown instanceof ShardScope.OtherShardException
                        ? "The " + name + " has failed, and has changed nothing: " + thrown.getMessage()
                        : "The " + name + " has failed with "
                                + thrown.getClass().getName() + " at index " + draft.index()
                                + ", and has changed nothing. The leader has logged the cause";
        boolean isDisabled = thrown instanceof HandlerWatch.OverdueException overdue && overdue.isDisabled;
        return new Ended(
                isDisabled ? Kind.DISABLED : Kind.FAILED, Outcomes.failed(text), null, FailureLog.unchecked(thrown));
    }

    /** Logs the cause, unless the batch is abandoned. */
    void log(String name, Ended ended) {
        if (ended.cause() != null && !watch.isClosed()) {
            failures.failed(name, state, ended.cause());
        }
    }

    void logRow(String migration, String key, Ended ended) {
        if (ended.cause() != null && !watch.isClosed()) {
            failures.failedRow(migration, key, state, ended.cause());
        }
    }

    /**
     * Within {@link #attempt}: runs the handler of a command.
     *
     * @param key is kept with a result or a refusal; null for none
     */
    Ended command(Handler<Transaction> handler, Object command, @Nullable KeyedRun key) {
        String name = handler.signature().title();
        // A full cluster must still deliver its events, which frees space.
        boolean hasQuota = key != null || !handler.element().equals(Schema.SERVICE);
        JsonMessage refused;
        Refusal cause;
        PendingTransaction transaction =
                begin(name, handler.source(), tx -> handler.code().run(command, tx), false);
        transaction.shard = state.definition().scopeOf(command);
        transaction.capacity = hasQuota ? draft.capacity : null;
        try {
            Object result = handler.code().run(command, transaction);
            JsonMessage outcome = Outcomes.result(
                    transaction.inForce(() -> handler.signature().encodeResult(result, state.scope())));
            if (JsonMessage.bytesOf(outcome).length > RaftLimits.MOST_ENTRY_BYTES) {
                throw new IllegalArgumentException(
                        "The result takes more than " + RaftLimits.MOST_ENTRY_BYTES + " bytes");
            }
            transaction.takeMemory(outcome.length());
            if (hasQuota) {
                draft.capacity.requireRoomForResult(transaction, outcome.length());
            }
            Ended done = Ended.done(outcome, end(transaction, outcome, key));
            return hasQuota ? ifItFits(done, key) : done;
        } catch (Refusal refusal) {
            refused = transaction.inForce(() -> refused(refusal));
            cause = refusal;
        } finally {
            transaction.end();
        }
        Commit kept = key == null ? null : end(new PendingTransaction(state, 0, true), refused, key);
        return ifItFits(new Ended(Kind.REFUSED, refused, kept, cause), key);
    }

    /** Within {@link #attempt}: a transaction for a handler, which the test kit tries first. */
    PendingTransaction begin(String name, Object source, HandlerInspector.Call call, boolean isMigration) {
        long seed = transactionCount;
        if (inspector != null && !name.contains(" " + BuiltIn.PREFIX)) {
            try {
                inspector.inspect(name, source, call, () -> new PendingTransaction(state, seed, isMigration));
            } catch (AssertionError found) {
                mistake = found;
                throw found;
            }
        }
        return begin(isMigration);
    }

    /** Within {@link #attempt}: a transaction whose commit is stored. */
    PendingTransaction begin(boolean isMigration) {
        PendingTransaction transaction = new PendingTransaction(state, transactionCount++, isMigration);
        latest = transaction;
        return transaction;
    }

    private static Commit end(PendingTransaction transaction, JsonMessage outcome, @Nullable KeyedRun key) {
        if (key != null) {
            key.keep(outcome, transaction);
        }
        return new Commit(transaction);
    }

    private Ended ifItFits(Ended ended, @Nullable KeyedRun key) {
        return ended.commit() == null ? ended : ended.unless(draft.capacity.refusalOf(ended.commit(), key));
    }

    private JsonMessage refused(Refusal refusal) {
        byte[] json = Json.utf8(refusal.json());
        if (refusal.type().startsWith(BuiltIn.PREFIX)) {
            return Outcomes.refused(refusal.type(), json);
        }
        RecordType type = state.definition().refusal(refusal.type());
        if (type == null || state.scope().hides("refusal " + type.name())) {
            RuntimeException undeclared = Definition.undeclared("refusal " + refusal.type(), "refusal()");
            undeclared.initCause(refusal);
            throw undeclared;
        }
        return Outcomes.refused(type.name(), type.encode(type.decode(json), state.scope()));
    }
}
