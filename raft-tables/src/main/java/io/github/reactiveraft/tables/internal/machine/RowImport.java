package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.Hashes;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.tables.internal.protocol.Import.Result;
import io.github.reactiveraft.tables.internal.protocol.Import.Verdict;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.ShardScope;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Executes an {@link Import} on the leader. Each row goes the way of a handler's {@code put}, with all its checks. */
final class RowImport {

    private final Draft draft;
    private final ServiceState state;
    private final HandlerRunner handlers;
    private final Import request;
    private final TableDefinition table;
    private final ShardScope shard;
    private final ImportedValues values;
    private Import.Growth growth;

    /** The result of the row whose transaction has run last. */
    private Result latest = Result.of(Verdict.BAD);

    private RowImport(Draft draft, HandlerRunner handlers, Import request, TableDefinition table) {
        this.draft = draft;
        this.state = draft.state;
        this.handlers = handlers;
        this.request = request;
        this.table = table;
        this.shard = state.definition().scopeOfShard();
        this.values = new ImportedValues(state, table.values());
        this.growth = request.dryRun().orElse(Import.Growth.NONE);
    }

    static JsonMessage execute(Draft draft, HandlerRunner handlers, Import request) {
        List<String> names = draft.state.definition().tables().stream()
                .filter(table -> table.topic() != null && !draft.state.scope().hides(table.element()))
                .map(TableDefinition::name)
                .toList();
        if (!names.contains(request.table())) {
            return Outcomes.rejected(
                    "The service has no table " + InvalidValueException.quoted(request.table()) + ", only " + names);
        }
        TableDefinition table = Objects.requireNonNull(draft.state.definition().table(request.table()));
        return new RowImport(draft, handlers, request, table).execute();
    }

    private JsonMessage execute() {
        if (!request.isForThisShard() && shard.lacksKeyOf(table)) {
            return Outcomes.rejected(
                    "The table " + table.name()
                            + " has no shard key, so it is not known where its rows belong: declare one, or export and import each shard by itself, with --group");
        }
        List<Result> results = new ArrayList<>();
        for (Import.Row row : request.rows()) {
            HandlerRunner.Ended ended =
                    handlers.attempt("import into " + table.name(), Json.utf8(row.key() + row.value()), () -> run(row));
            if (ended.kind() == HandlerRunner.Kind.HELD_UP) {
                return results.isEmpty() ? ended.outcome() : answer(results);
            }
            Result result = resultOf(ended);
            results.add(result);
            if (result.verdict() == Verdict.STOPPED || !draft.hasRoom(results.size())) {
                break;
            }
        }
        return answer(results);
    }

    private JsonMessage answer(List<Result> results) {
        Optional<Map<String, String>> schema =
                request.rows().isEmpty() ? Optional.of(state.binding().schema().stored()) : Optional.empty();
        return Outcomes.result(
                Signature.of(Import.class).encodeResult(new Import.Answer(results, growth, schema), Scope.LENIENT));
    }

    private Result resultOf(HandlerRunner.Ended ended) {
        if (ended.kind() == HandlerRunner.Kind.DONE) {
            return latest;
        }
        RuntimeException cause = Objects.requireNonNull(ended.cause());
        if (cause instanceof Refusal refusal
                && refusal.reason(Refusal.Duplicate.class).isPresent()) {
            String index = refusal.reason(Refusal.Duplicate.class).orElseThrow().index();
            return Result.of(Verdict.BAD, "", "another row has the same values in the unique index " + index);
        }
        if (cause instanceof Refusal refusal && ended.kind() == HandlerRunner.Kind.FULL) {
            return Result.of(Verdict.STOPPED, "", Capacity.describe(refusal));
        }
        String text = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        return Result.of(ended.mustWait() ? Verdict.STOPPED : Verdict.BAD, "", text);
    }

    /** All code of the user runs in here: the constructors of the key and the value, and their accessors. */
    private HandlerRunner.Ended run(Import.Row row) {
        String part = "key";
        JsonType type = table.keys().json();
        try {
            Object key = type.decode(Json.utf8(row.key()), state.scope());
            int owner = shard.ownerOf(table, key);
            if (owner != shard.shard()) {
                return ended(new Result(Verdict.OTHER_SHARD, "", "", owner, Optional.empty()), null);
            }
            part = "value";
            type = table.values();
            PendingTransaction transaction = handlers.begin(false);
            transaction.capacity = draft.capacity;
            StoredRow old = transaction.liveRow(table, key).orElse(null);
            ImportedValues.Value value = values.read(Json.utf8(row.value()), old);
            long expiresAt = row.expiresAt().orElse(old == null ? SortedRows.NEVER : old.expiresAt());
            Result notWritten = whyNotWritten(old, value, expiresAt);
            if (notWritten != null) {
                return ended(notWritten, null);
            }
            transaction.keepsLaterFields = value.keepsLaterFields();
            return put(transaction, key, value.object(), expiresAt, old == null ? Verdict.INSERTED : Verdict.REPLACED);
        } catch (InvalidValueException invalid) {
            String path = invalid.path().startsWith(type.name())
                    ? invalid.path().substring(type.name().length())
                    : "";
            return ended(Result.of(Verdict.BAD, part + path, invalid.problem()), null);
        }
    }

    /** The result for a row that is not written, with the reason; null if the row is to be written. */
    private @Nullable Result whyNotWritten(@Nullable StoredRow old, ImportedValues.Value value, long expiresAt) {
        if (expiresAt <= state.expiredUpTo()) {
            return old != null && request.overwrite()
                    ? Result.of(Verdict.BAD, "expiresAt", "it has passed, and an import removes no row")
                    : Result.of(Verdict.EXPIRED);
        } else if (expiresAt != SortedRows.NEVER && expiresAt > PendingTransaction.LATEST.toEpochMilli()) {
            return Result.of(Verdict.BAD, "expiresAt", "it must not be after " + PendingTransaction.LATEST);
        } else if (old == null) {
            return null;
        } else if (request.overwrite()) {
            // The stored bytes are compared, and not the values, so that an import can rid a row of its retired fields.
            return old.expiresAt() == expiresAt && Arrays.equals(old.value(), value.json())
                    ? Result.of(Verdict.UNCHANGED)
                    : null;
        }
        List<String> differences = new ArrayList<>(values.differences(old, value));
        if (old.expiresAt() != expiresAt) {
            differences.add("its expiry");
        }
        return Result.of(
                differences.isEmpty() ? Verdict.UNCHANGED : Verdict.EXISTS, "", String.join(", ", differences));
    }

    private HandlerRunner.Ended put(
            PendingTransaction transaction, Object key, Object value, long expiresAt, Verdict verdict) {
        @SuppressWarnings("unchecked") // The key and the value were read with the table's own types.
        Table<Object, Object> untyped = (Table<Object, Object>) table.table();
        transaction.put(untyped, key, value, expiresAt);
        Commit commit = new Commit(transaction);
        return request.dryRun().isPresent()
                ? tried(verdict, commit)
                : ended(Result.of(verdict), commit).unless(draft.capacity.refusalOf(commit, null));
    }

    /**
     * Checks a row of a dry run. The state lacks the run's earlier rows, so their growth is summed up here, and the
     * result has hashes of the row's unique fields, which the caller compares with those of the other rows.
     */
    private HandlerRunner.Ended tried(Verdict verdict, Commit commit) {
        long bytes = commit.growth(any -> true, TableData::byteCount);
        growth = new Import.Growth(
                growth.bytes() + bytes, growth.heapBytes() + commit.growth(any -> true, TableData::heapBytes));
        StoredRow row = Objects.requireNonNull(
                ((PendingTransaction.Write) commit.effects().get(0)).row());
        Map<String, Long> uniques = new TreeMap<>();
        for (int i = 0; i < table.indexes().size(); i++) {
            TableDefinition.IndexDefinition index = table.indexes().get(i);
            byte[] entry = row.indexKeys()[i];
            if (index.isUnique() && entry.length > 0 && !state.scope().hides(index.element())) {
                byte[] fields =
                        Json.concat(Json.utf8(index.name()), Arrays.copyOf(entry, entry.length - row.key().length));
                uniques.put(index.name(), ByteBuffer.wrap(Hashes.sha256(fields)).getLong());
            }
        }
        return ended(new Result(verdict, "", "", 0, Optional.of(uniques).filter(any -> !any.isEmpty())), null)
                .unless(bytes > 0 ? draft.capacity.refusalOfGrowth(growth.bytes(), growth.heapBytes()) : null);
    }

    private HandlerRunner.Ended ended(Result result, @Nullable Commit commit) {
        latest = result;
        return HandlerRunner.Ended.done(HandlerRunner.NO_RESULT, commit);
    }
}
