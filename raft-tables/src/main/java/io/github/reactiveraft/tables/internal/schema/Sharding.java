package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.tables.Page;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.json.ShardKey;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How a service's commands and queries are spread over shards. That of a {@link Definition} no longer changes. */
public final class Sharding {

    private final Map<Class<?>, ShardKey> keys = new LinkedHashMap<>();
    private final Map<Class<?>, BiFunction<?, ?, ?>> merges = new LinkedHashMap<>();
    private final List<KeyField> keyFields = new ArrayList<>();

    private TableSharding tables = new TableSharding();

    /** 0 unless shards are declared. */
    private int declaredCount;

    private boolean keysHoldAcrossShards;

    private record KeyField(Class<?> type, String field) {}

    public void declareCount(int count) {
        if (count < 1 || count > GroupSpec.MAX_SHARDS) {
            throw new IllegalArgumentException("shards takes 1 to " + GroupSpec.MAX_SHARDS + ", but is " + count);
        }
        declaredCount = count;
    }

    public void declareKeysAcrossShards(boolean hold) {
        keysHoldAcrossShards = hold;
    }

    public boolean keysHoldAcrossShards() {
        return keysHoldAcrossShards;
    }

    public void declareKey(Class<?> type, String field) {
        keyFields.add(new KeyField(type, field));
    }

    public void declareMerge(Class<?> type, BiFunction<?, ?, ?> merge) {
        if (isPaged(type)) {
            throw new IllegalArgumentException(
                    "The pages of " + type.getSimpleName()
                            + " cannot be merged, because each shard has its own cursor: return a list, or page through each shard");
        }
        if (merges.putIfAbsent(type, merge) != null) {
            throw new IllegalArgumentException(type.getSimpleName() + " has two merges");
        }
    }

    private static boolean isPaged(Class<?> query) {
        return Signature.of(query).result() instanceof RecordType result && result.javaType() == Page.class;
    }

    /** A checked copy, in which each request has its key. */
    Sharding build(Declarations declared) {
        List<Class<?>> commands = types(declared.commands);
        List<Class<?>> queries = types(declared.queries);
        Sharding built = new Sharding();
        built.declaredCount = declaredCount;
        built.keysHoldAcrossShards = keysHoldAcrossShards;
        built.merges.putAll(merges);
        for (KeyField key : keyFields) {
            List<Class<?>> requests = Stream.concat(commands.stream(), queries.stream())
                    .filter(key.type()::isAssignableFrom)
                    .toList();
            if (requests.isEmpty()) {
                throw new IllegalArgumentException(
                        "shardKey() is given " + key.type().getName() + ", but no command or query is of that type");
            }
            requests.forEach(request -> built.addKey(request, key.field()));
        }
        requireNone(
                "merge() is given queries that are not declared",
                merges.keySet().stream().filter(type -> !queries.contains(type)));
        if (declaredCount > 0) {
            GroupSpec.requireName("sharded service", declared.name);
            requireNone("These commands need a shardKey()", commands.stream().filter(type -> !built.isRouted(type)));
            requireNone(
                    "These queries need a shardKey() or a merge()",
                    queries.stream().filter(type -> !built.isRouted(type) && !isPaged(type)));
        }
        built.tables = tables.build(declared, built);
        return built;
    }

    public TableSharding tables() {
        return tables;
    }

    /** Whether some request has a shard key of this type, or none has any. */
    public boolean hasKeyLike(KeyType type) {
        return keys.isEmpty()
                || keys.values().stream().anyMatch(key -> key.type().isLike(type));
    }

    private static List<Class<?>> types(Map<String, ? extends Handler<?>> handlers) {
        return handlers.values().stream()
                .<Class<?>>map(handler -> handler.signature().request().javaType())
                .toList();
    }

    private void addKey(Class<?> request, String field) {
        if (isRouted(request)) {
            throw new IllegalArgumentException(request.getSimpleName() + " has more than one shardKey() or merge()");
        }
        try {
            keys.put(request, new ShardKey(Signature.of(request).request(), field));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    "The shard key of " + request.getSimpleName() + ": " + invalid.getMessage(), invalid);
        }
    }

    private boolean isRouted(Class<?> request) {
        return keys.containsKey(request) || merges.containsKey(request);
    }

    private static void requireNone(String problem, Stream<Class<?>> types) {
        List<String> names = types.map(Class::getSimpleName).toList();
        if (!names.isEmpty()) {
            throw new IllegalArgumentException(problem + ": " + names);
        }
    }

    public int count() {
        return Math.max(1, declaredCount);
    }

    /** Empty if the request has no shard key. Throws {@link IllegalArgumentException} if its key is null. */
    public OptionalInt shardOf(Object request) {
        ShardKey key = keys.get(request.getClass());
        return key == null ? OptionalInt.empty() : OptionalInt.of(key.shardOf(request, count()));
    }

    @SuppressWarnings("unchecked") // The builder ties the function's types to those of the query.
    public <R> @Nullable BiFunction<Object, List<R>, R> mergeOf(Class<?> query) {
        return (BiFunction<Object, List<R>, R>) merges.get(query);
    }

    /** What follows a command's result in the schema. With one shard, a key decides nothing, and may change. */
    String describeKey(Handler<?> command) {
        return count() == 1
                ? ""
                : " sharded by " + keys.get(command.signature().request().javaType());
    }
}
