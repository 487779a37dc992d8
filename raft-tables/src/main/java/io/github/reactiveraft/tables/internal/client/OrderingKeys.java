package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.OrderingKey;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes the functions that give the ordering key of an event. They throw if the application's function does. */
final class OrderingKeys {

    private static final int SHOWN_LENGTH = 60;

    private OrderingKeys() {}

    /** @param function the application's; null if the consumer declares its key */
    static <E> Function<BuiltIn.Waiting, Object> of(
            ConsumerWorker<E> worker, @Nullable Function<? super E, ?> function) {
        if (function != null) {
            return event ->
                    byValue(() -> function.apply(worker.deliveryOf(event).event()));
        }
        OrderingKey declared = OrderingKey.of(worker.consumer).orElseThrow();
        boolean isEmptyKeyOrdinary = worker.consumer.isEmptyKeyOrdinary().orElse(false);
        return event -> {
            byte[] json = Json.utf8(event.json());
            return declared.in(json)
                    .<Object>map(key -> key)
                    .orElseGet(() -> isEmptyKeyOrdinary ? declared.defaultIn(json) : EventQueues.ANY_KEY);
        };
    }

    /** Names a key for an operator. */
    static String describe(Object key) {
        if (key.equals(EventQueues.ANY_KEY)) {
            return "the empty key";
        }
        String text = String.valueOf(key instanceof Optional<?> computed ? computed.orElse(null) : key);
        return "the key " + (text.length() <= SHOWN_LENGTH ? text : text.substring(0, SHOWN_LENGTH) + "...");
    }

    /** Computes a key twice, each time from a newly decoded event, and throws unless both results are equal. */
    private static Object byValue(Supplier<@Nullable Object> key) {
        Object first = comparable(key.get());
        Object again = comparable(key.get());
        if (!first.equals(again) || first.hashCode() != again.hashCode()) {
            throw new IllegalArgumentException(
                    "The ordering keys of two equal events differ, so their order would be lost. Return a value such as a text, a number or a record of those, and no array");
        }
        return first;
    }

    private static Object comparable(@Nullable Object key) {
        return Optional.ofNullable(key instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : key);
    }
}
