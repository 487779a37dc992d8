package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.session.BlockingCalls;
import io.github.reactiveraft.api.session.UserCodeGuard;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Identifies a worker that must see every event of one type, such as one that sends emails. The cluster keeps each
 * event until {@link ServiceClient#consume} has processed it.
 *
 * @param <E> a record, or a sealed interface of records
 */
public final class DurableConsumer<E> {

    private final String name;
    private final Class<E> eventType;
    private final @Nullable String orderingKey;

    private DurableConsumer(String name, Class<E> eventType, @Nullable String orderingKey) {
        this.orderingKey = orderingKey;
        this.name = Objects.requireNonNull(name, "name");
        this.eventType = Objects.requireNonNull(eventType, "eventType");
    }

    /** Creates a consumer with the given name and type of event. Declare it with {@link ServiceBuilder#consumer}. */
    public static <E> DurableConsumer<E> of(String name, Class<E> eventType) {
        return new DurableConsumer<>(name, eventType, null);
    }

    /**
     * Returns this consumer with an ordering key: only events with equal values in the given field must keep their
     * order. An event that fails, is slow, or cannot be read by the running release then holds up only the later events
     * with its key. An event in which the field is empty or has its default keeps its order with all others. Any
     * release may add, change or remove the key.
     *
     * <pre>{@code
     * DurableConsumer.of("payments", Charge.class).orderedBy("customer")
     * }</pre>
     *
     * @param field the stored name of a field of the event, or a path like {@code order.customer}. Each record of a
     *     sealed interface needs it, with the same type. {@link ServiceBuilder#consumer} checks that
     */
    public DurableConsumer<E> orderedBy(String field) {
        return new DurableConsumer<>(name, eventType, Objects.requireNonNull(field, "field"));
    }

    /**
     * Runs a blocking call as a part of an effect, on Reactor's {@code boundedElastic()}. In a simulated cluster, it
     * runs on the test's thread.
     *
     * <pre>{@code
     * shop.consume(COPIER, 64, delivery -> DurableConsumer.blocking(() -> writeWithJdbc(delivery.event())))
     * }</pre>
     *
     * <p>The effect is not tried again, no later event of its key begins, and the worker does not give up its lease,
     * before the call has returned, even if a timeout has cancelled it. Only a lease that cannot be renewed passes on
     * earlier. A cancellation interrupts the call's thread.
     *
     * @return the result, or empty for null. Fails with {@link IllegalStateException} if the subscriber is no part of
     *     an effect, or if that has ended before the call starts
     */
    public static <T> Mono<T> blocking(Callable<? extends @Nullable T> call) {
        return UserCodeGuard.around(BlockingCalls.<T>call(
                call, "DurableConsumer.blocking is not in an effect: return it as a part of the effect's Mono"));
    }

    /** The field that was passed to {@link #orderedBy}, if any. */
    public Optional<String> orderingKey() {
        return Optional.ofNullable(orderingKey);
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
