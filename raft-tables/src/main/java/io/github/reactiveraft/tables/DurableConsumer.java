package io.github.reactiveraft.tables;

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

    private final @Nullable Boolean isEmptyKeyOrdinary;

    private DurableConsumer(
            String name, Class<E> eventType, @Nullable String orderingKey, @Nullable Boolean isEmptyKeyOrdinary) {
        this.isEmptyKeyOrdinary = isEmptyKeyOrdinary;
        this.orderingKey = orderingKey;
        this.name = Objects.requireNonNull(name, "name");
        this.eventType = Objects.requireNonNull(eventType, "eventType");
    }

    /** Creates a consumer with the given name and type of event. Declare it with {@link ServiceBuilder#consumer}. */
    public static <E> DurableConsumer<E> of(String name, Class<E> eventType) {
        return new DurableConsumer<>(name, eventType, null, null);
    }

    /**
     * Returns this consumer with an ordering key: only events with equal values in the given field must keep their
     * order. An event that fails, is slow, or cannot be read by the running release then holds up only the later events
     * with its key. If the field is optional or has a default, also choose {@link #emptyKeyIsOrdinary} or
     * {@link #emptyKeyIsBarrier}. Any release may add, change or remove the key.
     *
     * <pre>{@code
     * DurableConsumer.of("payments", Charge.class).orderedBy("customer")
     * }</pre>
     *
     * @param field the stored name of a field of the event, or a path like {@code order.customer}. Each record of a
     *     sealed interface needs it, with the same type. {@link ServiceBuilder#consumer} checks that
     */
    public DurableConsumer<E> orderedBy(String field) {
        return new DurableConsumer<>(name, eventType, Objects.requireNonNull(field, "field"), isEmptyKeyOrdinary);
    }

    /**
     * Returns this consumer with the choice that an empty {@link #orderedBy ordering key}, or its default, is a key
     * like any other. Such events keep their order only among themselves. So do the events from before the field was
     * added.
     */
    public DurableConsumer<E> emptyKeyIsOrdinary() {
        return new DurableConsumer<>(name, eventType, orderingKey, true);
    }

    /**
     * Returns this consumer with the choice that an event whose {@link #orderedBy ordering key} is empty, or has its
     * default, waits for all earlier events, and all later ones wait for it. That is also what happens without a
     * choice, but then with a warning at the start.
     */
    public DurableConsumer<E> emptyKeyIsBarrier() {
        return new DurableConsumer<>(name, eventType, orderingKey, false);
    }

    /**
     * Runs a blocking call as a part of an effect, on a thread of its own; see {@link #limitBlockingThreads}. In a
     * simulated cluster, it runs on the test's thread.
     *
     * <pre>{@code
     * shop.consume(COPIER, 64, delivery -> DurableConsumer.blocking(() -> writeWithJdbc(delivery.event())))
     * }</pre>
     *
     * <p>The effect is not tried again, no later event of its key begins, and the worker does not give up its lease,
     * before the call has returned, even if a timeout has cancelled it. Only a lease that cannot be renewed passes on
     * earlier. A cancellation interrupts the call's thread, unless the call has itself closed the worker's node or
     * client.
     *
     * @return the result, or empty for null. Fails with {@link IllegalStateException} if the subscriber is no part of
     *     an effect, or if that has ended before the call starts
     */
    public static <T> Mono<T> blocking(Callable<? extends @Nullable T> call) {
        return UserCodeGuard.around(ServiceClient.<T>inEffect(call));
    }

    /**
     * Sets how many {@link #blocking} calls may run at a time in this process; 2,048 by default. Further ones wait in
     * their order. Threads start on demand, and end after a minute without a call.
     *
     * @throws IllegalArgumentException unless the number is positive
     */
    public static void limitBlockingThreads(int threadCount) {
        if (threadCount < 1) {
            throw new IllegalArgumentException("The number of threads must be positive, but is " + threadCount);
        }
        ServiceClient.limitEffectThreads(threadCount);
    }

    /** True after {@link #emptyKeyIsOrdinary}, false after {@link #emptyKeyIsBarrier}, and empty without a choice. */
    public Optional<Boolean> isEmptyKeyOrdinary() {
        return Optional.ofNullable(isEmptyKeyOrdinary);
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
