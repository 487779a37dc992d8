package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.Hashes;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.schema.Handler;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Executes a command once for its idempotency key. A repetition has the same JSON, whichever release reads it; or the
 * same value, whoever has written the JSON. Only a new command is checked, because a rejection says that it has never
 * been executed.
 */
final class KeyedRun {

    private static final int MAX_OUTCOME_BYTES = 256 << 10;
    private static final JsonMessage KEY_REUSED = Outcomes.refused(new Refusal(new Refusal.KeyReused()));

    private final Draft draft;
    private final ServiceState state;
    private final HandlerRunner handlers;
    private final String key;
    private final Optional<String> alias;
    private final BuiltIn.@Nullable DeliveryKey delivery;
    private final KeptKeys keys;
    private final byte[] rowKey;
    private final byte[] json;
    private final String textHash;
    private String valueHash = "";

    KeyedRun(Draft draft, HandlerRunner handlers, String key, @Nullable String alias, byte[] json) {
        this.alias = Optional.ofNullable(alias).filter(other -> !other.equals(key));
        this.draft = draft;
        this.state = draft.state;
        this.handlers = handlers;
        this.key = key;
        this.delivery = DeliveryKeys.parse(key);
        this.keys = new KeptKeys(draft);
        this.rowKey = KeptKeys.rowKey(key, delivery);
        this.json = json;
        this.textHash = Hashes.of(json);
    }

    JsonMessage outcome() {
        String name = Json.tagOf(json);
        BuiltIn.KeptOutcome kept = keys.find(rowKey)
                .or(() -> LegacyKeys.find(draft, key, delivery))
                .or(() -> alias.flatMap(this::adopted))
                .orElse(null);
        if (kept != null) {
            JsonMessage first = new JsonMessage(Json.utf8(kept.json()));
            return textHash.startsWith(kept.text())
                    ? first
                    : handlers.attemptForCaller(
                                    name,
                                    json,
                                    () -> HandlerRunner.Ended.done(
                                            hasValue(name, kept.value()) ? first : keyReused(), null))
                            .outcome();
        }
        if (delivery != null && Restores.mayFormerWorkersRun(draft)) {
            return Outcomes.BUSY;
        }
        if (delivery != null
                && (keys.has(rowKey)
                        || keys.mayHaveForgotten(rowKey)
                        || LegacyKeys.mayHaveForgotten(draft, delivery))) {
            return Outcomes.rejected(
                    "This key is the id of an event that its consumer has passed long ago, so the command may have run before. If the event waits again after a restore, check that, and discard it with 'raft failed'");
        }
        if (delivery != null) {
            keys.unpinBefore(delivery);
            keys.thinOutBefore(delivery);
        }
        return conclude(name, handlers.attemptForCaller(name, json, () -> execute(name)));
    }

    /** The outcome under the alias. It is kept under the key too, since the next repetition may have another alias. */
    private Optional<BuiltIn.KeptOutcome> adopted(String other) {
        Optional<BuiltIn.KeptOutcome> found =
                keys.find(KeptKeys.rowKey(other, null)).or(() -> LegacyKeys.find(draft, other, null));
        if (found.isPresent() && draft.capacity.hasRoom()) {
            PendingTransaction onlyKey = new PendingTransaction(state, 0, true);
            keepUnder(Optional.empty(), found.get(), onlyKey);
            draft.commit(new Commit(onlyKey));
        }
        return found;
    }

    /** Whatever a repetition may get past must not look like a final outcome. */
    private JsonMessage conclude(String name, HandlerRunner.Ended ended) {
        if (ended.kind() == HandlerRunner.Kind.MISMATCH) {
            return Outcomes.rejected(Outcomes.notYet(
                    FailureReason.NOT_IN_SCHEMA_YET,
                    "The command " + name + " needs a release that not all members run"));
        }
        if (delivery != null
                && (ended.kind() == HandlerRunner.Kind.FULL || ended.kind() == HandlerRunner.Kind.TOO_LARGE)) {
            return Outcomes.rejected(
                    "The service is full: raise the quota or the heaps of its members, or remove rows. "
                            + Objects.requireNonNull(ended.cause()).getMessage());
        }
        // The caller may have acted on a failure, as by paying in another way. So a repetition must not succeed.
        // But an event is delivered until it succeeds, which it could not do even after a fix.
        return ended.hasFailed() && delivery == null ? keepOrRefuse(ended.outcome()) : ended.outcome();
    }

    /** If the key does not fit, the caller gets the refusal of a full service, which says that it may try again. */
    private JsonMessage keepOrRefuse(JsonMessage failure) {
        PendingTransaction onlyKey = new PendingTransaction(state, 0, true);
        keep(failure, onlyKey);
        Commit commit = new Commit(onlyKey);
        Refusal full = draft.capacity.refusalOf(commit, this);
        if (full != null) {
            return Outcomes.refused(full);
        }
        draft.commit(commit);
        return failure;
    }

    /** A consumer may undo its first step after a refusal, so it gets one only if the command can never take effect. */
    private JsonMessage keyReused() {
        return delivery == null
                ? KEY_REUSED
                : Outcomes.rejected("Another command has used the id of this delivery as its key: append a word to it");
    }

    private boolean hasValue(String name, String hash) {
        Handler<Transaction> handler = state.definition().commands().get(name);
        try {
            return handler != null
                    && !hash.isEmpty()
                    && hashOf(handler, handler.signature().read(json, Scope.STRICT))
                            .startsWith(hash);
        } catch (InvalidValueException anotherCommand) {
            return false;
        }
    }

    private static String hashOf(Handler<Transaction> handler, Object command) {
        return Hashes.of(
                Json.tagged(handler.name(), handler.signature().request().encode(command, Scope.CANONICAL)));
    }

    private HandlerRunner.Ended execute(String name) {
        try {
            new CommandCheck(state.binding(), true).read(json);
        } catch (RaftException.Rejected rejected) {
            return HandlerRunner.Ended.done(Outcomes.rejected(rejected), null);
        }
        Handler<Transaction> handler =
                Objects.requireNonNull(state.definition().commands().get(name));
        Object command = handler.signature().read(json, state.binding().stored());
        valueHash = hashOf(handler, command);
        return handlers.command(handler, command, this);
    }

    boolean isDelivery() {
        return delivery != null;
    }

    /** Whether the key is the id of an event that waits in this group. */
    boolean isOfWaitingEvent() {
        return delivery != null && keys.isWaiting(delivery);
    }

    /** Adds the key with this outcome to a transaction. */
    void keep(JsonMessage outcome, PendingTransaction tx) {
        if (outcome.length() > MAX_OUTCOME_BYTES) {
            throw new IllegalArgumentException(
                    "The result of a command with an idempotency key may take " + MAX_OUTCOME_BYTES + " bytes");
        }
        keepUnder(alias, new BuiltIn.KeptOutcome(valueHash, textHash, outcome.json()), tx);
    }

    private void keepUnder(Optional<String> second, BuiltIn.KeptOutcome kept, PendingTransaction tx) {
        if (draft.version < LibraryFeature.COMPACT_KEYS.version()) {
            LegacyKeys.keep(key, delivery, kept, tx);
            second.ifPresent(other -> LegacyKeys.keep(other, null, kept, tx));
        } else {
            keys.keep(rowKey, delivery, kept, tx);
            second.ifPresent(other -> keys.keepAlias(other, rowKey, tx));
        }
    }
}
