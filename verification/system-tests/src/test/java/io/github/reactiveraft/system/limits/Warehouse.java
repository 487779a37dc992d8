package io.github.reactiveraft.system.limits;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.Table;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** A member for {@link HeapLimitsIT}: a service whose commands go to each limit, or a host of that and the recipes. */
public final class Warehouse {

    record Item(String label, String text) {}

    /** Writes rows whose JSON has about this size. */
    record Put(int from, int count, int keyLength, int valueBytes) implements Command<Integer> {}

    record Emit(int count, int bytes) implements Command<Integer> {}

    record Later(Put put) implements Command<Integer> {}

    record Echo(String text) implements Command<String> {}

    record Ask(String text) implements Query<String> {}

    record Page(int bytes) implements Query<String> {}

    record Report(int bytes) implements Command<String> {}

    /** Answers with the number of rows that it has removed. */
    record Remove(int count) implements Command<Integer> {}

    static final DurableConsumer<Item> SHIPPER = DurableConsumer.of("shipper", Item.class);

    private static final Table<String, Item> ITEMS = Table.of("items", String.class, Item.class);
    private static final Table<String, Item> COPIES = Table.of("copies", String.class, Item.class);

    private Warehouse() {}

    static ServiceBuilder service() {
        return Service.named("warehouse")
                .table(ITEMS.index("label"))
                .consumer(SHIPPER)
                .quota(8L << 30)
                .handlerTimeout(Duration.ofMinutes(1))
                .command(Put.class, (put, tx) -> {
                    for (int n = put.from(); n < put.from() + put.count(); n++) {
                        tx.put(ITEMS, n + "k".repeat(put.keyLength()), item(put.valueBytes()));
                    }
                    return put.count();
                })
                .command(Emit.class, (emit, tx) -> {
                    IntStream.range(0, emit.count()).forEach(n -> tx.emit(item(emit.bytes())));
                    return emit.count();
                })
                .command(Later.class, (later, tx) -> {
                    tx.schedule("nightly", Duration.ofMillis(1), later.put());
                    return 1;
                })
                .command(Echo.class, (echo, tx) -> echo.text())
                .query(Page.class, (page, view) -> "x".repeat(page.bytes()))
                .command(Report.class, (report, tx) -> "x".repeat(report.bytes()))
                .query(Ask.class, (ask, view) -> ask.text())
                .command(Remove.class, (remove, tx) -> (int) tx.scan(ITEMS, Range.all())
                        .limit(remove.count())
                        .filter(row -> tx.remove(ITEMS, row.key()))
                        .count());
    }

    private static Item item(int bytes) {
        return new Item("a", "x".repeat(Math.max(0, bytes - 23)));
    }

    /**
     * The first argument is {@code node}, {@code migrating}, {@code recipes} or {@code host}. The others are settings,
     * as NAME=VALUE.
     */
    public static void main(String[] arguments) {
        NodeConfig config = NodeConfig.of(Stream.of(arguments)
                .skip(1)
                .map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])));
        Service service = (arguments[0].equals("migrating")
                        ? service()
                                .migration(
                                        "copy",
                                        ITEMS,
                                        List.of(COPIES),
                                        (row, tx) -> tx.put(COPIES, row.key(), row.value()))
                        : service())
                .build();
        StateMachine<?, ?, ?> machine = arguments[0].equals("recipes") ? new RecipeMachine() : service.machine();
        Mono<Void> life = arguments[0].equals("host")
                ? config.host()
                        .kind(service.name(), service::machineFor)
                        .kind("recipes", group -> new RecipeMachine())
                        .start()
                        .flatMap(RaftHost::terminated)
                : config.server(machine).start().flatMap(RaftNode::terminated);
        life.block();
    }
}
