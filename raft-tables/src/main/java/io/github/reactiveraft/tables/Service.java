package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.tables.internal.machine.ServiceMachine;
import io.github.reactiveraft.tables.internal.schema.Definition;
import java.util.SortedMap;

/**
 * A replicated service: tables, and the handlers of the commands and queries that work on them. The framework owns the
 * state, so there are no codecs or snapshots to write. A service is immutable, and holds no rows itself.
 *
 * <pre>{@code
 * record Add(String name, long delta) implements Command<Long> {}
 *
 * static final Table<String, Long> TOTALS = Table.of("totals", String.class, Long.class);
 *
 * static final Service TALLY = Service.named("tally")
 *         .table(TOTALS)
 *         .command(Add.class, (add, tx) -> tx.put(TOTALS, add.name(), tx.get(TOTALS, add.name()).orElse(0L) + add.delta()))
 *         .build();
 * }</pre>
 */
public final class Service {

    private final Definition definition;

    Service(Definition definition) {
        this.definition = definition;
    }

    /** The name is stored with the data, so that no other service starts on it. */
    public static ServiceBuilder named(String name) {
        return new ServiceBuilder(name);
    }

    public String name() {
        return definition.name();
    }

    /** A new, empty state machine. Each start of a node needs its own. */
    public StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine() {
        return new ServiceMachine(definition);
    }

    /**
     * The elements of this release's schema with their descriptions, such as {@code Seat.price} and {@code int}. The
     * {@link ServiceBuilder#retire retired} ones are left out.
     */
    public SortedMap<String, String> schema() {
        return definition.wanted();
    }
}
