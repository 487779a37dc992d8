package io.github.reactiveraft.tables;

import java.util.Objects;

/**
 * Identifies a worker that must see every event of one type, such as one that sends emails. The cluster keeps each
 * event until {@link ServiceClient#consume} has processed it.
 *
 * @param <E> a record, or a sealed interface of records
 */
public final class DurableConsumer<E> {

    private final String name;
    private final Class<E> eventType;

    private DurableConsumer(String name, Class<E> eventType) {
        this.name = Objects.requireNonNull(name, "name");
        this.eventType = Objects.requireNonNull(eventType, "eventType");
    }

    /** Creates a consumer with the given name and type of event. Declare it with {@link ServiceBuilder#consumer}. */
    public static <E> DurableConsumer<E> of(String name, Class<E> eventType) {
        return new DurableConsumer<>(name, eventType);
    }

    /** The name under which the cluster keeps this consumer's events. */
    public String name() {
        return name;
    }

    /** The type of the events that this consumer receives. */
    public Class<E> eventType() {
        return eventType;
    }
}
