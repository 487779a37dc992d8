package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Turns the outcomes and changes of a {@code RecordMachine} into records or errors. */
public final class RecordCalls {

    private RecordCalls() {}

    /** Decodes a command's outcome. Its result type is looked up late, so that an invalid type does not throw here. */
    public static <R> Mono<R> result(Object command, Mono<ServiceMessage> outcome) {
        return outcome.onErrorMap(Calls::typed)
                .handle((message, sink) -> Calls.emitResult(
                        message, Signature.of(command.getClass()).result(), sink));
    }

    public static <R> Mono<R> answer(Object query, Mono<ServiceMessage> outcome) {
        return outcome.handle((message, sink) ->
                Calls.emitAnswer(message, Signature.of(query.getClass()).result(), sink));
    }

    /**
     * The changes that are events of a type.
     *
     * @throws IllegalArgumentException if that is neither a record nor a sealed interface of records
     */
    public static <E> Flux<Change<E>> events(Class<E> type, Flux<Change<ServiceMessage>> changes) {
        Map<String, RecordType> wanted = TypeMapper.records(type).stream()
                .map(TypeMapper::record)
                .collect(Collectors.toMap(RecordType::name, Function.identity()));
        return changes.handle((change, sink) -> {
            try {
                byte[] json = JsonMessage.bytesOf(change.value());
                RecordType record = wanted.get(Json.tagOf(json));
                if (record != null) {
                    E event = type.cast(record.decodeTagged(json, Scope.LENIENT));
                    sink.next(new Change<>(change.index(), event, change.position()));
                }
            } catch (InvalidValueException unreadable) {
                sink.error(Calls.unreadable(unreadable));
            }
        });
    }
}
