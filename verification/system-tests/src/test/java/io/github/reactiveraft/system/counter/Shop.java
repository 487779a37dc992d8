package io.github.reactiveraft.system.counter;

import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host for {@link StatusPageIT}. Its arguments are settings, as NAME=VALUE. */
public final class Shop {

    record Order(int number) implements Command<Void> {}

    record Receipt(int order) {}

    private static final Table<Integer, String> ORDERS = Table.of("orders", Integer.class, String.class);

    static final Service SERVICE = Service.named("shop")
            .table(ORDERS)
            .consumer(DurableConsumer.of("mailer", Receipt.class))
            .voidCommand(Order.class, (order, tx) -> {
                tx.put(ORDERS, order.number(), "tea".repeat(300));
                tx.emit(new Receipt(order.number()));
            })
            .build();

    static final String MARKUP = "<img src=x onerror=alert(1)>";

    private Shop() {}

    public static void main(String[] arguments) {
        NodeConfig.of(Stream.of(arguments)
                        .map(setting -> setting.split("=", 2))
                        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])))
                .host()
                .kind("shop", SERVICE::machineFor)
                .kind("markup", group -> new ForwardingStateMachine<>(SERVICE.machine()) {
                    @Override
                    public Map<String, Long> figures() {
                        return Map.of(MARKUP, 1L);
                    }
                })
                .start()
                .flatMap(RaftHost::terminated)
                .block();
    }
}
