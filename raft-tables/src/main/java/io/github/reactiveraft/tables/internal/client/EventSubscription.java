package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Event;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The events of one type. */
public final class EventSubscription<E> {

    private final Class<E> javaType;
    private final JsonType type;
    private final TopicStream stream;

    private record Received<E>(E value, String position, JsonType type) implements Event<E> {

        @Override
        public String json() {
            return Json.text(type.encode(value, Scope.LENIENT));
        }

        @Override
        public String toString() {
            return value.toString();
        }
    }

    public EventSubscription(Calls calls, Class<E> javaType) {
        this.javaType = javaType;
        this.type = TypeMapper.of(javaType);
        this.stream = new TopicStream(calls, Changes.eventTopic(type.name()), null);
    }

    public Mono<String> position() {
        return stream.head().map(head -> stream.positionAt(head).toString());
    }

    public Flux<Event<E>> after(@Nullable String position) {
        Mono<StreamPosition> start = position == null || position.isEmpty()
                ? stream.head().map(stream::positionAt)
                : Mono.fromSupplier(() -> StreamPosition.parse(position)
                        .orElseThrow(() -> new RaftException.ForeignPosition(
                                InvalidValueException.quoted(position) + " is not the position of an event")));
        return start.flatMapMany(stream::after)
                .map(this::decode)
                .onErrorMap(InvalidValueException.class, Calls::unreadable);
    }

    private Event<E> decode(TopicStream.Numbered next) {
        Object value = Json.readStart(
                JsonMessage.bytesOf(next.change()), in -> type.readNamed(Changes.field(in, "value"), Scope.LENIENT));
        return new Received<>(javaType.cast(value), next.position().toString(), type);
    }
}
