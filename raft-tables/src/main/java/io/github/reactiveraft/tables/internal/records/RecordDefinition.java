package io.github.reactiveraft.tables.internal.records;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.CommandContext;
import io.github.reactiveraft.tables.internal.json.Elements;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What one release declares. Commands, queries, events and refusals are listed by their stored names.
 *
 * @param <S> the state
 */
public record RecordDefinition<S>(
        Class<S> stateClass,
        JsonType stateType,
        S initial,
        Map<String, Handler<CommandContext<S>>> commands,
        Map<String, Handler<S>> queries,
        Map<String, RecordType> events,
        Map<String, RecordType> refusals,
        Set<String> features,
        @Nullable Timer<S> timer,
        boolean holdsUpgrade) {

    static final String COMMAND = "command ";
    static final String EVENT = "event ";
    static final String REFUSAL = "refusal ";
    static final String FEATURE = "feature ";

    /**
     * The code for a command or a query.
     *
     * @param <T> what it gets beside the request
     */
    public record Handler<T>(Signature signature, BiFunction<Object, T, @Nullable Object> code) {}

    /** A command that is due at a time that the state tells. */
    public record Timer<S>(Function<S, Optional<Instant>> due, Command<?> command) {}

    /**
     * The names and descriptions of all that replicas must agree on. Queries are not among it, because one replica
     * answers each. Throws {@link IllegalArgumentException} if two types have one name.
     */
    Elements describe() {
        Elements elements = new Elements(Set.of());
        elements.add("the state", stateType.name());
        stateType.describe(elements);
        commands.forEach((name, handler) -> {
            JsonType result = handler.signature().result();
            elements.add(COMMAND + name, result == null ? "Void" : result.name());
            handler.signature().request().describe(elements);
            if (result != null) {
                result.describe(elements);
            }
        });
        events.values().forEach(event -> describe(EVENT, event, elements));
        refusals.values().forEach(refusal -> describe(REFUSAL, refusal, elements));
        features.forEach(feature -> elements.add(FEATURE + feature, "on"));
        return elements;
    }

    private static void describe(String kind, RecordType type, Elements elements) {
        elements.add(kind + type.name(), "record");
        type.describe(elements);
    }
}
