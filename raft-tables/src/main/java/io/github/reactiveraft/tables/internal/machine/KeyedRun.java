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
import io.github.reactiveraft.tables.internal.protocol.DeliveryKey;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.schema.Handler;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Executes a command once for its idempotency key. A repetition has the same JSON, whichever release reads it; or the
 * same value, whoever has written the JSON. Only a new command is checked, because a rejection says that it has never
 * been executed.
 */
final class KeyedRun {

    private static final int MAX_OUTCOME_BYTES = 256 << 10;

    /** Every format of kept outcomes has at least this many digits of a command's hash. */
    private static final int KEPT_DIGITS = 16;

    private static final JsonMessage KEY_REUSED = Outcomes.refused(new Refusal(new Refusal.KeyReused()));

    private final Draft draft;
    private final ServiceState state;
    private final HandlerRunner handlers;
    private final String key;
    private final KeyOptions options;
    private final @Nullable DeliveryKey delivery;
    private final KeptKeys keys;
    private final byte[] rowKey;
    private final byte[] json;
    private final String textHash;
    private String valueHash = "";

    KeyedRun(Draft draft, HandlerRunner handlers, String key, KeyOptions options, byte[] json) {
        this.options = options;
        this.draft = draft;
        this.state = draft.state;
        this.handlers = handlers;
        this.key = key;
        this.delivery = DeliveryKey.parse(key);
        this.keys = new KeptKeys(draft);
        this.rowKey = KeptKeys.rowKey(key, delivery);
        this.json = json;
        this.textHash = Hashes.of(json);
    }

    JsonMessage outcome() {
        String name = Json.tagOf(json);
        return options.sharedKey()
                .flatMap(this::find)
                .map(kept -> repeat(name, kept, this::ofThisCaller))
                .or(() -> ownOutcome().map(kept -> repeat(name, kept, hash -> hash)))
                .or(() -> Optional.ofNullable(delivery).flatMap(this::obstacleTo))
                .orElseGet(() -> run(name));
    }

    private Optional<BuiltIn.KeptOutcome> find(String other) {
        return keys.find(KeptKeys.rowKey(other, null)).or(() -> LegacyKeys.find(draft, other, null));
    }

    /** Finds the outcome under the key or the alias, and copies it to the key and the shared key for later retries. */
    private Optional<BuiltIn.KeptOutcome> ownOutcome() {
        Optional<BuiltIn.KeptOutcome> underKey = keys.find(rowKey).or(() -> LegacyKeys.find(draft, key, delivery));
        Optional<BuiltIn.KeptOutcome> found = underKey.or(() -> options.alias().flatMap(this::find));
        if (found.isPresent() && (underKey.isEmpty() || options.sharedKey().isPresent()) && draft.capacity.hasRoom()) {
            PendingTransaction onlyKeys = new PendingTransaction(state, 0, true);
            keepUnder(Optional.empty(), found.get(), onlyKeys);
            draft.commit(new Commit(onlyKeys));
        }
        return found;
    }

    /** Mixes the caller's own key into a hash for a shared key, so that any leader refuses other callers. */
    private String ofThisCaller(String hash) {
        return hash.isEmpty() ? hash : Hashes.of(Json.utf8(hash.substring(0, KEPT_DIGITS) + key));
    }

    /** @param asKept turns a hash of this command into what would have been kept for it */
    private JsonMessage repeat(String name, BuiltIn.KeptOutcome kept, UnaryOperator<String> asKept) {
        JsonMessage first = new JsonMessage(Json.utf8(kept.json()));
        if (asKept.apply(textHash).startsWith(kept.text())) {
            return first;
        }
        return handlers.attemptForCaller("command " + name, json, () -> {
                    boolean isSame = !kept.value().isEmpty()
                            && asKept.apply(valueHashOf(name)).startsWith(kept.value());
                    return HandlerRunner.Ended.done(isSame ? first : keyReused(), null);
                })
                .outcome();
    }

    /** The answer for a delivery's id that has no kept outcome, if its command must not run now; else empty. */
    private Optional<JsonMessage> obstacleTo(DeliveryKey id) {
        if (Restores.mayFormerWorkersRun(draft)) {
            return Optional.of(Outcomes.BUSY);
        }
        if (keys.has(rowKey)) {
            return Optional.of(
                    Outcomes.rejected(
                            "This key has been used, so the command may have run before, but its result is no longer kept. If its event waits, discard that with 'raft failed'"));
        }
        if (!options.late() && (keys.mayHaveForgotten(rowKey) || LegacyKeys.mayHaveForgotten(draft, id))) {
            return Optional.of(Outcomes.rejected(
                    "This key is the id of an event that its consumer has passed long ago, so the command may have run before. If the event waits again after a restore, check that, and discard it with 'raft failed'",
                    FailureReason.OLD_DELIVERY));
        }
        return Optional.empty();
    }

    private JsonMessage run(String name) {
        if (delivery != null) {
            keys.unpinBefore(delivery);
            keys.thinOutBefore(delivery);
        }
        return conclude(name, handlers.attemptForCaller("command " + name, json, () -> execute(name)));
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

    /** The hash of the command's decoded value; empty if this release cannot read the command. */
    private String valueHashOf(String name) {
        Handler<Transaction> handler = ClientCommands.handlerOf(name, state.definition());
        try {
            return handler == null ? "" : hashOf(handler, handler.signature().read(json, Scope.STRICT));
        } catch (InvalidValueException anotherCommand) {
            return "";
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
        Handler<Transaction> handler = Objects.requireNonNull(ClientCommands.handlerOf(name, state.definition()));
        Object command = handler.signature().read(json, state.binding().stored());
        valueHash = hashOf(handler, command);
        return handlers.command(handler, command, this);
    }

    /** Whether this is the built-in command that only records to which shard another command goes. */
    boolean isTarget() {
        return Json.tagOf(json).startsWith(BuiltIn.PREFIX);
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
        Optional<String> alias = options.alias().filter(other -> !options.keepsOneKey() && !other.equals(key));
        keepUnder(alias, new BuiltIn.KeptOutcome(valueHash, textHash, outcome.json()), tx);
    }

    private void keepUnder(Optional<String> alias, BuiltIn.KeptOutcome kept, PendingTransaction tx) {
        options.sharedKey()
                .ifPresent(shared -> store(
                        shared,
                        null,
                        new BuiltIn.KeptOutcome(ofThisCaller(kept.value()), ofThisCaller(kept.text()), kept.json()),
                        tx));
        if (options.sharedKey().isEmpty() || !options.keepsOneKey()) {
            store(key, delivery, kept, tx);
        }
        if (hasCompactKeys()) {
            alias.ifPresent(other -> keys.keepAlias(other, rowKey, tx));
        } else {
            alias.ifPresent(other -> store(other, null, kept, tx));
        }
    }

    private void store(String under, @Nullable DeliveryKey id, BuiltIn.KeptOutcome kept, PendingTransaction tx) {
        if (hasCompactKeys()) {
            keys.keep(under.equals(key) ? rowKey : KeptKeys.rowKey(under, id), id, kept, tx);
        } else {
            LegacyKeys.keep(under, id, kept, tx);
        }
    }

    private boolean hasCompactKeys() {
        return draft.version >= LibraryFeature.COMPACT_KEYS.version();
    }
}
