package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A group that answers as the test says, and notes what it was asked. */
final class ScriptedGroup implements RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> {

    /** The idempotency keys of the commands that had one. */
    final List<String> keys = new ArrayList<>();

    /** What the next watches get, in their order. Any further one is silent. */
    final Deque<Flux<Change<ServiceMessage>>> nextWatches = new ArrayDeque<>();

    /** The topic of each watch that has begun, and its first index. */
    final List<Map.Entry<String, Long>> watches = new ArrayList<>();

    boolean isClosed;

    private final List<Object> requests = new ArrayList<>();
    private final Map<String, Function<byte[], Mono<ServiceMessage>>> answers = new HashMap<>();

    /** The answer gives a result, a whole outcome, or nothing for the result null. */
    <T> void on(Class<T> type, Function<T, Mono<?>> answer) {
        Signature signature = Signature.of(type);
        answers.put(signature.name(), json -> {
            T request = type.cast(signature.read(json, Scope.LENIENT));
            requests.add(request);
            return answer.apply(request)
                    .map(result -> result instanceof ServiceMessage outcome
                            ? outcome
                            : Outcomes.result(signature.encodeResult(result, Scope.LENIENT)))
                    .defaultIfEmpty(Outcomes.result(Json.utf8("null")));
        });
    }

    /** Gives the answers one after the other, and then repeats the last one. */
    void inTurn(Class<?> type, Mono<?>... inOrder) {
        AtomicInteger count = new AtomicInteger();
        on(type, request -> inOrder[Math.min(count.getAndIncrement(), inOrder.length - 1)]);
    }

    <T> List<T> received(Class<T> type) {
        return requests.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public Mono<ServiceMessage> submit(ServiceMessage message) {
        return Mono.defer(() -> {
            KeyedCommand command = KeyedCommand.read(JsonMessage.bytesOf(message));
            Optional.ofNullable(command.key()).ifPresent(keys::add);
            return answer(command.command());
        });
    }

    @Override
    public Mono<ServiceMessage> read(ServiceMessage query, ReadMode mode) {
        return Mono.defer(() -> answer(JsonMessage.bytesOf(query)));
    }

    private Mono<ServiceMessage> answer(byte[] request) {
        String name = Json.tagOf(request);
        return Objects.requireNonNull(answers.get(name), name).apply(request);
    }

    @Override
    public Flux<Change<ServiceMessage>> watch() {
        return Flux.never();
    }

    @Override
    public Flux<Change<ServiceMessage>> watch(long fromIndex) {
        return Flux.never();
    }

    @Override
    public Flux<Change<ServiceMessage>> watch(String topic, WatchPosition position) {
        return Flux.defer(() -> {
            watches.add(Map.entry(topic, position.nextIndex()));
            return nextWatches.isEmpty() ? Flux.never() : nextWatches.remove().concatWith(Flux.never());
        });
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return Flux.never();
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(() -> isClosed = true);
    }
}
