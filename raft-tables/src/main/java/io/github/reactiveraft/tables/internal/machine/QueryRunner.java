package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.KeyParts;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Handler;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.ShardScope;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.BrokenStoreError;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers the queries of users and the built-in ones. */
final class QueryRunner {

    private static final Map<String, Signature> BUILT_IN = CommandRunner.signatures(
            BuiltIn.GetHead.class,
            BuiltIn.GetRows.class,
            BuiltIn.GetStatus.class,
            BuiltIn.GetBacklog.class,
            BuiltIn.GetWaiting.class,
            BuiltIn.GetFailed.class,
            BuiltIn.GetShard.class,
            BuiltIn.GetCaptured.class);
    private static final int FAILED_PAGE = 1_000;

    private final ServiceState state;
    private final FailureLog failures;
    private final ServiceStatus status;
    private final long capturedIndex;
    private final @Nullable HandlerInspector inspector;

    QueryRunner(ServiceStatus status, FailureLog failures, @Nullable HandlerInspector inspector, long capturedIndex) {
        this.status = status;
        this.state = status.state();
        this.capturedIndex = capturedIndex;
        this.failures = failures;
        this.inspector = inspector;
    }

    /** Fails the query if it was overdue before. */
    JsonMessage answer(byte[] message, HandlerWatch.OfBatch watch) {
        try {
            return watch.run("query " + Json.tagOf(message), message, () -> {}, () -> answer(message));
        } catch (InvalidValueException invalid) {
            return Outcomes.rejected(invalid);
        } catch (HandlerWatch.OverdueException overdue) {
            return Outcomes.failed(String.valueOf(overdue.getMessage()));
        }
    }

    JsonMessage answer(byte[] message) {
        try {
            Object query = signature(Json.tagOf(message)).read(message, Scope.STRICT);
            if (query instanceof BuiltIn.GetStatus) {
                return result(status.status());
            }
            if (query instanceof BuiltIn.GetShard asked) {
                return Outcomes.result(Json.utf8(shardOf(Json.utf8(asked.request()))));
            } else if (query instanceof BuiltIn.GetCaptured) {
                return Outcomes.result(Json.utf8(String.valueOf(capturedIndex)));
            } else if (query instanceof BuiltIn.GetFailed asked) {
                return failed(asked.after());
            } else if (state.isMigratingAll()
                    || (query instanceof BuiltIn.GetRows asked && state.isMigrating(asked.table()))) {
                return Outcomes.BUSY;
            } else if (query instanceof BuiltIn.GetHead asked) {
                return result(head(asked.topic()));
            } else if (query instanceof BuiltIn.GetRows asked) {
                return rows(asked);
            } else if (query instanceof BuiltIn.GetBacklog asked) {
                return result(status.backlog(asked.consumer()));
            } else if (query instanceof BuiltIn.GetWaiting asked) {
                return waiting(asked);
            }
            state.definition().requireOwnShard(query);
            return run(query);
        } catch (InvalidValueException invalid) {
            return Outcomes.rejected(invalid);
        } catch (StackOverflowError | LinkageError inConstructor) {
            return Outcomes.rejected("The query cannot be read: " + inConstructor);
        }
    }

    private JsonMessage waiting(BuiltIn.GetWaiting asked) {
        int needed = LibraryFeature.WIDE_DELIVERY_WINDOW.version();
        if (status.version() < needed) {
            return Outcomes.rejected(Outcomes.belowLevel(needed));
        }
        BuiltIn.WaitingPage page = ConsumerCommands.waiting(asked, state);
        return page == null ? HandlerRunner.NO_RESULT : result(page);
    }

    private Signature signature(String name) {
        Handler<View> handler = state.definition().queries().get(name);
        Signature signature = handler == null ? BUILT_IN.get(name) : handler.signature();
        if (signature == null) {
            throw unknown("query", name, state.definition().queries().keySet());
        }
        return signature;
    }

    /** As JSON. */
    private String shardOf(byte[] request) {
        String name = Json.tagOf(request);
        Handler<Transaction> command = state.definition().commands().get(name);
        OptionalInt shard = state.definition()
                .sharding()
                .shardOf((command == null ? signature(name) : command.signature()).read(request, Scope.STRICT));
        return shard.isPresent() ? String.valueOf(shard.getAsInt()) : "null";
    }

    static InvalidValueException unknown(String what, String name, Collection<String> known) {
        FailureReason reason =
                name.startsWith(BuiltIn.PREFIX) ? FailureReason.UNKNOWN_BUILT_IN : FailureReason.UNSPECIFIED;
        return reason.attachTo(new InvalidValueException(
                "The service has no " + what + " " + InvalidValueException.quoted(name) + ", only " + known));
    }

    private JsonMessage run(Object query) {
        Handler<View> handler = Objects.requireNonNull(
                state.definition().queries().get(Signature.of(query.getClass()).name()));
        String name = "query " + handler.name();
        if (inspector != null) {
            inspector.inspect(
                    name,
                    handler.source(),
                    tx -> handler.code().run(query, tx),
                    () -> new PendingTransaction(state, 0, false));
        }
        StateView view = new StateView(state, false);
        view.shard = state.definition().scopeOf(query);
        JsonMessage outcome;
        try {
            outcome = Outcomes.result(encode(handler.signature(), handler.code().run(query, view)));
        } catch (Refusal refusal) {
            outcome = Outcomes.refused(refusal);
        } catch (BrokenStoreError broken) {
            throw broken;
        } catch (Throwable thrown) {
            if (!view.isHeldUp()) {
                failures.failed(name, state, FailureLog.unchecked(thrown));
            }
            outcome = Outcomes.failed(
                    thrown instanceof ShardScope.OtherShardException
                            ? "The " + name + " has failed: " + thrown.getMessage()
                            : "The " + name + " has failed with "
                                    + thrown.getClass().getName() + ". The member has logged the cause");
        }
        return view.isHeldUp() ? Outcomes.BUSY : outcome;
    }

    /** Without what is hidden, if it can be left out. */
    private byte[] encode(Signature signature, @Nullable Object answer) {
        try {
            return signature.encodeResult(answer, state.scope());
        } catch (InvalidValueException notInForce) {
            return signature.encodeResult(answer, Scope.LENIENT);
        }
    }

    private static JsonMessage result(Record answer) {
        return Outcomes.result(json(answer));
    }

    private static byte[] json(Record value) {
        return TypeMapper.of(value.getClass()).encode(value, Scope.LENIENT);
    }

    private Stream<TableDefinition> usersTables() {
        return state.definition().tables().stream().filter(table -> table.topic() != null);
    }

    private BuiltIn.Head head(String topic) {
        List<String> topics = Stream.concat(
                        usersTables().map(table -> Changes.tableTopic(table.name())),
                        state.definition().events().values().stream()
                                .map(Definition.EventType::topic)
                                .distinct())
                .toList();
        if (!topics.contains(topic)) {
            throw unknown("table or event", topic, topics);
        }
        ServiceState.Topic latest = state.topic(topic);
        return new BuiltIn.Head(
                state.position().history(),
                state.position().index(),
                latest.number(),
                latest.changedAt(),
                state.log().isPresent());
    }

    /** It includes expired rows until they are removed, because followers will get that change. */
    private JsonMessage rows(BuiltIn.GetRows asked) {
        TableDefinition table = usersTables()
                .filter(each -> each.name().equals(asked.table()))
                .findFirst()
                .orElseThrow(() -> unknown(
                        "table",
                        asked.table(),
                        usersTables().map(TableDefinition::name).toList()));
        if (asked.limit() < 1) {
            throw new InvalidValueException("The limit must be at least 1, but is " + asked.limit());
        }
        KeyParts parts = table.keys().parts();
        List<Object> prefix = Json.read(Json.utf8(asked.prefix()), parts::read);
        KeyRange range = KeyRange.ALL.withPrefix(parts.prefix(prefix));
        range = asked.from().map(range::from).orElse(range);
        range = asked.before().map(range::before).orElse(range);
        if (asked.isForExport()) {
            Optional<Integer> owner = state.definition().scopeOfShard().ownerOfRange(table, prefix);
            return result(RowExcerpt.of(state.header(), state.data(table).select(range), asked.limit(), owner));
        }
        StringJoiner rows = new StringJoiner(
                ",", "{\"head\":" + Json.text(json(head(Changes.tableTopic(table.name())))) + ",\"rows\":[", "]");
        String next = "";
        int count = 0;
        long byteCount = 0;
        for (StoredRow row : state.data(table).select(range)) {
            if (count++ == asked.limit() || byteCount >= StateView.PAGE_BYTES) {
                next = ",\"next\":\"" + Base64.getEncoder().encodeToString(row.key()) + "\"";
                break;
            }
            byte[] key = table.keys().toJson(row.key());
            rows.add("{\"key\":" + Json.text(key) + ",\"value\":" + Json.text(row.value()) + "}");
            byteCount += row.byteCount();
        }
        return Outcomes.result(Json.utf8(rows + next + "}"));
    }

    private JsonMessage failed(String after) {
        Range range = after.isEmpty() ? Range.all() : Range.all().from(after + '\0');
        List<BuiltIn.Failed> page = new StateView(state, true)
                .page(OwnTables.FAILED, range, FAILED_PAGE).rows().stream()
                        .map(Row::value)
                        .toList();
        return Outcomes.result(Signature.of(BuiltIn.GetFailed.class).encodeResult(page, Scope.LENIENT));
    }
}
