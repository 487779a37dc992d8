package io.github.reactiveraft.server;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Writes two data directories with snapshots of RocksDB's files: one of a service, and one of the recipes. Run
 * {@link #main} with two new directories when a new format version comes; those of the versions before stay as they
 * are.
 */
public final class GoldenStores {

    static final Instant EXPIRY = Instant.parse("2200-01-01T00:00:00Z");

    private static final Table<Long, Item> ITEMS = Table.of("items", Long.class, Item.class);
    private static final Index<Long, Item> BY_NAME = ITEMS.index("name");

    record Item(String name) {}

    record Fill() implements Command<Void> {}

    record Read() implements Query<Content> {}

    record Content(long count, List<String> namesByKey, List<Long> keysByName, Instant expiry) {}

    record Prune() implements Command<Void> {}

    static final Service SERVICE = Service.named("golden")
            .table(ITEMS, BY_NAME)
            .voidCommand(Fill.class, (fill, tx) -> fill(tx))
            .voidCommand(Prune.class, (prune, tx) -> LongStream.range(2, 50).forEach(key -> tx.remove(ITEMS, key)))
            .query(Read.class, (read, view) -> content(view))
            .build();

    private GoldenStores() {}

    public static void main(String[] args) {
        run(SERVICE.machine(), Path.of(args[0]), "rocksdb", node -> {
            // Two snapshots, so that the removed rows are still in an older file.
            for (Command<Void> command : List.<Command<Void>>of(new Fill(), new Prune())) {
                ServiceClient.of(node).submit(command).block();
                node.admin().takeSnapshot(node.id()).block();
            }
        });
        run(new RecipeMachine(), Path.of(args[1]), "rocksdb", node -> {
            Recipes recipes = Recipes.over(node);
            var map = recipes.map("colours", Codec.utf8());
            var queue = recipes.queue("jobs", Codec.utf8());
            map.put("sky", "blue")
                    .then(map.put("leaf", "green"))
                    .then(map.put("ash", "grey"))
                    .then(map.remove("ash"))
                    .block();
            queue.offer("first")
                    .flatMap(recipes.counter("first-job")::add)
                    .then(queue.offer("second"))
                    .block();
            recipes.counter("visits").add(42).then(recipes.close()).block();
            node.admin().takeSnapshot(node.id()).block();
        });
    }

    static <M> void run(StateMachine<M, M, M> machine, Path directory, String store, Consumer<RaftNode<M, M, M>> work) {
        NodeConfig config = NodeConfig.of(Map.ofEntries(
                Map.entry("cluster", "golden"),
                Map.entry("node", "n1"),
                Map.entry("members", "n1=127.0.0.1:0"),
                Map.entry("directory", directory.toString()),
                Map.entry("store", store),
                Map.entry("segment-bytes", "4k"),
                Map.entry("timeout", "1m"),
                Map.entry("warm-up", "off")));
        RaftNode<M, M, M> node =
                Objects.requireNonNull(config.server(machine).start().block());
        try {
            work.accept(node);
        } finally {
            node.close().block();
        }
    }

    private static void fill(Transaction tx) {
        for (long key = 1; key <= 50; key++) {
            tx.put(ITEMS, key, new Item("item " + (100 - key)));
        }
        tx.put(ITEMS, 51L, new Item("tea"), EXPIRY);
    }

    private static Content content(View view) {
        return new Content(
                view.count(ITEMS, Range.all()),
                view.values(ITEMS, Range.all()).map(Item::name).toList(),
                view.scan(BY_NAME, Range.all()).map(Row::key).toList(),
                view.expiry(ITEMS, 51L).orElseThrow());
    }
}
